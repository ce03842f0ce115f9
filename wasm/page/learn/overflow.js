// Marks a box that has more below its lower edge. A phone shows no scroll bar until one scrolls.

export class Overflow {
  /** @param {HTMLElement} box */
  constructor(box) {
    this.box = box;
    box.addEventListener("scroll", () => this.mark());
    box.addEventListener("toggle", () => this.mark(), true);
    new ResizeObserver(() => this.mark()).observe(box);
  }

  /** Looks at the box once its new content is laid out. */
  changed() {
    requestAnimationFrame(() => this.mark());
  }

  mark() {
    const { box } = this, padding = parseFloat(getComputedStyle(box).paddingBottom);
    box.classList.toggle("overflows", box.scrollHeight - box.clientHeight - box.scrollTop > padding + 2);
  }
}
