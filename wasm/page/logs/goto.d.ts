/** The actions behind the links in findings and summaries. app.js implements them. */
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
