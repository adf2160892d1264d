/** What a rule sees: its values and levels, replayed on stored points. Times are milliseconds since 1970. */
import { grouped } from '../values/grouped.ts';

/** What opening a rule may read without the user's consent. */
export const ruleBudget = { points: 200_000, queries: 60 } as const;

/** One version of a rule. `vars` are in the JSON format of the members' API. */
export interface RuleVersion {
  readonly task: string;
  readonly script: string;
  readonly dbrps: readonly { readonly db: string; readonly rp: string }[];
  readonly vars: Readonly<Record<string, unknown>>;
}

/** What to show, whatever the data is. */
export interface ViewQuestion<Version = RuleVersion> {
  readonly draft: Version;
  /** The version to compare it with. */
  readonly saved: Version | null;
  /** An index into `RuleView.captions`. */
  readonly chart?: number | undefined;
  /** The alerts whose groups get a curve, whatever their rank. Each is known by its ID or by its tags. */
  readonly wanted?: AlertName[] | undefined;
  /** When the first of `wanted` had fired. Without `chart`, the value that decided this is charted. */
  readonly firedMs?: number | undefined;
  /** The node whose latest points are wanted. */
  readonly step?: string | undefined;
}

export type RaisedLevel = 'INFO' | 'WARNING' | 'CRITICAL';
export type Curve = readonly (readonly [atMs: number, value: number])[];

export interface Threshold {
  readonly level: RaisedLevel;
  readonly value: number;
  /** Whether it is high values that fire. */
  readonly isAbove: boolean;
  /** How long it must be crossed before its level is raised. */
  readonly holdMs?: number;
}

export interface Spell {
  readonly level: RaisedLevel;
  readonly fromMs: number;
  /** Null while it lasts. */
  readonly toMs: number | null;
}

interface Beside extends Threshold {
  readonly distance: number;
}

/** Where a group's latest value stands. */
export type Standing =
  /** `heldBy` is the term that keeps it from firing. */
  | (Beside & { readonly kind: 'beyond'; readonly heldBy: string | null })
  /** It waits out a hold, which is in milliseconds, or else in points. */
  | (Beside & { readonly kind: 'holding'; readonly lasted: number; readonly needed: number; readonly isTime: boolean })
  /** It was beyond this threshold earlier, but not for long enough. */
  | (Beside & { readonly kind: 'brief'; readonly atMs: number; readonly lastedMs: number })
  | (Beside & { readonly kind: 'near' })
  | { readonly kind: 'state'; readonly isMet: boolean; readonly sinceMs: number }
  | { readonly kind: 'unknown' };

export interface ViewGroup {
  /** The ID of its alert. */
  readonly id: string;
  readonly key: string;
  /** The values of the tags that tell it from the others. */
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  /** The value that decides its level. */
  readonly value: number | string | null;
  /** What that value is called. Null if it is the charted one. */
  readonly field: string | null;
  readonly atMs: number;
  /** True if its values have stopped coming. */
  readonly isOld: boolean;
  /** Its highest value, or its lowest if low values fire. */
  readonly extreme: number | null;
  readonly standing: Standing;
  /** Its replayed levels, in all alert nodes. */
  readonly spells: readonly Spell[];
  readonly savedSpells: readonly Spell[];
  /** The highest level that its events end on. Null for OK. */
  readonly raised: Omit<Spell, 'toMs'> | null;
  /** The reset that holds this level, although its value has returned. */
  readonly reset: string | null;
  /** How many series it mixes. */
  readonly series: number;
  readonly change: ViewChange | null;
  /** Set if its value is a deadman's count of points. */
  readonly deadman?: {
    /** The time of the last point that has counted, once no more come. */
    readonly silentSinceMs: number | null;
    /** True if a filter may reject some of the group's points, so that it may still be sending. */
    readonly isFiltered: boolean;
  };
  /** Only the first groups and the wanted ones have one. For a state, 1 means that it is met. */
  readonly curve?: Curve;
  /** The threshold, if it is read from the data. */
  readonly bound?: Curve;
}

export interface ChangedSpell {
  readonly kind: 'lost' | 'gained' | 'moved';
  readonly spell: Spell;
}

/** How the draft's levels for one group differ from the saved version's. The most important difference leads. */
export interface ViewChange extends ChangedSpell {
  readonly key: string;
  readonly name: string;
  /** The next few differences, and how many there are beside the first. */
  readonly others: readonly ChangedSpell[];
  readonly otherCount: number;
}

/** One alert ID that a node gives a group, and how its replayed events end. */
export interface TracedAlert {
  readonly node: string;
  /** Empty if the node has only handlers of its own. */
  readonly topic: string;
  readonly id: string;
  /** Null for OK. */
  readonly level: RaisedLevel | null;
  /** When it got that level. Null if it has had no event. */
  readonly changedMs: number | null;
  /** True if it is raised, although its condition is no longer met. */
  readonly isKept: boolean;
}

/** What the members' record of one group is compared with. */
export interface Trace extends Pick<ViewGroup, 'key' | 'name' | 'tags' | 'series'> {
  readonly alerts: readonly TracedAlert[];
  /** Whether it was above OK at any time in the range. */
  readonly hasFired: boolean;
  /** The time of its newest point. */
  readonly lastMs: number;
  /** How far one of its series lags behind the others. 0 if none does. */
  readonly lateMs: number;
  /** For a query, how much later it runs than the time of its rows. */
  readonly queryLagMs: number;
}

/** The replay of the version that the members run: the saved one, or else the draft. */
export interface RunningReplay {
  /** All its groups, however many. */
  readonly traces: readonly Trace[];
  /** False if its levels mean nothing, for example because a threshold is only a default. */
  readonly hasLevels: boolean;
  /** How long a task must have run before its windows and holds are full. */
  readonly leadInMs: number;
  /** What makes its values depend on when the task started: a missing `align`, or a function such as `sigma`. */
  readonly startBound: string | null;
  readonly isQueried: boolean;
  /** Whether a reset or a filter can keep an alert open after its cause has gone. */
  readonly canKeep: boolean;
  readonly canBeInhibited: boolean;
  readonly lacksRecoveries: boolean;
}

export interface ViewEvent {
  readonly atMs: number;
  readonly level: RaisedLevel | 'OK';
  readonly id: string;
  readonly name: string;
  readonly message: string;
  readonly goesTo: string;
}

export interface ViewPoint {
  readonly atMs: number;
  readonly values: Readonly<Record<string, string>>;
}

export interface ViewStep {
  /** Such as `join4`. */
  readonly node: string;
  /** As in the script, such as `stateDuration`. */
  readonly title: string;
  readonly measurement: string;
  readonly line: number;
  readonly groups: number;
  readonly received: number;
  readonly passed: number;
  readonly errors: number;
  readonly lastError: string | null;
  /** What it would send or write. */
  readonly effects: readonly string[];
  readonly cutEffects: number;
  /** Only for the step that was asked for. Newest first. */
  readonly points?: readonly ViewPoint[];
}

/** Some of what reaches a step. `odd` has the words in `lines` that explain why it passes nothing on. */
export interface StepInput {
  readonly title: string;
  readonly lines: readonly string[];
  readonly odd: readonly string[];
  readonly total: number;
}

/** Where the points stop. Without a proven reason, that is empty. */
export interface ViewStop {
  readonly node: string;
  readonly reason: string;
  readonly remedy: string;
  readonly inputs: readonly StepInput[];
  /** True if the script names the wrong database. */
  readonly isMisplaced?: boolean;
  /** For a window, when it closes. */
  readonly untilMs?: number;
}

export interface RuleView {
  readonly fromMs: number;
  readonly toMs: number;
  readonly hasPoints: boolean;
  readonly measurements: readonly string[];
  /** One for each value that an alert node tests. */
  readonly captions: readonly string[];
  readonly chart: number;
  /** The charted field. Null if the value is computed in the condition. */
  readonly field: string | null;
  readonly kind: 'value' | 'state' | 'none';
  readonly thresholds: readonly Threshold[];
  /** The value at which an alert ends, if that is none of the thresholds. */
  readonly recovery?: number | undefined;
  readonly savedThresholds: readonly Threshold[];
  /** The changed ones first, and then those nearest to firing. A huge fleet is cut short. */
  readonly groups: readonly ViewGroup[];
  readonly groupCount: number;
  readonly running: RunningReplay;
  /** The tags that name the groups. */
  readonly groupTags: readonly string[];
  /** The topics to which it publishes. */
  readonly topics: readonly string[];
  /** Newest first. */
  readonly events: readonly ViewEvent[];
  readonly eventCount: number;
  /** Null without a saved version, or if the replay can't tell. Lost alerts come first. */
  readonly changes: readonly ViewChange[] | null;
  /** Whether either version fires at all. */
  readonly fires: boolean;
  readonly steps: readonly ViewStep[];
  readonly stop: ViewStop | null;
  /** A node that fails for every point, or why the run has ended. */
  readonly error: string | null;
  /** Sentences about what the replay can't know. */
  readonly remarks: readonly string[];
  /** True if it begins too late for the rule's windows and holds. */
  readonly lacksLeadIn: boolean;
  /** Whether a group can be replayed without the others. */
  readonly canIsolate: boolean;
}

export interface ViewRead {
  readonly statements: readonly string[];
  readonly points: number;
  readonly queries: number;
  /** True if the range was shortened to fit the budget. */
  readonly isShortened: boolean;
  /** Offered if the lead-in exceeds the budget. */
  readonly more?: { readonly points: number; readonly consent: string };
}

export type ViewAnswer =
  | { readonly kind: 'seen'; readonly sight: RuleView; readonly read: ViewRead }
  /** Nothing was sent, because these statements need the user's consent. */
  | {
      readonly kind: 'asking';
      readonly why: 'batch' | 'other-data' | 'size';
      readonly statements: readonly string[];
      readonly consent: string;
    }
  | {
      readonly kind: 'failed';
      readonly cause: 'script' | 'data' | 'unreplayable' | 'login' | 'unreachable' | 'unread' | 'refused';
      readonly message: string;
    };

export interface AlertName {
  readonly id: string;
  readonly tags?: Readonly<Record<string, string>> | undefined;
}

/** Whether an alert belongs to a group. An alert for a single point also has the tags that its group lacks. */
function isAlertOf(trace: Pick<Trace, 'alerts' | 'tags'>, { id, tags = {} }: AlertName): boolean {
  if (Object.keys(tags).length === 0) return trace.alerts.some((alert) => alert.id === id);
  return Object.entries(trace.tags).every(([name, value]) => (tags[name] ?? '') === value);
}

/** Returns a search for the groups that an alert may belong to. Those that produce its ID win over those that only fit its tags. */
export function traceFinder(traces: readonly Trace[]): (alert: AlertName) => readonly Trace[] {
  const named = traces.flatMap((trace) => trace.alerts.map(({ id }) => ({ id, trace })));
  const producers = grouped(named, ({ id }) => id);
  const detail = ({ tags }: Trace): number => Object.keys(tags).length;

  return (alert) => {
    const hasTags = Object.keys(alert.tags ?? {}).length > 0;
    const own = producers.get(alert.id)?.map(({ trace }) => trace) ?? (hasTags ? traces : []);
    return [...new Set(own.filter((trace) => isAlertOf(trace, alert)))].sort((a, b) => detail(b) - detail(a));
  };
}

/** The group of one alert, if the replay has it. */
export function groupOf({ groups, running }: RuleView, alert: AlertName): ViewGroup | undefined {
  const [trace] = traceFinder(running.traces)(alert);
  return groups.find(({ key }) => key === trace?.key);
}
