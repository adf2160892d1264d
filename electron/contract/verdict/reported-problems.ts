/** Turns the members' warnings into problems. One that several members have is one problem. */
import type { LabMember } from '../state.ts';
import { isEnabled } from '../survey.ts';
import { latestAnswerAt, witnessWarnings, type Witness } from './evidence.ts';
import { deploymentMs, earliest, inList, problem, type Problem, type Weight } from './problem.ts';
import { olderFacts } from './report-sentences.ts';
import type { ReportedWarning } from './report.ts';

type MemberWarning = ReportedWarning & { readonly member: string };
/** The warnings that make one problem. */
type WarningGroup = [MemberWarning, ...MemberWarning[]];

/** The first adds nothing to the second, if both are about the same handler. */
const impliedBy: Readonly<Record<string, string>> = {
  'alerts-late': 'handler-behind',
  'handler-gave-up': 'alerts-refused',
};

function shareSubject(a: ReportedWarning, b: ReportedWarning): boolean {
  return a.subjects.some((subject) => b.subjects.includes(subject));
}

function isSameProblem(a: ReportedWarning, b: ReportedWarning): boolean {
  if (a.code !== b.code || a.impact !== b.impact) return false;
  if (a.summary === b.summary) return true;

  const haveOneSubjectEach = a.subjects.length === 1 && b.subjects.length === 1;
  return (a.impact === 'none' || haveOneSubjectEach) && shareSubject(a, b);
}

const differenceCodes: ReadonlySet<string> = new Set([
  'task-on-too-few',
  'tasks-differ',
  'services-differ',
  'sideloads-differ',
]);

/** Whether it is a difference between the members in tasks that page nobody. */
export function isAboutUnwired(
  { code, subjects }: Pick<Problem, 'code' | 'subjects'>,
  members: readonly Partial<Pick<LabMember, 'report'>>[],
): boolean {
  if (subjects.length === 0 || (code !== 'task-on-too-few' && code !== 'tasks-differ')) return false;

  const countUnwiredCopies = (id: string): number =>
    members.filter(({ report }) => report?.tasks?.unwired?.includes(id)).length;
  // Of two versions, only one may have lost its handler.
  const needed = code === 'tasks-differ' ? members.filter(({ report }) => report).length : 1;
  return subjects.every((id) => countUnwiredCopies(id) >= needed);
}

/** The problems that the answering members report themselves. */
export function reportedProblems(answering: readonly Witness[]): readonly Problem[] {
  const reported = answering.flatMap((witness) =>
    witnessWarnings(witness).map((warning) => ({
      ...warning,
      summary: withMemberNames(warning, witness),
      member: witness.name,
    })),
  );
  const warnings = reported.filter((warning) => !isMendedClock(warning, answering));
  return groupWarnings(warnings).map((group) => mergeWarnings(group, warnings, answering));
}

/** Whether the warning is about two clocks that the lab has set alike since the members last compared them. */
function isMendedClock({ code, summary, member }: MemberWarning, answering: readonly Witness[]): boolean {
  if (code !== 'clocks-differ' || answering.every(({ labClockMs }) => labClockMs === undefined)) return false;

  const named = [member, ...summary.split(/[ ,.:;]/)];
  const clocks = answering.filter(({ name }) => named.includes(name)).map(({ labClockMs = 0 }) => labClockMs);
  return clocks.length > 1 && new Set(clocks).size === 1;
}

/** In these, an address is itself what is wrong, or may belong to a stranger. */
const addressCodes: ReadonlySet<string> = new Set([
  'address-misleads',
  'same-member-id',
  'second-cluster',
  'too-old-to-join',
  'subscription-failing',
  'subscription-other',
]);
const addressInText = /(the member at |\bat )?((?:\[[\da-f:]+\]|(?<![\w.-])[\w.-]+):\d+)\b/g;

/** A warning's summary, with the members' names in place of their addresses. Members know each other only by those. */
function withMemberNames({ code, summary }: ReportedWarning, { namesByAddress = {} }: Witness): string {
  if (addressCodes.has(code)) return summary;

  return summary.replaceAll(addressInText, (whole, lead: string | undefined, address: string) => {
    const name = namesByAddress[address];
    if (name === undefined) return whole;
    return lead === 'at ' ? `of ${name}` : name;
  });
}

function groupWarnings(warnings: readonly MemberWarning[]): readonly WarningGroup[] {
  const groups: WarningGroup[] = [];

  for (const warning of warnings) {
    const isImplied = warnings.some((other) => other.code === impliedBy[warning.code] && shareSubject(warning, other));
    if (isImplied) continue;

    const group = groups.find(([first]) => isSameProblem(first, warning));
    if (group === undefined) groups.push([warning]);
    else group.push(warning);
  }

  return groups;
}

/** Makes one problem of a group. It takes its words from the warning with the most subjects. */
function mergeWarnings(
  group: WarningGroup,
  warnings: readonly MemberWarning[],
  answering: readonly Witness[],
): Problem {
  const widest = group.reduce((most, next) => (next.subjects.length > most.subjects.length ? next : most));
  const { code, summary, impact, detail, effect, remedy, explainedBy } = widest;
  const facts = widest.facts ?? olderFacts(widest);
  const members = [...new Set(group.map(({ member }) => member))];
  const subjects = [...new Set(group.flatMap((warning) => warning.subjects))];
  const since = earliest(group.map((warning) => warning.since));

  const otherMembers = answering.filter(({ name }) => !members.includes(name));
  const isEverywhere = !otherMembers.some((witness) => canStandIn(witness, widest, warnings));
  const mayBeDeploying =
    differenceCodes.has(code) && since !== null && latestAnswerAt(answering) - since < deploymentMs;
  const isHarmless = mayBeDeploying || isAboutUnwired(widest, answering);
  const weight = isHarmless ? 'note' : chooseWeight(widest, isEverywhere);

  const who = members.length === 1 ? widest.member : `each of ${inList(members)}`;
  const where = members.length === answering.length || impact === 'stops' ? '' : ` (on ${inList(members)})`;
  const text = sentenceOf(summary, who, where);

  return problem(code, weight, text, {
    members,
    subjects,
    since,
    detail,
    effect,
    remedy,
    ...(facts && { facts }),
    ...(explainedBy && { explainedBy }),
  });
}

/** Whether a member can make up for what another one warns of. */
function canStandIn(
  { name, report, survey }: Witness,
  warning: ReportedWarning,
  warnings: readonly MemberWarning[],
): boolean {
  const { code, subjects } = warning;
  const hasItToo = warnings.some(
    (other) => other.member === name && other.code === code && shareSubject(other, warning),
  );
  const getsNoData = report?.tasks?.fed === 0;
  if (hasItToo || getsNoData) return false;

  if (code.startsWith('task-') && survey?.isOriginal === true) {
    return survey.tasks.some((task) => isEnabled(task) && subjects.includes(task.id));
  }
  return true;
}

function chooseWeight({ impact }: ReportedWarning, isEverywhere: boolean): Weight {
  if (impact === 'member') return isEverywhere ? 'failing' : 'at-risk';
  if (impact === 'unknown') return isEverywhere ? 'unknown' : 'note';
  if (impact === 'stops') return 'failing';
  if (impact === 'risks') return 'at-risk';
  return 'note';
}

/**
 * Turns a warning's summary into a sentence. `who` replaces "this member", which says nothing beside the others.
 * Without those words, `where` is added.
 */
export function sentenceOf(summary: string, who: string, where = ''): string {
  const sentence = summary.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
  const named = sentence.replace(/\bthis member\b/i, () => who).replace(/^each of /, 'Each of ');
  return named === sentence ? `${sentence}${where}.` : `${named}.`;
}
