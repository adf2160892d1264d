/** Filters and sorts the tasks, and puts each into one section of the list. This module has no side effects. */
import { severity } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { templateKey } from '../../../shared/app/session.ts';
import type { TemplateRow } from '../task-rows.ts';
import { needsAttention, rankOf } from './diagnosis.ts';
import type { HealthRow } from './health-rows.ts';

const sections = ['Needs attention', 'Firing', 'Running', 'Disabled', 'Templates'] as const;
export type Section = (typeof sections)[number];

/** These begin folded, and then wait in a bar below the list. */
export const lastSections: readonly Section[] = ['Disabled', 'Templates'];

/** A shorter list has no headings. */
const headingsFrom = 8;

const worstLevel = ({ firing }: HealthRow): number =>
  (firing ?? []).reduce((worst, { level }) => Math.max(worst, severity[level]), 0);

/** Lower is worse. It orders only the section *Needs attention*, so all other tasks get the same value. */
const urgency = ({ diagnoses: [worst] }: HealthRow): number => (needsAttention(worst) ? rankOf(worst) : 0);

/** The rows come sorted by name, which decides every tie. */
export const taskOrders: Readonly<Record<string, (a: HealthRow, b: HealthRow) => number>> = {
  Severity: (a, b) => urgency(a) - urgency(b) || worstLevel(b) - worstLevel(a),
  Name: () => 0,
  Errors: (a, b) => (b.errors ?? -1) - (a.errors ?? -1),
  Cost: (a, b) => (b.cost ?? -1) - (a.cost ?? -1),
  'Points/s': (a, b) => (b.pointsPerSecond ?? -1) - (a.pointsPerSecond ?? -1),
};

export const noTaskFilter = { text: '', problem: '', source: '', order: 'Severity' };
export type TaskFilter = typeof noTaskFilter;

export interface SectionHeading {
  readonly kind: 'heading';
  readonly key: string;
  readonly section: Section;
  readonly count: number;
  readonly isOpen: boolean;
}

export type ListRow =
  | SectionHeading
  | { readonly kind: 'task'; readonly key: string; readonly task: HealthRow }
  | { readonly kind: 'template'; readonly key: string; readonly template: TemplateRow };

function sectionFor({ diagnoses, firing, enabledOn }: HealthRow): Section {
  if (needsAttention(diagnoses[0])) return 'Needs attention';
  if (firing !== null && firing.length > 0) return 'Firing';
  return enabledOn.length > 0 ? 'Running' : 'Disabled';
}

/** `parked` are the folded sections for the bar below the list. A filter unfolds all, so that it hides no match. */
export function listRows(
  tasks: readonly HealthRow[],
  templates: readonly TemplateRow[],
  { text, problem, source, order }: TaskFilter,
  folded: readonly Section[],
): { readonly rows: readonly ListRow[]; readonly parked: readonly SectionHeading[] } {
  const wanted = text.trim().toLowerCase();
  const hasText = (name: string): boolean => name.toLowerCase().includes(wanted);
  const hasFacet = problem !== '' || source !== '';

  const fits = ({ id, facts, diagnoses, source: origin }: HealthRow): boolean =>
    (problem === '' || diagnoses.some(({ kind }) => kind === problem)) &&
    (source === '' || origin === source) &&
    [id, facts.name, ...facts.topics, ...facts.measurements].some(hasText);

  // The costliest task must come first, whatever its state.
  const isByCost = order === 'Cost';
  const bySection = grouped(tasks.filter(fits).sort(taskOrders[order]), isByCost ? () => 'Running' : sectionFor);

  const rowsIn = (section: Section): readonly ListRow[] =>
    section === 'Templates'
      ? templates
          .filter(({ id }) => !hasFacet && hasText(id))
          .map((template) => ({ kind: 'template', key: templateKey(template.id), template }))
      : (bySection.get(section) ?? []).map((task) => ({ kind: 'task', key: task.id, task }));

  if (tasks.length < headingsFrom || isByCost) return { rows: sections.flatMap(rowsIn), parked: [] };

  const rows: ListRow[] = [];
  const parked: SectionHeading[] = [];

  for (const section of sections) {
    const inside = rowsIn(section);
    if (inside.length === 0) continue;

    const isOpen = wanted !== '' || hasFacet || !folded.includes(section);
    const heading = { kind: 'heading', key: `section:${section}`, section, count: inside.length, isOpen } as const;

    // A heading that would leave the list empty stays in it.
    const canPark = lastSections.includes(section) && rows.length > 0;
    if (isOpen) rows.push(heading, ...inside);
    else if (canPark) parked.push(heading);
    else rows.push(heading);
  }

  return { rows, parked };
}
