// How times and durations are written on the page.

// clock writes an instant of the run: 12.345678 s as "12.345".
export function clock(us) {
  const s = us / 1e6;
  if (s < 60) return s.toFixed(3);
  const minutes = Math.floor(s / 60);
  return `${minutes}:${(s - 60 * minutes).toFixed(3).padStart(6, "0")}`;
}

// instant writes an instant with its unit.
export const instant = (us) => `${clock(us)} s`;

const day = 86_400_000_000n; // µs

// when writes an instant of a run, or of logs as their clocks had it: 05:04:17.645.
export function when(lesson, us) {
  if (!lesson.begins_us) return clock(us);
  const of = (((BigInt(lesson.begins_us) + BigInt(Math.round(us))) % day) + day) % day;
  const time = new Date(Number(of / 1000n)).toISOString().slice(11, 23);
  return days(lesson, lesson.end_us) === 0n ? time : `${date(lesson, us)} ${time}`;
}

// days returns how many midnights lie between the beginning of logs and an instant.
const days = (lesson, us) => floor(BigInt(lesson.begins_us) + BigInt(Math.round(us))) - floor(BigInt(lesson.begins_us));

const floor = (us) => (us - (((us % day) + day) % day)) / day;

// date writes the day of an instant: 11-22.
const date = (lesson, us) => new Date(Number(((BigInt(lesson.begins_us) + BigInt(Math.round(us))) / 1000n) % 253_402_300_800_000n)).toISOString().slice(-19, -14);

// since returns when a stamp of an import was, in microseconds since the trace shown began. Without a year stamps are
// beyond a script's numbers.
export function since(lesson, stamp) {
  const seconds = BigInt(Date.parse(`${stamp.slice(0, 19)}Z`)) * 1000n;
  return Number(seconds + BigInt(stamp.slice(20, 26)) - BigInt(lesson.begins_us));
}

// duration writes a span of microseconds as trace.Duration does: 33 ms, 6.46 s, 3 min 20 s, 20 h.
export function duration(us) {
  const [, unit] = digits.find(([below]) => us < below);
  const d = Math.round(us / unit) * unit;
  if (d > 0 && d < 1e3) return `${d} µs`;
  if (d < 1e6) return `${d / 1e3} ms`;
  if (d < 1e8) return `${d / 1e6} s`;
  const [large, name, small, rest] = d < 3600e6 ? [60e6, "min", 1e6, "s"] : d < 172_800e6 ? [3600e6, "h", 60e6, "min"] : [86_400e6, "days", 3600e6, "h"];
  const left = Math.floor((d % large) / small);
  return `${Math.floor(d / large)} ${name}${left ? ` ${left} ${rest}` : ""}`;
}

// ahead says what a clock showed: 1 h ahead.
export const ahead = (us) => `${duration(Math.abs(us))} ${us > 0 ? "ahead" : "behind"}`;

// digits are what the last digit stands for, of spans below a limit.
const digits = [[1e3, 1], [1e4, 100], [999_500, 1e3], [99_995_000, 1e4], [3_599_500_000, 1e6], [172_770_000_000, 60e6], [Infinity, 3600e6]];

// thousands writes a number of things: 18,547.
export const thousands = (n) => String(n).replace(/\B(?=(\d{3})+$)/g, ",");

// spoken writes an id as words: read-index.
export const spoken = (id) => id.replaceAll("-", " ");

// variantName is a variant's title, or its id in words.
export const variantName = (variant) => variant.title || spoken(variant.id);

// ending names an outcome as the stage does.
export const ending = (outcome) => (outcome === "anomaly" ? "wrong answer" : outcome);
