/** Turns the members' warnings into problems. One that several members have is one problem. */
import type { Witness } from './evidence.ts';
import { earliest, inList, problem, type Problem, type Weight } from './problem.ts';
import type { ReportedWarning } from './report.ts';

type Found = ReportedWarning & { readonly member: string };

/** The first adds nothing to the second, if both are about the same handler. */
const impliedBy: Readonly<Record<string, string>> = {
  'alerts-late': 'handler-behind',
  'handler-gave-up': 'alerts-refused',
};

const overlap = (a: ReportedWarning, b: ReportedWarning): boolean => a.subjects.some((one) => b.subjects.includes(one));
const isSame = (a: Found, b: Found): boolean =>
  a.code === b.code &&
  (a.summary === b.summary || (a.subjects.length === 1 && b.subjects.length === 1 && overlap(a, b)));

export function reportedProblems(answering: readonly Witness[]): readonly Problem[] {
  const all = answering.flatMap(({ name, report }) => report?.warnings.map((one) => ({ ...one, member: name })) ?? []);
  const groups: [Found, ...Found[]][] = [];
  for (const one of all) {
    if (all.some((other) => other.code === impliedBy[one.code] && overlap(one, other))) continue;
    const group = groups.find(([first]) => isSame(first, one));
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  return groups.map((group) => {
    const [first] = group;
    const { code, summary, detail, effect, remedy } = first;
    const members = [...new Set(group.map(({ member }) => member))];
    const hasIt = (name: string): boolean =>
      members.includes(name) ||
      all.some((other) => other.member === name && other.code === code && overlap(other, first));
    // A member that gets no data at all can't stand in.
    const isEverywhere = answering.every(({ name, report }) => hasIt(name) || report?.tasks?.fed === 0);
    const where = members.length === answering.length || first.impact === 'stops' ? '' : ` (on ${inList(members)})`;
    return problem(
      code,
      weightOf(first, isEverywhere),
      sentenceOf(summary, members.length === 1 ? first.member : `each of ${inList(members)}`, where),
      {
        members,
        subjects: [...new Set(group.flatMap(({ subjects }) => subjects))],
        since: earliest(group.map(({ since }) => since)),
        detail,
        effect,
        remedy,
      },
    );
  });
}

function weightOf({ impact }: ReportedWarning, isEverywhere: boolean): Weight {
  if (impact === 'member') return isEverywhere ? 'failing' : 'at-risk';
  if (impact === 'unknown') return isEverywhere ? 'unknown' : 'note';
  return ({ stops: 'failing', risks: 'at-risk', none: 'note' } as const)[impact];
}

/** A member calls itself "this member", which says nothing beside the others. Without those words, `where` is added. */
export function sentenceOf(summary: string, who: string, where = ''): string {
  const sentence = summary.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
  const named = sentence.replace(/\bthis member\b/i, () => who).replace(/^each of /, 'Each of ');
  return `${named}${named === sentence ? where : ''}.`;
}
