// Marks a box whose content continues below its lower edge, because a phone shows no scroll bar until the user scrolls.

export class Overflow {
  /** @param {HTMLElement} box */
  constructor(box) {
    this.box = box;
    box.addEventListener("scroll", () => this.mark());
    box.addEventListener("toggle", () => this.mark(), true);
    new ResizeObserver(() => this.mark()).observe(box);
  }

  /** Checks the box again once its new content has been laid out. */
  changed() {
    requestAnimationFrame(() => this.mark());
  }

  mark() {
    const { box } = this, padding = parseFloat(getComputedStyle(box).paddingBottom);
    box.classList.toggle("overflows", box.scrollHeight - box.clientHeight - box.scrollTop > padding + 2);
  }
}
