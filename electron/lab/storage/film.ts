/**
 * Reads the last hour from a lab's journal and its members' logs, in the format defined in contract/film.ts.
 */
import { withDifference } from '../../contract/difference.ts';
import { filmLine, filmMs, type FilmEntry } from '../../contract/film.ts';
import type { LogLine } from '../../contract/notices.ts';
import type { HostState } from '../../contract/state.ts';
import { textWithoutSecrets } from '../../../member/base/find-secrets.ts';
import type { Plan } from '../provisioning/plan.ts';
import { labFiles } from './lab-files.ts';
import { logLevel } from '../../watch/log-level.ts';
import { readStoredLine } from '../processes/log-time.ts';
import { eachLine, openPart } from './read-lines.ts';

export interface FilmSources {
  readonly journal: string;
  readonly logs: readonly { readonly member: string; readonly file: string }[];
}

/** Listeners for new journal lines and log lines while the lab is running. */
export interface FilmListeners {
  readonly journal: Set<(line: string) => void>;
  readonly log: Set<(line: LogLine) => void>;
}

/** Sends the lab's last hour, then new events as they happen. Returns an unsubscribe function. */
export function followFilm(
  {
    plan: { dir, members },
    listeners,
  }: { readonly plan: Pick<Plan, 'dir' | 'members'>; readonly listeners: FilmListeners },
  listener: (text: string) => void,
): () => void {
  const logs = members.map(({ name }) => ({ member: name, file: labFiles.memberLog(dir, name) }));
  /** New lines that arrive while the film is still loading. */
  const now: string[] = [];
  let isRead = false;
  let isFollowed = true;
  const add = (line: string): void => (isRead ? listener(line) : void now.push(line));
  const onJournal = (line: string): void => {
    const part = filmPart(line);
    if (part !== null) add(part);
  };
  const onLog = (line: LogLine): void => add(logEntry(line));
  listener(filmLine({ at: Date.now(), kind: 'past' }));
  const read = readFilm({ journal: labFiles.journal(dir), logs }, Date.now() - filmMs, (text) => {
    if (isFollowed) listener(text);
  });
  listeners.journal.add(onJournal);
  listeners.log.add(onLog);
  void read.then(() => {
    isRead = true;
    if (isFollowed) listener(`${now.join('')}${filmLine({ at: Date.now(), kind: 'now' })}`);
  });
  return () => {
    isFollowed = false;
    listeners.journal.delete(onJournal);
    listeners.log.delete(onLog);
  };
}

const chunkLength = 256 * 1024;
/**
 * Matches the journal lines that belong in the film. Excludes observations about incoming data, which make
 * up most of what busy members report.
 */
const shown = /^\{"at":(\d+),"kind":"(?:state|change|observation)"(?!.*"kind":"data-received")/;
const stateful = /^\{"at":\d+,"kind":"(?:state|change)"/;

/** The journal line as it appears in the film, with secrets removed. Null if it does not belong there. */
function filmPart(journalLine: string): string | null {
  return shown.test(journalLine) ? textWithoutSecrets(journalLine) : null;
}

/**
 * Passes the film recorded so far to `onText`. To avoid missing later lines, the caller must start following the
 * journal at the same time as it calls this function.
 */
export async function readFilm(sources: FilmSources, since: number, onText: (text: string) => void): Promise<void> {
  // Open all files before the first `await`, so that no line is read twice or missed.
  const journal = [`${sources.journal}.1`, sources.journal].map(openPart);
  const logs = sources.logs.map(({ member, file }) => ({ member, parts: [`${file}.1`, file].map(openPart) }));
  let text: string[] = [];
  let length = 0;
  const flush = (): void => {
    if (length > 0) onText(text.join(''));
    text = [];
    length = 0;
  };
  const add = (line: string): void => {
    text.push(line);
    length += line.length;
    if (length >= chunkLength) flush();
  };
  for (const { member, parts } of logs) {
    const reader = new LogReader(member, since, add);
    for (const part of parts) await eachLine(part, (line) => reader.take(line));
  }
  const reader = new JournalReader(since, add);
  for (const part of journal) await eachLine(part, (line) => reader.take(line));
  reader.end();
  flush();
}

/**
 * Replays older journal lines to find the state at `since`, where the film (the last hour) begins. Then
 * passes every later line to `add`.
 */
class JournalReader {
  private readonly since: number;
  private readonly add: (line: string) => void;
  private state: HostState | null = null;
  private hasBegun = false;

  constructor(since: number, add: (line: string) => void) {
    this.since = since;
    this.add = add;
  }

  take(line: string): void {
    const at = Number(shown.exec(line)?.[1] ?? Number.NaN);
    if (Number.isNaN(at)) return;
    if (!this.hasBegun && at < this.since) this.apply(line);
    else {
      this.begin();
      const part = filmPart(line);
      if (part !== null) this.add(`${part}\n`);
    }
  }

  /**
   * Call this after the last line. If the journal had no lines at or after `since`, this emits just the last known
   * state.
   */
  end(): void {
    this.begin();
  }

  private begin(): void {
    if (!this.hasBegun && this.state !== null)
      this.add(textWithoutSecrets(filmLine({ at: this.since, kind: 'state', state: this.state })));
    this.hasBegun = true;
  }

  private apply(line: string): void {
    if (!stateful.test(line)) return;
    const entry = entryOf(line);
    if (entry?.kind === 'state') this.state = entry.state;
    // The cast is safe: a `change` entry is a diff between two host states, so applying it yields a `HostState`.
    if (entry?.kind === 'change' && this.state !== null)
      this.state = withDifference(this.state, entry.change) as unknown as HostState;
  }
}

/** Returns null for a partial line, which can be left behind if the host is killed. */
function entryOf(line: string): FilmEntry | null {
  try {
    return JSON.parse(line) as FilmEntry;
  } catch {
    return null;
  }
}

/**
 * Reads one member's log. A line without a timestamp, such as part of a stack trace, uses the previous line's
 * timestamp.
 */
class LogReader {
  private readonly member: string;
  private readonly since: number;
  private readonly add: (line: string) => void;
  private seq = 0;
  private at = 0;

  constructor(member: string, since: number, add: (line: string) => void) {
    this.member = member;
    this.since = since;
    this.add = add;
  }

  take(stored: string): void {
    const { at, text } = readStoredLine(stored);
    this.at = at ?? this.at;
    if (this.at < this.since) return;
    this.seq += 1;
    this.add(logEntry({ member: this.member, seq: this.seq, at: this.at, level: logLevel(text), text }));
  }
}

function logEntry(line: LogLine): string {
  return filmLine({ at: line.at, kind: 'log', line: { ...line, text: textWithoutSecrets(line.text) } });
}
