/**
 * Reads a film: the states, observations and log lines with which the page replays up to an hour of a lab's past. It
 * comes from the journal and the members' logs, in the format of contract/film.ts.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { withDifference } from '../../contract/difference.ts';
import { filmLine, filmMs, type FilmEntry } from '../../contract/film.ts';
import type { LogLine } from '../../contract/notices.ts';
import type { HostState } from '../../contract/state.ts';
import { textWithoutSecrets, withPlaceholder } from '../../../member/base/secrets/find-secrets.ts';
import type { Plan } from '../provisioning/plan.ts';
import { labFiles } from './lab-files.ts';
import { logLevel } from '../../watch/log-level.ts';
import { readStoredLine } from '../processes/log-time.ts';
import { eachLineFromEnd, openPart, type OpenedFile } from './read-lines.ts';

export interface FilmSources {
  readonly journal: string;
  readonly logs: readonly { readonly member: string; readonly file: string }[];
}

export interface FilmSpan {
  /** Where the film begins. */
  readonly since: number;
  /** The film also gets the latest log lines and notable observations between this time and `since`. */
  readonly contextSince: number;
}

/** Listeners for new journal lines and log lines while the lab is running. */
export interface FilmListeners {
  readonly journal: Set<(line: string) => void>;
  readonly log: Set<(line: LogLine) => void>;
}

/** Sends the lab's past from `since` on, an hour at most, then new events as they happen. Returns an unsubscribe function. */
export function followFilm(
  {
    plan: { dir, members },
    listeners,
  }: { readonly plan: Pick<Plan, 'dir' | 'members'>; readonly listeners: FilmListeners },
  since: number | null,
  listener: (text: string) => void,
): () => void {
  const logs = [
    ...members.map(({ name }) => ({ member: name, file: labFiles.memberLog(dir, name) })),
    ...removedLogs(dir, members),
  ];
  /** New lines that arrive while the film is still loading. */
  const pending: string[] = [];
  let isRead = false;
  let isFollowed = true;

  const add = (line: string): void => {
    if (isRead) listener(line);
    else pending.push(line);
  };

  const onJournal = (line: string): void => {
    const part = filmPart(line);
    if (part !== null) add(part);
  };

  const onLog = (line: LogLine): void => add(logEntry(line));

  // The marks `past` and `now` enclose what was read from the files.
  listener(filmLine({ at: Date.now(), kind: 'past' }));
  const earliest = Date.now() - filmMs;
  const span = { since: Math.max(earliest, since ?? earliest), contextSince: earliest };

  // The listeners are added before anything is awaited, so that they get exactly the lines that the files lack.
  const read = readFilm({ journal: labFiles.journal(dir), logs }, span, (text) => {
    if (isFollowed) listener(text);
  });
  listeners.journal.add(onJournal);
  listeners.log.add(onLog);

  void read.then(() => {
    isRead = true;
    if (isFollowed) listener(`${pending.join('')}${filmLine({ at: Date.now(), kind: 'now' })}`);
  });

  return () => {
    isFollowed = false;
    listeners.journal.delete(onJournal);
    listeners.log.delete(onLog);
  };
}

/** A removed member's folder stays in the lab. It moves to `removed/NAME-TIME` when a new member gets its name. */
function removedLogs(dir: string, members: Plan['members']): FilmSources['logs'] {
  const logsIn = (folder: string, nameOf: (entry: string) => string): FilmSources['logs'] =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .map((entry) => ({ member: nameOf(entry), file: labFiles.memberLog(folder, entry) }))
      .filter(({ file }) => existsSync(file));

  const inPlace = logsIn(dir, (entry) => entry).filter(({ member }) => members.every(({ name }) => name !== member));
  return [...inPlace, ...logsIn(join(dir, 'removed'), (entry) => entry.slice(0, entry.lastIndexOf('-')))];
}

const chunkLength = 256 * 1024;
/**
 * Matches the journal lines that belong in the film. Excludes observations about incoming data, which make
 * up most of what busy members report.
 */
const filmedLine = /^\{"at":(\d+),"kind":"(state|change|observation)"(?!.*"kind":"data-received")/;
/** Matches routine lines, which are nearly all that a quiet lab writes. They explain no later moment. */
const routine = /"kind":"(?:change|probe-started|probe-acked|data-received|topics-synced)"/;
const mostContextLines = 1_000;

/** The journal line as it appears in the film, with secrets removed. Null if it does not belong there. */
function filmPart(journalLine: string): string | null {
  return filmedLine.test(journalLine) ? stateWithoutSecrets(journalLine) : null;
}

/**
 * Passes the film recorded so far to `onText`. To avoid missing later lines, the caller must start following the
 * journal at the same time as it calls this function.
 */
export async function readFilm(sources: FilmSources, span: FilmSpan, onText: (text: string) => void): Promise<void> {
  // Open all files before the first `await`, so that no line is read twice or missed.
  const journal = [`${sources.journal}.1`, sources.journal].map(openPart);
  const logs = sources.logs.map(({ member, file }) => ({ member, parts: [`${file}.1`, file].map(openPart) }));
  const { add, flush } = inChunks(onText);

  for (const { member, parts } of logs) {
    const reader = new LogReader(member, span.contextSince, add);
    for (const line of await readLogTail(parts, span)) reader.take(line);
  }

  const { context, replayed, recent } = await readJournalTail(journal, span);
  const state = replayState(replayed);
  if (state !== null) add(stateWithoutSecrets(filmLine({ at: span.since, kind: 'state', state })));
  for (const line of [...context, ...recent]) add(`${stateWithoutSecrets(line)}\n`);
  flush();
}

/** Collects lines, and passes them on in long texts. `flush` passes on the rest. */
function inChunks(onText: (text: string) => void) {
  let lines: string[] = [];
  let length = 0;

  const flush = (): void => {
    if (length > 0) onText(lines.join(''));
    lines = [];
    length = 0;
  };

  const add = (line: string): void => {
    lines.push(line);
    length += line.length;
    if (length >= chunkLength) flush();
  };

  return { add, flush };
}

/** Lines of the journal, each list oldest first. */
interface JournalTail {
  /** Notable observations from before the film, such as why a member is dead. */
  readonly context: readonly string[];
  /** The last complete state before the film, and the changes that follow it until then. */
  readonly replayed: readonly string[];
  readonly recent: readonly string[];
}

/** Reads backwards, and only as far as needed, so that the lab's age doesn't matter. */
async function readJournalTail(parts: readonly (OpenedFile | null)[], span: FilmSpan): Promise<JournalTail> {
  const context: string[] = [];
  const replayed: string[] = [];
  const recent: string[] = [];
  let isBeforeFilm = false;
  /** True once a complete state from before the film has been found. */
  let hasState = false;

  const needsContext = (at: number): boolean => at >= span.contextSince && context.length < mostContextLines;

  const takeLineBeforeFilm = (line: string, kind: string | undefined, at: number): void => {
    if (kind === 'observation') {
      if (needsContext(at) && !routine.test(line)) context.push(line);
    } else if (!hasState) {
      replayed.push(line);
      hasState = kind === 'state' && parseEntry(line) !== null;
    }
  };

  /** Returns whether older lines are still needed. */
  const takeLine = (line: string): boolean => {
    // Once the state is found, only context is missing, and routine lines give none.
    if (hasState && routine.test(line)) return true;

    const [, time, kind] = filmedLine.exec(line) ?? [];
    if (time === undefined) return true;

    const at = Number(time);
    const lacksContext = needsContext(at);
    // All lines above the first early one count as early too, even if the clock has jumped.
    isBeforeFilm ||= at < span.since;

    if (isBeforeFilm) takeLineBeforeFilm(line, kind, at);
    else recent.push(line);
    return lacksContext || !hasState;
  };

  await eachLineFromEnd(parts, takeLine);
  return { context: context.toReversed(), replayed: replayed.toReversed(), recent: recent.toReversed() };
}

function replayState(lines: readonly string[]): HostState | null {
  let state: HostState | null = null;

  for (const line of lines) {
    const entry = parseEntry(line);
    if (entry?.kind === 'state') state = entry.state;
    // The cast is safe: a `change` entry is a diff between two host states, so applying it yields a `HostState`.
    if (entry?.kind === 'change' && state !== null) state = withDifference(state, entry.change) as unknown as HostState;
  }
  return state;
}

/** The stored lines, oldest first. */
async function readLogTail(parts: readonly (OpenedFile | null)[], span: FilmSpan): Promise<readonly string[]> {
  const lines: string[] = [];
  let earlierLines = 0;

  // One early time doesn't end the search, because a member's clock may have been wrong.
  await eachLineFromEnd(parts, (line) => {
    const { at } = readStoredLine(line);
    if (at !== null && at < span.since) earlierLines += 1;
    lines.push(line);
    return earlierLines < mostContextLines;
  });

  return lines.toReversed();
}

/** Returns null for a partial line, which can be left behind if the host is killed. */
function parseEntry(line: string): FilmEntry | null {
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

/** The lab's state names its alerts by a `key` that looks random, and a film can't be played without those. */
function stateWithoutSecrets(line: string): string {
  return textWithoutSecrets(line, (found) =>
    found.by === 'look' && found.name === 'key' ? found.text : withPlaceholder(found),
  );
}
