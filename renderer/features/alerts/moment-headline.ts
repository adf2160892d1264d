/** The headline for one change of an alert. A replayed value is named only if it fits the record. This module has no side effects. */
import type { RuleView, ViewGroup } from '../../../member/base/rules/rule-view.ts';
import { causeWords } from '../../shared/rule-view/cause-words.ts';
import { timingCause } from '../../shared/rule-view/causes.ts';
import type { RecordedChange } from '../../shared/rule-view/chart-parts.ts';
import { levelWords, spanWords, valueWords, type Headline } from '../../shared/rule-view/view-words.ts';
import { clock, listed } from '../../state/selectors/words.ts';

/** How far a replayed change may lie from the recorded one. */
const nearMs = 120_000;

export const testedValue = ({ tested }: RecordedChange): number | boolean | undefined => tested?.[0]?.value;

export function momentHeadline(
  shown: RecordedChange,
  changes: readonly RecordedChange[],
  view: RuleView | undefined,
  group: ViewGroup | undefined,
): Headline {
  const { atMs, level, tested = [] } = shown;
  const did = level === 'OK' ? 'recovered' : `became ${levelWords[level]}`;
  const start = `It ${level !== 'OK' && (shown.previous ?? 'OK') === 'OK' ? 'fired' : did} at ${clock(atMs)}`;

  // The charted field is the one whose term was met.
  const [first, ...others] = tested.toSorted((a, b) => Number(b.name === view?.field) - Number(a.name === view?.field));
  const replayed = group && replayedValue(shown, group);
  const about =
    replayed === undefined || view?.kind !== 'value' ? '.' : ` with about ${valueWords(replayed)}, replayed.`;
  const title =
    first === undefined
      ? start + about
      : `${start} with ${first.name === 'value' ? 'the value' : first.name} ${valueWords(first.value)}.`;

  const more = others.map(({ name, value }) => `${name} was ${valueWords(value)}`);
  const end = level === 'OK' ? undefined : changes.find((one) => one.level === 'OK' && one.atMs > atMs);
  const endValue = end?.tested?.find(({ name }) => name === (first?.name ?? name))?.value;
  const withValue = endValue === undefined ? '' : `, with ${valueWords(endValue)}`;

  const sentences = [
    more.length === 0 ? '' : `${listed(more)}.`,
    end === undefined ? '' : `It recovered ${spanWords(end.atMs - atMs)} later${withValue}.`,
    view && group ? missedWords(shown, view, group) : '',
  ];
  return { title, text: sentences.filter(Boolean).join(' ') };
}

/** Whether the replay covers the time of a recorded change, and doesn't have it. */
export function lacksChange(shown: RecordedChange, view: RuleView, group: ViewGroup | undefined): boolean {
  const isCovered = view.running.hasLevels && shown.atMs >= view.fromMs && shown.atMs <= view.toMs;
  return isCovered && (group === undefined || replayedMs(shown, group) === undefined);
}

/** When the replay has this level, at or near the recorded time. Undefined if it doesn't. */
function replayedMs({ atMs, level }: RecordedChange, { spells }: ViewGroup): number | undefined {
  if (level === 'OK')
    return spells.find(({ toMs }) => toMs !== null && Math.abs(toMs - atMs) <= nearMs)?.toMs ?? undefined;

  const own = spells.filter((spell) => spell.level === level && spell.fromMs <= atMs + nearMs);
  const spell = own.find(({ fromMs, toMs }) => (toMs ?? Infinity) >= atMs || fromMs >= atMs - nearMs);
  if (spell === undefined) return undefined;
  return (spell.toMs ?? Infinity) > atMs ? Math.max(atMs, spell.fromMs) : spell.fromMs;
}

function replayedValue(shown: RecordedChange, group: ViewGroup): number | undefined {
  const atMs = replayedMs(shown, group);
  if (atMs === undefined) return undefined;
  return group.curve?.findLast(([ms]) => ms <= atMs + 1_000 && ms >= atMs - nearMs)?.[1];
}

function missedWords(shown: RecordedChange, view: RuleView, group: ViewGroup): string {
  if (shown.level === 'OK' || !lacksChange(shown, view, group)) return '';

  const trace = view.running.traces.find(({ key }) => key === group.key);
  const cause = trace && timingCause(trace, view);
  if (cause !== undefined) return `The replay doesn’t have this level, because ${causeWords(cause)}.`;
  return 'The replay doesn’t have this level. The members may have had other points, or another script.';
}
