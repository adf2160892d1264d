/** The headline for one change of an alert. A replayed value is named only if it fits the record. This module has no side effects. */
import type { Sight, SightGroup } from '../../../member/base/sight.ts';
import { causeWords } from '../../shared/sight/cause-words.ts';
import { timingCause } from '../../shared/sight/causes.ts';
import type { RecordedChange } from '../../shared/sight/chart-parts.ts';
import { levelWords, spanWords, valueWords, type Headline } from '../../shared/sight/sight-words.ts';
import { clock, listed } from '../../state/selectors/words.ts';

/** How far a replayed change may lie from the recorded one. */
const nearMs = 120_000;

export const testedValue = ({ tested }: RecordedChange): number | boolean | undefined => tested?.[0]?.value;

export function momentHeadline(
  shown: RecordedChange,
  changes: readonly RecordedChange[],
  sight: Sight | undefined,
  group: SightGroup | undefined,
): Headline {
  const { atMs, level, tested = [] } = shown;
  const did = level === 'OK' ? 'recovered' : `became ${levelWords[level]}`;
  const start = `It ${level !== 'OK' && (shown.previous ?? 'OK') === 'OK' ? 'fired' : did} at ${clock(atMs)}`;

  // The charted field is the one whose term was met.
  const [first, ...others] = tested.toSorted(
    (a, b) => Number(b.name === sight?.field) - Number(a.name === sight?.field),
  );
  const replayed = group && replayedValue(shown, group);
  const about =
    replayed === undefined || sight?.kind !== 'value' ? '.' : ` with about ${valueWords(replayed)}, replayed.`;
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
    sight && group ? missedWords(shown, sight, group) : '',
  ];
  return { title, text: sentences.filter(Boolean).join(' ') };
}

/** When the replay has this level, at or near the recorded time. Undefined if it doesn't. */
function replayedMs({ atMs, level }: RecordedChange, { spells }: SightGroup): number | undefined {
  if (level === 'OK')
    return spells.find(({ toMs }) => toMs !== null && Math.abs(toMs - atMs) <= nearMs)?.toMs ?? undefined;

  const own = spells.filter((spell) => spell.level === level && spell.fromMs <= atMs + nearMs);
  const spell = own.find(({ fromMs, toMs }) => (toMs ?? Infinity) >= atMs || fromMs >= atMs - nearMs);
  if (spell === undefined) return undefined;
  return (spell.toMs ?? Infinity) > atMs ? Math.max(atMs, spell.fromMs) : spell.fromMs;
}

function replayedValue(shown: RecordedChange, group: SightGroup): number | undefined {
  const atMs = replayedMs(shown, group);
  if (atMs === undefined) return undefined;
  return group.curve?.findLast(([ms]) => ms <= atMs + 1_000 && ms >= atMs - nearMs)?.[1];
}

function missedWords(shown: RecordedChange, sight: Sight, group: SightGroup): string {
  const isTestable =
    shown.level !== 'OK' && sight.running.hasLevels && shown.atMs >= sight.fromMs && shown.atMs <= sight.toMs;
  if (!isTestable || replayedMs(shown, group) !== undefined) return '';

  const trace = sight.running.traces.find(({ key }) => key === group.key);
  const cause = trace && timingCause(trace, sight);
  if (cause !== undefined) return `The replay doesn’t have this level, because ${causeWords(cause)}.`;
  return 'The replay doesn’t have this level. The members may have had other points, or another script.';
}
