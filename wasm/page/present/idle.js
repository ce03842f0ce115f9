// Marks the page as idle while the pointer rests, so that Present can fade its controls. A clicker's keys do not wake them.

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
