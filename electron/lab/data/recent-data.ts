/**
 * Keeps the data that this lab has written to its members in the last 15 minutes, so that the user can try scripts on
 * it.
 */
import type { RecentWrite } from '../../contract/requests.ts';
import { mostRecentLength } from '../../contract/sample-data.ts';

const keptMs = 15 * 60_000;

export class RecentData {
  private readonly writes: (RecentWrite & { readonly at: number })[] = [];
  private length = 0;

  add(at: number, write: RecentWrite): void {
    this.writes.push({ at, ...write });
    this.length += write.lines.length;
    while ((this.writes[0]?.at ?? at) < at - keptMs || this.length > mostRecentLength)
      this.length -= this.writes.shift()?.lines.length ?? this.length;
  }

  /**
   * Returns the writes since `at`, oldest first. Each holds one second of sample data, or the lines that the user sent
   * in one request.
   */
  since(at: number): readonly RecentWrite[] {
    const first = this.writes.findIndex((write) => write.at >= at);
    return first === -1 ? [] : this.writes.slice(first).map(({ db, rp, lines }) => ({ db, rp, lines }));
  }
}
