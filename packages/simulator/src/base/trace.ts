/** The trace of a run, with one line per event. It hashes every line and keeps only the last lines for display. */

/** Begins the part of a line that explains it to people. That part is not hashed, so its wording is free to change. */
export const REMARK = " // ";

export class Trace {
  private a = 0x811c9dc5 | 0;
  private b = 0x01000193 | 0;
  private readonly kept: string[] = [];
  private readonly limit: number;
  private next = 0;
  /** The time of the last line, with its text. The lines of one turn share it. */
  private time = { us: -1, text: "" };

  /** @param limit the number of most recent lines to keep. */
  constructor(limit: number) {
    this.limit = limit;
  }

  line(nowUs: number, who: string, text: string): void {
    if (nowUs !== this.time.us) this.time = { us: nowUs, text: (nowUs / 1000).toFixed(3).padStart(10) };
    const line = `${this.time.text} ${who.padEnd(3)} ${text}`;
    let { a, b } = this;
    const remarkAt = line.indexOf(REMARK);
    const end = remarkAt < 0 ? line.length : remarkAt;
    for (let i = 0; i < end; i++) {
      const unit = line.charCodeAt(i);
      a = Math.imul(a ^ unit, 0x01000193);
      b = (Math.imul(b, 31) + unit + (a >>> 15)) | 0;
    }
    this.a = a;
    this.b = b;
    if (this.limit === 0) return;
    this.kept[this.next % this.limit] = line;
    this.next++;
  }

  /** The hash of all lines. Barring collisions, two runs have the same hash only if their events are equal. */
  get hash(): string {
    return (this.a >>> 0).toString(16).padStart(8, "0") + (this.b >>> 0).toString(16).padStart(8, "0");
  }

  get lines(): readonly string[] {
    if (this.next <= this.limit) return this.kept;
    const first = this.next % this.limit;
    return [...this.kept.slice(first), ...this.kept.slice(0, first)];
  }
}
