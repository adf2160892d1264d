/**
 * Reads a remote cluster's logs while a page shows them. Members stream only new lines, so the latest lines are kept
 * for pages that open later.
 */
import { LineStream } from '../watch/line-stream.ts';
import type { MemberClient } from '../watch/member-client.ts';
import type { LogLine } from '../contract/notices.ts';
import { logLevel } from '../watch/log-level.ts';

const keptLines = 5_000;

interface Source {
  readonly client: MemberClient;
  stream: LineStream | null;
}

export class RemoteLogs {
  private readonly sources = new Map<string, Source>();
  private readonly listeners = new Set<(line: LogLine) => void>();
  private readonly kept: LogLine[] = [];
  private seq = 0;

  /** Adds a member as a source of log lines. Call this once the member is reachable. */
  open(name: string, client: MemberClient): void {
    this.close(name);
    this.sources.set(name, { client, stream: null });
    if (this.listeners.size > 0) this.read(name);
  }

  close(name: string): void {
    this.sources.get(name)?.stream?.close();
    this.sources.delete(name);
  }

  /** Subscribes to one member's log lines. Pass `*` for all members. */
  follow(member: string, listener: (line: LogLine) => void): () => void {
    const wanting = (line: LogLine): void => {
      if (member === '*' || line.member === member) listener(line);
    };
    this.kept.forEach(wanting);
    this.listeners.add(wanting);
    for (const name of this.sources.keys()) this.read(name);
    return () => {
      this.listeners.delete(wanting);
      if (this.listeners.size === 0) this.stop();
    };
  }

  private read(name: string): void {
    const source = this.sources.get(name);
    if (source === undefined || source.stream !== null) return;
    source.stream = new LineStream({
      ask: (answer) => source.client.logs(answer),
      onLines: (lines) => {
        for (const text of lines) if (text !== '') this.take(name, text);
      },
      onRefused: (status) => {
        source.stream?.close();
        this.take(name, `lvl=warn msg="this member does not send its log" status=${status}`);
      },
    });
  }

  private stop(): void {
    for (const source of this.sources.values()) {
      source.stream?.close();
      source.stream = null;
    }
  }

  private take(member: string, text: string): void {
    const line = { member, seq: ++this.seq, at: Date.now(), level: logLevel(text), text };
    this.kept.push(line);
    if (this.kept.length > keptLines * 1.2) this.kept.splice(0, this.kept.length - keptLines);
    for (const listener of this.listeners) listener(line);
  }
}
