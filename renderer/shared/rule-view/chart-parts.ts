/** Turns a replay, and the members' record, into the parts of a chart. This module has no side effects. */
import type { HistoryChange, HistoryEntry } from '../../../member/api/history.ts';
import type { RaisedLevel, RuleView, ViewGroup, Spell, Threshold } from '../../../member/base/rules/rule-view.ts';
import { hourMinute } from '../../state/selectors/words.ts';
import type { ChartLane, ChartLine } from '../chart/time-chart.tsx';
import { levelWords, valueWords } from './view-words.ts';
import type { ChartThreshold } from '../chart/threshold-line.tsx';

/** The draft's thresholds, and those of the saved version that have moved. */
export function chartThresholds(view: RuleView): readonly ChartThreshold[] {
  const { thresholds, savedThresholds } = view;
  const isIn = (list: readonly Threshold[], { level, value }: Threshold): boolean =>
    list.some((other) => other.level === level && other.value === value);

  const earlier = savedThresholds.filter((threshold) => !isIn(thresholds, threshold));
  const isChanged = (threshold: Threshold): boolean => savedThresholds.length > 0 && !isIn(savedThresholds, threshold);
  return [
    ...thresholds.map((threshold) => (isChanged(threshold) ? { ...threshold, look: 'changed' as const } : threshold)),
    ...earlier.map((threshold) => ({ ...threshold, look: 'was' as const })),
    ...recoveryLine(view),
  ];
}

export function recoveryLine({ thresholds: [first], recovery }: RuleView): readonly ChartThreshold[] {
  return first === undefined || recovery === undefined
    ? []
    : [{ level: 'OK', value: recovery, isAbove: !first.isAbove }];
}

export function lineOf({ key, name, curve = [], bound }: ViewGroup, tone: ChartLine['tone']): ChartLine {
  return { key, name, curve, bound, tone };
}

/** The levels of both versions. */
export function versionLanes(
  { spells, savedSpells }: ViewGroup,
  [before, after] = ['Saved', 'Draft'],
): readonly ChartLane[] {
  const lastLevelWords = (levels: readonly Spell[]): string => {
    const last = levels.at(-1);
    return last === undefined ? 'not raised' : `${levelWords[last.level]} at ${hourMinute(last.fromMs)}`;
  };

  return [
    { label: before ?? '', spells: savedSpells, note: lastLevelWords(savedSpells) },
    { label: after ?? '', spells, note: lastLevelWords(spells) },
  ];
}

/** For a state, a bar shows when it was met. */
export function stateLane({ name, curve = [], value }: ViewGroup, level: RaisedLevel = 'CRITICAL'): ChartLane {
  const turns = curve.filter(([, isMet], index) => isMet !== (curve[index - 1]?.[1] ?? 0));
  const spells = turns.flatMap(([fromMs, isMet], index) =>
    isMet === 1 ? [{ level, fromMs, toMs: turns[index + 1]?.[0] ?? null }] : [],
  );
  return { label: name, spells, note: valueWords(value) };
}

export interface RecordedChange {
  readonly atMs: number;
  readonly level: RaisedLevel | 'OK';
  readonly tested?: HistoryChange['tested'];
  /** For a recovery. */
  readonly lastedMs?: number | undefined;
  readonly previous?: RaisedLevel | 'OK';
}

/** One alert's changes, oldest first. `entries` are newest first, and several topics and members may note the same change. */
export function recordedChanges(
  entries: readonly HistoryEntry[],
  id: string,
  isQueried: boolean,
): readonly RecordedChange[] {
  const ofAlert = entries.flatMap((entry) => (entry.kind === 'change' && entry.id === id ? [entry] : []));
  const noted = ofAlert.map((entry) => ({ change: recordedChange(entry, isQueried), notedMs: Date.parse(entry.time) }));
  const ordered = noted.toReversed().toSorted((a, b) => a.change.atMs - b.change.atMs);
  const distinct = ordered.filter(({ change }, index) => change.level !== ordered[index - 1]?.change.level);

  return distinct.map(({ change, notedMs }, index) => {
    // A clear has no data of its own, so its event has the time of the level that it ends.
    const isClear = change.level === 'OK' && change.atMs === distinct[index - 1]?.change.atMs;
    if (!isClear) return change;

    const nextMs = distinct[index + 1]?.change.atMs ?? Infinity;
    const clearedMs = Math.max(change.atMs, notedMs);
    return { ...change, atMs: Math.min(clearedMs, nextMs) };
  });
}

/** A query's event has the start of its period as its time, but pages when the query runs. */
export function recordedChange(entry: HistoryChange, isQueried: boolean): RecordedChange {
  const atMs = Date.parse(isQueried ? entry.time : entry['event-time']);
  return {
    atMs,
    level: entry.level,
    tested: entry.tested,
    lastedMs: entry['duration-ms'],
    previous: entry['previous-level'],
  };
}

/** Turns an alert's changes into periods at one level. `open` is the alert as it is now, which may be older than the changes. */
export function recordedSpells(
  changes: readonly RecordedChange[],
  open?: { readonly level: RaisedLevel; readonly sinceMs: number },
): readonly Spell[] {
  const spells = changes.flatMap(({ atMs, level }, index) =>
    level === 'OK' ? [] : [{ level, fromMs: atMs, toMs: changes[index + 1]?.atMs ?? null }],
  );

  const [first] = changes;
  if (first?.previous !== undefined && first.previous !== 'OK' && first.lastedMs !== undefined)
    spells.unshift({ level: first.previous, fromMs: first.atMs - first.lastedMs, toMs: first.atMs });

  const isKnown = open === undefined || spells.at(-1)?.toMs === null;
  return isKnown ? spells : [...spells, { level: open.level, fromMs: open.sinceMs, toMs: null }];
}
