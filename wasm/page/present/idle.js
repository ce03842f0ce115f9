// Marks the page as idle while the pointer rests, so that Present can fade out its controls. A clicker's keys do not
// bring them back.

const idleMs = 2500;

export function watchIdleness() {
  let timer = 0;
  const wake = () => {
    document.body.classList.remove("idle");
    clearTimeout(timer);
    timer = setTimeout(() => document.body.classList.add("idle"), idleMs);
  };
  for (const type of ["pointermove", "pointerdown"]) addEventListener(type, wake);
  addEventListener("keydown", (event) => event.key === "Tab" && wake());
  wake();
}
