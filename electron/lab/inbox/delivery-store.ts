/**
 * Stores the deliveries that the inbox shows. They are saved in the lab's folder, so they survive a restart. Both their
 * number and their size are capped.
 */
import { readFileSync } from 'node:fs';
import { inboxDelivery, type InboxDelivery, type InboxPage } from '../../contract/inbox.ts';
import { BoundedFile } from '../storage/bounded-file.ts';
import { formatLine } from '../../system/saved-file.ts';

const mostKeptDeliveries = 1_000;
const mostKeptBytes = 16 * 1024 * 1024;
const fileLimitBytes = 16 * 1024 * 1024;
/** Longer bodies are truncated. */
const bodyLimit = 64 * 1024;
/** The batch interval. Deliveries are written and counted in batches, because handling them one by one is slow. */
const batchIntervalMs = 200;
/**
 * A batch with at least `flood.deliveries` deliveries counts as a flood. During a flood, the file is written only every
 * `flood.everyMs`. This saves work, because newer deliveries push most older ones out of the inbox within seconds, and
 * those are never written.
 */
const flood = { deliveries: 20, everyMs: 30_000 };

/**
 * A line that is appended to the file each time the inbox is emptied or restored. It contains the sequence number of
 * the first delivery to show.
 */
interface Emptied {
  readonly first: number;
}

export class DeliveryStore {
  private readonly file: BoundedFile;
  private readonly onCount: (count: number) => void;
  private readonly kept: InboxDelivery[] = [];
  /** The sequence number of the newest delivery in the file, and the time of the last write. */
  private written = { seq: 0, at: 0 };
  private batchTimer: NodeJS.Timeout | null = null;
  private keptBytes = 0;
  private lastSeq = 0;
  /** The sequence number of the first delivery to show. Emptying the inbox moves it on. */
  private firstShown = 1;
  private firstShownBeforeEmptying = 1;

  /** `onCount` is called with the new `count` when deliveries arrive, at most five times a second. */
  constructor(path: string, onCount: (count: number) => void) {
    this.onCount = onCount;
    for (const line of [...readLines(`${path}.1`), ...readLines(path)]) {
      const value = parseLine(line);
      if (value === null) continue;
      if ('seq' in value) this.keep(value);
      else this.firstShown = value.first;
    }

    this.firstShownBeforeEmptying = this.firstShown;
    this.written.seq = this.lastSeq;

    // Write errors are ignored. Deliveries that could not be written stay in memory, and are lost only on a restart.
    this.file = new BoundedFile(
      path,
      fileLimitBytes,
      () => undefined,
      () => formatLine('inbox'),
    );
  }

  /** Number of deliveries since the inbox was emptied, including those no longer kept. */
  get count(): number {
    return this.lastSeq - this.firstShown + 1;
  }

  /** How many of the kept deliveries are hidden, because the inbox was emptied. */
  get hidden(): number {
    return this.kept.filter(({ seq }) => seq < this.firstShown).length;
  }

  add(delivery: Omit<InboxDelivery, 'seq' | 'isCut'>): void {
    const isCut = delivery.body.length > bodyLimit;
    const body = isCut ? delivery.body.slice(0, bodyLimit) : delivery.body;
    this.keep({ ...delivery, body, isCut, seq: this.lastSeq + 1 });

    // After a quiet time, a delivery is handled at once. Otherwise the running timer's batch includes it.
    if (this.batchTimer === null) this.handleBatch({ arrived: 1 });
  }

  after(seq: number): InboxPage {
    const first = Math.max(this.firstShown, this.kept[0]?.seq ?? 0);
    return { first, deliveries: this.kept.filter((delivery) => delivery.seq > seq && delivery.seq >= first) };
  }

  /** Hides all deliveries so far. If `isEmpty` is false, restores the most recently hidden ones. */
  empty(isEmpty: boolean): void {
    if (isEmpty) this.firstShownBeforeEmptying = this.firstShown;
    this.firstShown = isEmpty ? this.lastSeq + 1 : this.firstShownBeforeEmptying;
    this.write({ first: this.firstShown });
  }

  showAll(): void {
    this.firstShown = Math.min(this.firstShown, this.kept[0]?.seq ?? Infinity);
    this.write({ first: this.firstShown });
  }

  close(): void {
    this.write();
    if (this.batchTimer !== null) clearTimeout(this.batchTimer);
    this.file.close();
  }

  /**
   * Handles a batch. `arrived` is its number of deliveries. Starts the next batch interval unless this batch is empty.
   */
  private handleBatch({ arrived }: { readonly arrived: number }): void {
    const isFlood = arrived >= flood.deliveries;
    const isWriteOverdue = Date.now() - this.written.at >= flood.everyMs;
    if (!isFlood || isWriteOverdue) this.write();

    this.batchTimer = null;
    if (arrived === 0) return;

    const seqBefore = this.lastSeq;
    this.batchTimer = setTimeout(() => this.handleBatch({ arrived: this.lastSeq - seqBefore }), batchIntervalMs);
    this.onCount(this.count);
  }

  /** Appends the deliveries that are not in the file yet, followed by any `Emptied` markers passed in. */
  private write(...emptied: readonly Emptied[]): void {
    const lines = [...this.kept.filter(({ seq }) => seq > this.written.seq), ...emptied];
    if (lines.length === 0) return;
    this.file.append(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    this.written = { seq: this.lastSeq, at: Date.now() };
  }

  private keep(delivery: InboxDelivery): void {
    this.kept.push(delivery);
    this.keptBytes += delivery.body.length;
    this.lastSeq = delivery.seq;

    while (this.kept.length > mostKeptDeliveries || this.keptBytes > mostKeptBytes) {
      const oldest = this.kept.shift();
      this.keptBytes -= oldest?.body.length ?? 0;
    }
  }
}

function readLines(path: string): readonly string[] {
  try {
    return readFileSync(path, 'utf8').split('\n');
  } catch {
    // The file may not exist: a new lab has no delivery files, and the rotated file (`.1`) is only created once the
    // main file is full.
    return [];
  }
}

/** Parses one line. Returns null for the line with the format version, and for one truncated by a host crash. */
function parseLine(line: string): InboxDelivery | Emptied | null {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    return null;
  }

  const delivery = inboxDelivery.safeParse(json);
  if (delivery.success) return delivery.data;

  const first: unknown = Reflect.get(Object(json), 'first');
  return typeof first === 'number' ? { first } : null;
}
