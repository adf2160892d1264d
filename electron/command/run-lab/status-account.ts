/** What `status` says about any lab or cluster: the verdict, the problems, and what was taken away. */
import { ageText } from '../../../member/base/time/duration.ts';
import { mentionsRule } from '../../../member/base/rules/rule-name.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { losses } from '../../contract/change-lines.ts';
import { areOriginals } from '../../contract/originals.ts';
import { shellWord } from '../../contract/shell-word.ts';
import type { HostState } from '../../contract/state.ts';
import type { RootProblem } from '../../contract/verdict/folding.ts';
import { inList, tasksOf, type Problem } from '../../contract/verdict/problem.ts';
import { verdictOf, verdictText, type Verdict } from '../../contract/verdict/verdict.ts';
import { readTakenAway, fetchRuleNamer, type ReadMember, type TakenAway } from '../targets/member-reading.ts';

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
    problems: verdict.problems.map((problem) => problemFacts(problem, verdict)),
    takenAway: takenAway.lines.map(({ at, text }) => ({ time: isoTime(at), text: named(text) })),
    ...(takenAway.unread.length > 0 && { takenAwayUnknownOn: takenAway.unread }),
  };
}

function problemFacts(problem: Problem, { roots }: Verdict) {
  const { explainedBy: _candidates, facts: _forTitles, since, ...facts } = problem;
  const cause = roots.find(({ consequences }) => consequences.includes(problem));
  return { ...facts, since: isoTime(since), ...(cause && { causedBy: { code: cause.code, text: cause.text } }) };
}

/**
 * The account for a terminal: a paragraph for the verdict, for each cause, and for what was taken away. `cluster` is how
 * another command would name this cluster.
 */
export function accountText({ state, verdict, takenAway, named }: Account, cluster: string): string {
  // For originals, the last lines say what can't be seen.
  const isSaidElsewhere = ({ code, detail }: Problem): boolean =>
    code === 'no-report' && detail === '' && areOriginals(state);
  const roots = verdict.roots.filter((root) => !isSaidElsewhere(root));

  const paragraphs = [
    [named(verdictText(verdict))],
    ...roots.map((root) => problemLines(root, named).map((line) => withArguments(line, root, cluster))),
    lossLines(takenAway).map(named),
  ];

  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `\n${lines.map(onOneLine).join('\n  ')}`)
    .join('\n');
}

/** Fills in the placeholders of the commands that a member advises, so that they can be pasted. */
function withArguments(line: string, problem: Problem, cluster: string): string {
  const withCluster = line.replaceAll('--to CLUSTER', () => `--to ${shellWord(cluster)}`);

  const [task] = tasksOf(problem);
  if (task === undefined) return withCluster;

  return withCluster.replaceAll(/(?<=kapacitor (?:show|reload) )TASK\b/g, () => shellWord(task));
}

/** One problem's paragraph. Its detail is left to `--json`, because it may quote a secret, and jobs log this text. */
function problemLines(root: RootProblem, named: Account['named']): readonly string[] {
  const { weight, text, members, since, remedy, consequences } = root;
  const facts = [inList(members), since === null ? '' : `for ${ageText(Date.now() - since)}`].filter(Boolean);
  const lines = [`${weight}: ${named(text)}`, subjectsLine(root, named), facts.join(', '), remedy].filter(Boolean);

  if (consequences.length > 0) lines.push('Because of this:');
  for (const consequence of consequences) {
    lines.push(`- ${named(consequence.text)}`);

    const subjects = subjectsLine(consequence, named);
    if (subjects !== '') lines.push(`  ${subjects}`);
  }

  return lines;
}

/** Lists what a problem is about. Empty if its sentence says enough. */
function subjectsLine({ code, subjects }: Problem, named: Account['named']): string {
  // A sentence names only the first few tasks, and a rule of Chronograf without the ID that commands need.
  const isNeeded = code !== 'alerts-doubled' && (subjects.length > 3 || subjects.some(mentionsRule));
  if (!isNeeded) return '';

  const listed = subjects.map((id) => (named(id) === id ? id : `${named(id)} (${id})`));
  return listed.sort((a, b) => a.localeCompare(b)).join(', ');
}

function lossLines({ lines, unread }: TakenAway): readonly string[] {
  const entries = lines
    .slice(0, mostLosses)
    .map(({ at, text }) => `${ageText(Math.max(0, Date.now() - at))} ago: ${text}`);
  if (lines.length > mostLosses) entries.push(`and ${lines.length - mostLosses} more, which --json lists`);
  if (unread.length > 0) entries.push(`The changes on ${inList(unread)} could not be read.`);

  return entries.length === 0 ? [] : [`${losses.title}:`, ...entries];
}
