/** The words for what a draft changes. They cover only the groups whose replay agrees with the members. This module has no side effects. */
import type { ChangedSpell, RuleView, ViewChange } from '../../../member/base/rules/rule-view.ts';
import { clock, counted, figure, hourMinute, listed } from '../../state/selectors/words.ts';
import { differenceWords, namesOf } from './cause-words.ts';
import type { Claim } from './claims.ts';
import { levelWords, periodWords, type Headline } from './view-words.ts';

export function changeWords({ kind, spell: { level, fromMs, toMs } }: ChangedSpell): string {
  const word = levelWords[level];
  const time = toMs !== null && toMs - fromMs < 60_000 ? clock : hourMinute;
  const until = toMs === null ? '' : ` to ${time(toMs)}`;
  if (kind === 'moved') return `would be ${word} from ${time(fromMs)}${until}`;

  const would = kind === 'lost' ? 'would not' : 'would';
  return toMs === null ? `${would} be ${word} now` : `${would} have been ${word} at ${hourMinute(fromMs)}`;
}

/** A group's other differences, as in `would have been warning at 14:02`. */
export function otherSpellWords({ others, otherCount }: ViewChange): string {
  const unnamed = otherCount - others.length;
  const rest = unnamed > 0 ? [`would differ ${counted(unnamed, 'more time')}`] : [];
  return listed([...new Set(others.map(changeWords)), ...rest]);
}

/** `isRedirected` is true if the receivers change too, which a replay can't compare. */
export function effectHeadline(
  view: RuleView,
  claims: readonly Claim[],
  isLive: boolean,
  isRedirected: boolean,
): Headline {
  const { title, text } = levelsEffect(view, claims, isLive);
  const receivers = isRedirected ? 'Its receivers change too, which a replay doesn’t compare.' : '';
  return { title, text: `${text} ${receivers}`.trim() };
}

function levelsEffect(view: RuleView, claims: readonly Claim[], isLive: boolean): Headline {
  const { changes, fires, lacksLeadIn } = view;
  const period = periodWords(view, isLive);
  if (changes === null) {
    const why = lacksLeadIn ? 'It begins too late for the rule’s windows and holds.' : '';
    return { title: 'The replay can’t tell what this change would do.', text: why };
  }

  const doubtful = claims.filter(({ cause }) => cause !== undefined);
  const doubtfulKeys = new Set(doubtful.map(({ key }) => key));
  const [first, ...others] = changes.filter(({ key }) => !doubtfulKeys.has(key));
  const why = differenceWords(doubtful);

  if (first === undefined && doubtful.length > 0) {
    const rest = doubtful.length < claims.length ? ` No other group’s level would have been different ${period}.` : '';
    return { title: `The replay can’t tell what this change would do for ${namesOf(doubtful)}.`, text: why + rest };
  }
  if (first === undefined) {
    return fires
      ? { title: `With this change, the levels would have been the same ${period}.`, text: '' }
      : { title: `Neither version would have fired ${period}.`, text: 'That proves nothing about an incident.' };
  }

  const sentences = [
    first.otherCount > 0 ? `It also ${otherSpellWords(first)}.` : '',
    others.length > 0 ? otherGroupsWords(others) : '',
    doubtful.length > 0 ? `The replay can’t tell for ${namesOf(doubtful)}. ${why}` : '',
  ];
  return {
    title: `With this change, ${first.name} ${changeWords(first)}.`,
    text: sentences.filter(Boolean).join(' ') || `No other level would have been different ${period}.`,
  };
}

function otherGroupsWords(others: readonly ViewChange[]): string {
  const [only] = others;
  if (only !== undefined && others.length === 1) {
    const more = only.otherCount > 0 ? `, and ${otherSpellWords(only)}` : '';
    return `And ${only.name} ${changeWords(only)}${more}.`;
  }

  const count = (kind: ViewChange['kind']): number => others.filter((change) => change.kind === kind).length;
  const parts = [
    [count('lost'), 'would lose an alert'],
    [count('gained'), 'would gain an alert'],
    [count('moved'), 'would fire at other times'],
  ] as const;
  const list = parts.flatMap(([many, words]) => (many === 0 ? [] : `${figure(many)} ${words}`));
  return `Of the other groups, ${listed(list)}.`;
}
