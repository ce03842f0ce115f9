# What .ci/run and .ci/release share. They source this file from the root of the checkout.

command -v go >/dev/null || PATH=$PATH:/usr/local/go/bin
export DEBIAN_FRONTEND=noninteractive
export GOGC=400 # Memory is cheaper than time here.

work=$(mktemp -d)
declare -A started=()
finish() {
  local status=$?
  for name in "${!started[@]}"; do
    kill -- "-${started[$name]}" 2>/dev/null || true
    cat "$work/$name.log"
  done
  rm -rf "$work"
  ((status == 0)) || printf '\n== FAILED after %d s, status %d\n' "$SECONDS" "$status" >&2
}
trap finish EXIT

# section NAME COMMAND… runs a command and prints how long it took.
section() {
  local name=$1 TIMEFORMAT="-- $1: %0R s, with %0U + %0S s of processor time"
  shift
  printf '\n== %s\n' "$name"
  time "$@"
}

# start NAME COMMAND… runs a section beside the next ones, in a process group that finish can end. await NAME prints its output.
start() {
  set -m
  section "$@" >"$work/$1.log" 2>&1 </dev/null &
  set +m
  started[$1]=$!
}

await() {
  local status=0
  wait "${started[$1]}" || status=$?
  unset "started[$1]"
  cat "$work/$1.log"
  return $status
}

# tools PROGRAM:PACKAGE… installs what every check needs, and the Debian packages of the given programs if those are missing.
tools() {
  local missing=() as_root=() tool
  command -v npm >/dev/null || { echo "install Node.js 26: Debian's own is too old for the linters" >&2; return 1; }
  for tool in etcd:etcd-server etcdctl:etcd-client "$@"; do
    command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
  done
  command -v chromium >/dev/null || command -v chromium-browser >/dev/null || command -v google-chrome >/dev/null ||
    missing+=(chromium)
  if ((${#missing[@]} > 0)); then
    ((EUID == 0)) || as_root=(sudo -n --preserve-env=DEBIAN_FRONTEND)
    echo "installing ${missing[*]}"
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${missing[@]}"
  fi
  # The browser tests are faster with this build of Chromium. Not every distribution has it.
  if ((${#missing[@]} > 0)) && ! command -v chromium-headless-shell >/dev/null; then
    "${as_root[@]}" apt-get install -y -qq --no-install-recommends chromium-headless-shell || true
  fi
  [[ .ci/node_modules -nt .ci/package-lock.json ]] || npm ci --prefix .ci --no-audit --no-fund
  go version
  node --version
}

# The tests find the page in the command's cache. That of the articles is for one executable, so this builds the same one.
page() {
  go build -buildvcs=false -o "$work/tabletop" ./cmd/tabletop
  "$work/tabletop" bundle --out "$work/site"
}

# Others' captures are not part of the project. The tests look for them in the same places.
has_shared() {
  local dir=$PWD
  until [[ -d $dir/shared/captures ]]; do
    [[ $dir != / ]] || return 1
    dir=$(dirname "$dir")
  done
}

export TABLETOP_REQUIRE=node,chromium,firefox,webkit,386,axe,etcd,tuning
if has_shared; then
  TABLETOP_REQUIRE+=,captures
fi

say_passed() {
  if ! has_shared; then
    printf '\n== skipped\nThere is no shared/captures beside the checkout, so the tests left out the third-party data\n'
    printf 'that internal/testkit/capturetest/capturetest.go lists.\n'
  fi
  printf '\n== passed in %d s\n' "$SECONDS"
}
