/**
 * Reads a remote cluster's logs while a page shows them. Our members are all followed, because they disconnect a reader
 * that stalls. An original is read only on request (see `log-reading.ts`). Servers stream only new lines, so the latest
 * lines are kept for pages that open later.
 */
import { maskedText } from '../../member/base/secrets/find-secrets.ts';
import { logReadingLimits, type LogReading, type LogReadingEnd } from '../contract/log-reading.ts';
import type { LogLine } from '../contract/notices.ts';
import { LineStream } from '../watch/line-stream.ts';
import { logLevel } from '../watch/log-level.ts';
import type { MemberEndpoint } from '../watch/member-endpoint.ts';

const keptLines = 5_000;

/** Merges the logs of a connection's members for its pages, with secrets masked. */
export class RemoteLogs {
  private readonly ours = new Map<string, { readonly endpoint: MemberEndpoint; stream: LineStream | null }>();
  private readonly listeners = new Set<(line: LogLine) => void>();
  private readonly kept: LogLine[] = [];
  private seq = 0;
  private endReading: ((why: LogReadingEnd) => void) | null = null;

  /** Allows following a member's log. Call this each time that a member has answered as one of ours. */
  confirm(name: string, endpoint: MemberEndpoint): void {
    if (!this.ours.has(name)) this.ours.set(name, { endpoint, stream: null });
    if (this.listeners.size > 0) this.followMember(name);
  }

  /** Stops following a member's log until it is confirmed again. */
  close(name: string): void {
    this.ours.get(name)?.stream?.close();
    this.ours.delete(name);
  }

  /** Subscribes to one member's log lines. Pass `*` for all members. */
  follow(member: string, listener: (line: LogLine) => void): () => void {
    const passIfWanted = (line: LogLine): void => {
      if (member === '*' || line.member === member) listener(line);
    };

    this.kept.forEach(passIfWanted);
    this.listeners.add(passIfWanted);
    for (const name of this.ours.keys()) this.followMember(name);

    return () => {
      this.listeners.delete(passIfWanted);
      if (this.listeners.size === 0) this.stop();
    };
  }

  /** Reads one original's log, until a limit is reached or nobody listens. It never waits for a listener. */
  async read({ member, level }: LogReading, endpoint: MemberEndpoint): Promise<LogReadingEnd> {
    this.stopReading();
    if (this.listeners.size === 0) return 'cancelled';

    return new Promise((resolve) => {
      let linesLeft = logReadingLimits.lines;
      const end = (why: LogReadingEnd): void => {
        clearTimeout(timer);
        stream.close();
        if (this.endReading === end) this.endReading = null;
        resolve(why);
      };

      const timer = setTimeout(() => end('time-limit'), logReadingLimits.ms);
      const stream = new LineStream({
        ask: (answer) => endpoint.openLog(level, answer),
        onLines: (lines) => {
          const taken = lines.slice(0, linesLeft);
          linesLeft -= taken.length;
          if (linesLeft === 0) end('line-limit');
          this.publishLines(member, taken);
        },
        onRefused: () => end('refused'),
        onEnded: () => end('disconnected'),
      });
      this.endReading = end;
    });
  }

  stopReading(): void {
    this.endReading?.('cancelled');
  }

  private followMember(name: string): void {
    const source = this.ours.get(name);
    if (source === undefined || source.stream !== null) return;

    source.stream = new LineStream({
      ask: (answer) => source.endpoint.openLog('debug', answer),
      onLines: (lines) => this.publishLines(name, lines),
      onRefused: (status) => {
        source.stream?.close();
        this.publishLines(name, [`lvl=warn msg="this member does not send its log" status=${status}`]);
      },
      // The next process at this address may be an original, so the member must be confirmed again.
      onEnded: () => this.close(name),
    });
  }

  private stop(): void {
    this.stopReading();
    for (const source of this.ours.values()) {
      source.stream?.close();
      source.stream = null;
    }
  }

  private publishLines(member: string, texts: readonly string[]): void {
    for (const text of texts) {
      if (text === '') continue;
      const line = { member, seq: ++this.seq, at: Date.now(), level: logLevel(text), text: maskedText(text) };
      this.kept.push(line);
      for (const listener of this.listeners) listener(line);
    }

    if (this.kept.length > keptLines * 1.2) this.kept.splice(0, this.kept.length - keptLines);
  }
}
