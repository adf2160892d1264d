/** What `status` says about any lab or cluster: the verdict, the problems, and what was taken away. */
import { ageText } from '../../member/base/duration.ts';
import { mentionsRule } from '../../member/base/rule-name.ts';
import { onOneLine } from '../../member/base/terminal-text.ts';
import { losses } from '../contract/change-lines.ts';
import { areOriginals } from '../contract/originals.ts';
import type { HostState } from '../contract/state.ts';
import { inList, type Problem } from '../contract/verdict/problem.ts';
import { verdictOf, verdictText, type Verdict } from '../contract/verdict/verdict.ts';
import { readTakenAway, ruleNamer, type ReadMember, type TakenAway } from './member-reading.ts';

interface Account {
  readonly state: HostState;
  readonly verdict: Verdict;
  readonly takenAway: TakenAway;
  readonly named: (text: string) => string;
}

const mostLosses = 20;

export const timeText = (at: number | null = null): string | null => (at === null ? null : new Date(at).toISOString());

export async function readAccount(state: HostState, read: ReadMember): Promise<Account> {
  const [verdict, takenAway] = [verdictOf(state), await readTakenAway(state.members, read)];
  const texts = [
    ...verdict.problems.flatMap(({ text, subjects }) => [text, ...subjects]),
    ...takenAway.lines.map(({ text }) => text),
  ];
  return { state, verdict, takenAway, named: await ruleNamer(texts, state.members, read) };
}

export function accountFacts({ verdict, takenAway, named }: Account) {
  return {
    verdict: verdict.state,
    headline: verdictText(verdict),
    problems: verdict.problems.map((one) => ({ ...one, since: timeText(one.since) })),
    takenAway: takenAway.lines.map(({ at, text }) => ({ time: timeText(at), text: named(text) })),
    ...(takenAway.unread.length > 0 && { takenAwayUnknownOn: takenAway.unread }),
  };
}

export function accountText({ state, verdict, takenAway, named }: Account): string {
  // For originals, the last lines say what can't be seen.
  const isSaid = ({ code, detail }: Problem): boolean => code === 'no-report' && detail === '' && areOriginals(state);
  const paragraphs = [
    [named(verdictText(verdict))],
    ...verdict.problems.filter((one) => !isSaid(one)).map((one) => problemLines(one, named)),
    lossLines(takenAway).map(named),
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : `\n${lines.map(onOneLine).join('\n  ')}`)).join('\n');
}

/** The detail is left to `--json`, because it may quote a secret, and this text ends up in the logs of jobs. */
function problemLines(
  { code, weight, text, members, subjects, since, remedy }: Problem,
  named: Account['named'],
): readonly string[] {
  const facts = [inList(members), since === null ? '' : `for ${ageText(Date.now() - since)}`].filter(Boolean);
  // A sentence names only the first few tasks, and a rule of Chronograf without the ID that commands need.
  const isCut = code !== 'alerts-doubled' && (subjects.length > 3 || subjects.some(mentionsRule));
  const listed = subjects
    .map((id) => (named(id) === id ? id : `${named(id)} (${id})`))
    .sort((a, b) => a.localeCompare(b));
  return [`${weight}: ${named(text)}`, isCut ? listed.join(', ') : '', facts.join(', '), remedy].filter(Boolean);
}

function lossLines({ lines, unread }: TakenAway): readonly string[] {
  const all = [
    ...lines.slice(0, mostLosses).map(({ at, text }) => `${ageText(Math.max(0, Date.now() - at))} ago: ${text}`),
    ...(lines.length > mostLosses ? [`and ${lines.length - mostLosses} more, which --json lists`] : []),
    ...(unread.length > 0 ? [`The changes on ${inList(unread)} could not be read.`] : []),
  ];
  return all.length === 0 ? [] : [`${losses.title}:`, ...all];
}
