/** Times are in seconds, and both ends belong to the span. */
export interface MissedSpan {
  from: number;
  to: number;
  /** True until the parent's next value has shown where the span ends. */
  isOpen: boolean;
}

/** An overloaded member has gap after gap. Beyond this many, the oldest two become one. */
const mostSpans = 32;

/** The times for which one parent of a join may lack a group's values only because this member has missed data. */
export class MissedSpans {
  readonly spans: MissedSpan[] = [];

  /** The span ends with the parent's next value, and at `latest` if none comes before. */
  open(from: number, latest: number): void {
    const { spans } = this;
    const last = spans.at(-1);
    if (last?.isOpen === true) {
      last.from = Math.min(last.from, from);
      last.to = Math.max(last.to, latest);
      return;
    }

    spans.push({ from, to: latest, isOpen: true });
    const [oldest, next] = spans;
    if (spans.length <= mostSpans || oldest === undefined || next === undefined) return;

    next.from = Math.min(oldest.from, next.from);
    spans.shift();
  }

  noteValue(time: number): void {
    const last = this.spans.at(-1);
    if (last?.isOpen !== true || time < last.from) return;

    last.to = Math.min(last.to, time);
    last.isOpen = false;
  }

  includes(time: number): boolean {
    return this.spans.some(({ from, to }) => from <= time && time <= to);
  }
}
