/** What `status` says about any lab or cluster: the verdict, the problems, and what was taken away. */
import { ageText } from '../../member/base/duration.ts';
import { mentionsRule } from '../../member/base/rule-name.ts';
import { onOneLine } from '../../member/base/terminal-text.ts';
import { losses } from '../contract/change-lines.ts';
import { areOriginals } from '../contract/originals.ts';
import type { HostState } from '../contract/state.ts';
import { inList, type Problem } from '../contract/verdict/problem.ts';
import { verdictOf, verdictText, type Verdict } from '../contract/verdict/verdict.ts';
import { readTakenAway, fetchRuleNamer, type ReadMember, type TakenAway } from './member-reading.ts';

interface Account {
  readonly state: HostState;
  readonly verdict: Verdict;
  readonly takenAway: TakenAway;
  /** Replaces the IDs of Chronograf's rules in a text with their names. */
  readonly named: (text: string) => string;
}

const mostLosses = 20;

/** A time as `--json` prints it. Null if there is none. */
export const isoTime = (at: number | null = null): string | null => (at === null ? null : new Date(at).toISOString());

/** Judges the state, and asks the members what was taken away and what their rules are called. */
export async function readAccount(state: HostState, read: ReadMember): Promise<Account> {
  const verdict = verdictOf(state);
  const takenAway = await readTakenAway(state.members, read);

  const texts = [
    ...verdict.problems.flatMap(({ text, subjects }) => [text, ...subjects]),
    ...takenAway.lines.map(({ text }) => text),
  ];
  const named = await fetchRuleNamer(texts, state.members, read);

  return { state, verdict, takenAway, named };
}

/** The account as fields of the `status` line of `--json`. */
export function accountFacts({ verdict, takenAway, named }: Account) {
  return {
    verdict: verdict.state,
    headline: verdictText(verdict),
    problems: verdict.problems.map((problem) => ({ ...problem, since: isoTime(problem.since) })),
    takenAway: takenAway.lines.map(({ at, text }) => ({ time: isoTime(at), text: named(text) })),
    ...(takenAway.unread.length > 0 && { takenAwayUnknownOn: takenAway.unread }),
  };
}

/** The account for a terminal: a paragraph for the verdict, for each problem, and for what was taken away. */
export function accountText({ state, verdict, takenAway, named }: Account): string {
  // For originals, the last lines say what can't be seen.
  const isSaidElsewhere = ({ code, detail }: Problem): boolean =>
    code === 'no-report' && detail === '' && areOriginals(state);
  const paragraphs = [
    [named(verdictText(verdict))],
    ...verdict.problems.filter((problem) => !isSaidElsewhere(problem)).map((problem) => problemLines(problem, named)),
    lossLines(takenAway).map(named),
  ];

  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `\n${lines.map(onOneLine).join('\n  ')}`)
    .join('\n');
}

/** One problem's paragraph. Its detail is left to `--json`, because it may quote a secret, and jobs log this text. */
function problemLines(
  { code, weight, text, members, subjects, since, remedy }: Problem,
  named: Account['named'],
): readonly string[] {
  const facts = [inList(members), since === null ? '' : `for ${ageText(Date.now() - since)}`].filter(Boolean);

  // A sentence names only the first few tasks, and a rule of Chronograf without the ID that commands need.
  const needsSubjects = code !== 'alerts-doubled' && (subjects.length > 3 || subjects.some(mentionsRule));
  const listed = subjects
    .map((id) => (named(id) === id ? id : `${named(id)} (${id})`))
    .sort((a, b) => a.localeCompare(b));

  return [`${weight}: ${named(text)}`, needsSubjects ? listed.join(', ') : '', facts.join(', '), remedy].filter(
    Boolean,
  );
}

function lossLines({ lines, unread }: TakenAway): readonly string[] {
  const entries = lines
    .slice(0, mostLosses)
    .map(({ at, text }) => `${ageText(Math.max(0, Date.now() - at))} ago: ${text}`);
  if (lines.length > mostLosses) entries.push(`and ${lines.length - mostLosses} more, which --json lists`);
  if (unread.length > 0) entries.push(`The changes on ${inList(unread)} could not be read.`);

  return entries.length === 0 ? [] : [`${losses.title}:`, ...entries];
}
