/**
 * The lab's journal, which records everything that happens as JSON lines. The file has a size limit, and one rotated
 * file is kept. A restarted lab or a newly opened page reads its past from the journal (past.ts). Pages also use the
 * journal to reconstruct earlier moments (film.ts).
 */
import type { StampedObservation } from '../../../member/base/cores/observation.ts';
import { differenceOf, type Difference } from '../../contract/difference.ts';
import { filmLine } from '../../contract/film.ts';
import type { ActiveFault, AlertRecord, HostState, LinkFaultState, ScenarioResult } from '../../contract/state.ts';
import { isEventObservation } from '../../watch/alert-log.ts';
import type { Noticed } from '../../watch/cluster-watch.ts';
import type { StateStore } from '../../watch/state-store.ts';
import { BoundedFile } from './bounded-file.ts';
import type { ProcessInfo } from '../processes/supervisor.ts';
import type { Mark } from '../../contract/marks.ts';
import { formatLine } from '../../system/saved-file.ts';

export type JournalEntry =
  | { readonly kind: 'lab'; readonly status: string }
  | { readonly kind: 'process'; readonly process: ProcessInfo }
  | { readonly kind: 'links'; readonly links: readonly LinkFaultState[] }
  /** The faults of the inbox, and also wrong clocks and missing data. */
  | { readonly kind: 'inbox'; readonly faults: readonly ActiveFault[] }
  | { readonly kind: 'observation'; readonly member: string; readonly observation: StampedObservation }
  | { readonly kind: 'alert'; readonly alert: AlertRecord }
  | { readonly kind: 'command'; readonly line: string; readonly error: string | null }
  | { readonly kind: 'scenario'; readonly name: string; readonly result: ScenarioResult }
  | { readonly kind: 'mark'; readonly mark: Mark }
  | { readonly kind: 'trouble'; readonly message: string }
  /**
   * The state as pages see it. A complete state comes before each file's first change, so that no older file is needed.
   * It is repeated now and then, so that a film can begin anywhere without a long replay.
   */
  | { readonly kind: 'state'; readonly state: HostState }
  | { readonly kind: 'change'; readonly change: Difference };

export const journalLimitBytes = 32 * 1024 * 1024;
/** The time resolution of the film. A shorter interval would write more data with no visible benefit. */
const stateEveryMs = 100;
/**
 * At most this many alert-related observations are written per second. Without a limit, a flood of alerts would fill
 * half of the journal and push out older entries. Each alert's record still lists all of its steps.
 */
const alertLinesPerSecond = 200;

/** The complete state is repeated after this much text, which a quiet lab writes in about three minutes. */
const repeatStateAfter = 512 * 1024;
/** A large state is repeated less often, so that it fills at most this share of the journal. */
const stateShare = 0.1;

export interface JournalOptions {
  readonly file: string;
  /** Called with each line as it is written. */
  readonly onLine: (line: string) => void;
  readonly limitBytes?: number;
}

export class Journal {
  private readonly options: JournalOptions;
  private readonly file: BoundedFile;
  /** The last state written to the current file, or null if there is none yet. */
  private written: HostState | null = null;
  /** How much more text may be written before the complete state is due again. */
  private untilState = 0;
  private timer: NodeJS.Timeout | null = null;
  /** The number of alert-related observations received in the current second. */
  private aboutAlerts = { second: 0, count: 0 };
  private unfollow: (() => void) | null = null;

  constructor(options: JournalOptions) {
    this.options = options;
    // If the journal can't be written, only the timeline's past is lost, so the lab silently ignores the error.
    this.file = new BoundedFile(
      options.file,
      options.limitBytes ?? journalLimitBytes,
      () => undefined,
      () => formatLine('journal'),
    );
  }

  write(...entries: readonly JournalEntry[]): void {
    const at = Date.now();
    this.append(entries.map((entry) => `${JSON.stringify({ at, ...entry })}\n`));
  }

  /** Writes `observation` entries, reusing the JSON that the members sent instead of serializing it again. */
  writeNoticed(noticed: readonly Noticed[]): void {
    const now = Date.now();
    const second = Math.floor(now / 1_000);
    if (this.aboutAlerts.second !== second) this.aboutAlerts = { second, count: 0 };

    const lines: string[] = [];
    for (const { member, observation, text } of noticed) {
      if (isEventObservation(observation)) {
        this.aboutAlerts.count += 1;
        if (this.aboutAlerts.count > alertLinesPerSecond) continue;
      }
      lines.push(`{"at":${now},"kind":"observation","member":${JSON.stringify(member)},"observation":${text}}\n`);
    }

    if (lines.length > 0) this.append(lines);
  }

  /** Writes the store's state to the journal, now and as it changes, until the journal is closed. */
  follow(store: StateStore): void {
    const writeNow = (): void => {
      this.timer = null;
      this.writeState(store.state);
    };

    writeNow();
    const unfollow = store.watch(() => {
      this.timer ??= setTimeout(writeNow, stateEveryMs);
    });

    this.unfollow = () => {
      unfollow();
      if (this.timer === null) return;
      clearTimeout(this.timer);
      writeNow();
    };
  }

  close(): void {
    this.unfollow?.();
    this.file.close();
  }

  private append(lines: readonly string[]): void {
    const text = lines.join('');
    this.untilState -= text.length;

    // A new file needs a complete state before its first change.
    const onNewFile = () => (this.written = null);
    this.file.append(text, onNewFile);
    for (const line of lines) this.options.onLine(line);
  }

  private writeState(shown: HostState): void {
    // Leave out `commands`, because command lines may contain passwords. Each command is recorded separately when it
    // finishes. Leave out the scenario, because films are shared, and it has the speaker notes.
    const state: HostState = { ...shown, commands: [], scenario: null };
    const { written } = this;
    this.written = state;

    if (written === null || this.untilState <= 0) {
      const line = filmLine({ at: Date.now(), kind: 'state', state });
      this.untilState = Math.max(repeatStateAfter, line.length / stateShare);
      this.append([line]);
      return;
    }

    const change = differenceOf(written, state);
    if (change !== null) this.write({ kind: 'change', change });
  }
}
