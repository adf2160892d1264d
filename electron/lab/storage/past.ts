/**
 * Reads a lab's past from its journal: its alerts, and how members and faults changed. The journal is streamed and
 * only the newest records are kept, so a long journal takes more time but not more memory.
 */
import { keptAlerts, newestFirst } from '../../contract/apply-change.ts';
import { withMark, type Mark } from '../../contract/marks.ts';
import type { Change, PastChange } from '../../contract/notices.ts';
import type {
  ActiveFault,
  AlertRecord,
  HostState,
  LabMember,
  ProcessState,
  ScenarioResult,
} from '../../contract/state.ts';
import { migrateAlertRecord } from '../../watch/alert-log.ts';
import { FaultRegistry, type ProcessFault } from '../faults/fault-registry.ts';
import type { JournalEntry } from './journal.ts';
import { eachLine, openPart } from './read-lines.ts';
import { emptyMember } from '../lab-context.ts';
import { withObservation } from '../../watch/member-views.ts';

export interface Past {
  /** Newest first. */
  readonly alerts: readonly AlertRecord[];
  /** Changes to members and faults, oldest first. */
  readonly changes: readonly PastChange[];
  /** The latest result of each scenario, by name. */
  readonly scenarios: ReadonlyMap<string, ScenarioResult>;
  readonly marks: readonly Mark[];
}

type Dated = JournalEntry & { readonly at: number };

const keptChanges = 2_000;
/**
 * If two consecutive changes to a member's state are less than this many milliseconds apart, only the second is kept.
 */
const repeatMs = 100;
/** Matches the journal lines worth parsing. Most lines are about probes and data, and are skipped. */
const wanted =
  /^\{"at":\d+,"kind":"(?:lab|process|links|inbox|alert|scenario|mark)"|"kind":"(?:status|suspected|suspicion-confirmed|forgotten)"/;

/** Reads the current journal file and the previous, rotated one. Unreadable parts are omitted. */
export async function readPast(journal: string): Promise<Past> {
  const alerts = new Map<string, AlertRecord>();
  const scenarios = new Map<string, ScenarioResult>();
  let marks: Mark[] = [];
  let entries: Dated[] = [];

  const take = (line: string): void => {
    const entry = wanted.test(line) ? read(line) : null;
    if (entry === null) return;

    if (entry.kind === 'scenario') scenarios.set(entry.name, entry.result);
    else if (entry.kind === 'mark') marks = withMark(marks, entry.mark);
    else if (entry.kind === 'alert') keepAlert(alerts, entry.alert);
    else entries.push(entry);

    // Old entries are dropped in bulk, because copying the list for each line would be slow.
    if (entries.length >= 2 * keptChanges) entries = entries.slice(-keptChanges);
  };

  for (const file of [`${journal}.1`, journal].map(openPart)) await eachLine(file, take);
  return {
    alerts: Array.from(alerts.values(), migrateAlertRecord).toSorted(newestFirst),
    changes: changesOf(entries),
    scenarios,
    marks,
  };
}

/** `alerts` holds the newest records by their key, sorted by the time of their last change. */
function keepAlert(alerts: Map<string, AlertRecord>, alert: AlertRecord): void {
  // After a restart, earlier versions of the app wrote the same alert again with some deliveries missing.
  const deliveriesBefore = alerts.get(alert.key)?.deliveries.length ?? 0;
  if (deliveriesBefore > alert.deliveries.length) return;

  // A map keeps the order of insertion, so deleting the key first moves the record to the end.
  alerts.delete(alert.key);
  alerts.set(alert.key, alert);
  if (alerts.size <= keptAlerts) return;

  const [oldestKey = ''] = alerts.keys();
  alerts.delete(oldestKey);
}

/**
 * Returns the state changes that restore the alerts, scenario results and marks from earlier runs. Applied when a lab
 * starts.
 */
export function restoring({ alerts, scenarios, marks }: Past, state: HostState): readonly Change[] {
  return [
    { part: 'alerts', value: [...alerts] },
    { part: 'scenarios', value: state.scenarios.map((one) => ({ ...one, last: scenarios.get(one.name) ?? null })) },
    { part: 'marks', value: [...marks] },
  ];
}

/** Returns null for a partial line, which can be left behind if the host is killed. */
function read(line: string): Dated | null {
  try {
    return JSON.parse(line) as Dated;
  } catch {
    return null;
  }
}

/** Replays journal entries and returns the member and fault changes that the UI would have received at the time. */
export function changesOf(entries: readonly Dated[]): PastChange[] {
  // Observations name other members by their IDs. Each also gives the ID and the name of its observer.
  const names = new Map<string, string>();
  for (const entry of entries) if (entry.kind === 'observation') names.set(entry.observation.observer, entry.member);

  const replay = new Replay((id) => names.get(id) ?? id);
  for (const entry of entries) replay.take(entry);
  return replay.changes.slice(-keptChanges);
}

const faultByState: Readonly<Partial<Record<ProcessState, ProcessFault>>> = {
  crashed: 'crash',
  frozen: 'freeze',
  stopped: 'stop',
};

/** Tracks the members and faults through a series of journal entries, and collects each change in `changes`. */
class Replay {
  readonly changes: PastChange[] = [];
  private readonly nameOf: (memberId: string) => string;
  private readonly members = new Map<string, LabMember>();
  private faults = new FaultRegistry();
  private inboxFaults: readonly ActiveFault[] = [];
  /** The faults in the last change, as JSON. */
  private shownFaults = '[]';

  constructor(nameOf: (memberId: string) => string) {
    this.nameOf = nameOf;
  }

  take(entry: Dated): void {
    switch (entry.kind) {
      case 'lab':
        // When a lab stops, so do its members. A host that was killed never wrote `stopped`, so `starting` also clears
        // the previous run's members.
        if (entry.status === 'starting' || entry.status === 'stopped') this.clear(entry.at);
        return;
      case 'process':
        return this.takeProcess(entry);
      case 'links':
        return this.takeLinks(entry);
      case 'inbox':
        this.inboxFaults = entry.faults;
        this.showFaults(entry.at);
        return;
      case 'observation':
        this.showMember(entry.at, entry.member, (member) => withObservation(member, entry.observation, this.nameOf));
        return;
      default:
    }
  }

  private takeProcess({ at, process: info }: Extract<Dated, { kind: 'process' }>): void {
    const { name, pid, state: process, since: processSince, reason, byFault } = info;
    this.showMember(at, name, (member) => ({ ...member, pid, process, processSince, reason, byFault }));

    const fault = byFault ? faultByState[process] : undefined;
    if (fault !== undefined) this.faults.processFault(name, fault, processSince);
    else if (process === 'running') this.faults.processHealed(name);
    this.showFaults(at);
  }

  /** The entry lists all links with a fault, so the others are healed. */
  private takeLinks({ at, links }: Extract<Dated, { kind: 'links' }>): void {
    const healed = this.faults
      .linkFaults()
      .filter((old) => !links.some(({ from, to }) => old.from === from && old.to === to));
    for (const link of healed) this.faults.setLinks([link], null, at);

    for (const { from, to, ...settings } of links) this.faults.setLinks([{ from, to }], settings, at);
    this.showFaults(at);
  }

  private showMember(at: number, name: string, next: (member: LabMember) => LabMember): void {
    const before = this.members.get(name) ?? emptyMember({ name, api: 0, rpc: 0, gossip: 0 }, '');
    const value = next(before);
    if (value === before) return;
    this.members.set(name, value);
    this.add(at, { part: 'member', value });
  }

  private showFaults(at: number): void {
    const value = [...this.faults.active(), ...this.inboxFaults];
    const text = JSON.stringify(value);
    if (text === this.shownFaults) return;
    this.shownFaults = text;
    this.add(at, { part: 'faults', value });
  }

  private clear(at: number): void {
    for (const name of this.members.keys()) this.add(at, { part: 'member-gone', name });
    this.members.clear();
    this.faults = new FaultRegistry();
    this.inboxFaults = [];
    this.showFaults(at);
  }

  private add(at: number, change: Change): void {
    const last = this.changes.at(-1);
    const isRepeated =
      last?.change.part === 'member' &&
      change.part === 'member' &&
      last.change.value.name === change.value.name &&
      at - last.at < repeatMs;

    if (isRepeated) this.changes.pop();
    this.changes.push({ at, change });
  }
}
