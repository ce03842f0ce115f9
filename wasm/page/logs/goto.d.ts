/** Where the rows of findings and of a summary lead. app.js makes it. */
export interface GoTo {
  instant(at_us: number): void;
  /** Opens the log at an instant, with some lines marked. */
  lines(refs: string[], at_us: number): void;
  cluster(variant: string): void;
  checks(): void;
  /** Shows why an event happened. */
  cause(event: number): void;
  scene(id: string): void;
  rehearsal(at_us?: number): void;
}
