/**
 * Diagnoses a task for the screen *Tasks*. It puts the findings that the members report into words, and adds its own
 * about the task's definition. This module has no side effects.
 */
import type { TaskFindings } from '../../../../member/api/task-health.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { sharingOption } from '../../../../member/base/rules/script-topic.ts';
import { causes } from '../../../../member/health/tasks/causes.ts';
import { isTroubled } from '../../../../member/health/tasks/task-report.ts';
import type { TaskFacts } from '../../../shared/tasks/task-facts.ts';
import { counted, dayAndTime, listed } from '../../../state/selectors/words.ts';
import type { TaskRow } from '../task-rows.ts';
import { rankOf, type Diagnosis } from './diagnosis.ts';

export interface Evidence {
  readonly row: TaskRow;
  readonly facts: TaskFacts;
  /** The members whose tasks have been read, and on which the task is meant to run. */
  readonly members: readonly string[];
  /** The members that are not responding, while others do. */
  readonly away: readonly string[];
  /** By member. One that lacks the task, or has not said, is missing. */
  readonly findings: ReadonlyMap<string, TaskFindings>;
  /** True if an original's task has had data, but none since the app began to watch. */
  readonly isInputUnseen: boolean;
  /** For InfluxData's servers, the verdict has one note about all handlers in scripts. */
  readonly areOriginals: boolean;
  readonly sharesHandlers?: boolean;
  /** True if it was edited on a member that undoes that at its next load, as earlier releases do. */
  readonly willLoseEdit: boolean;
  readonly now: number;
}

/** Everything that applies, worst first. There is always at least one. */
export function diagnose(evidence: Evidence): readonly [Diagnosis, ...Diagnosis[]] {
  const isEnabled = evidence.row.enabledOn.length > 0;
  const whileRunning = isEnabled ? [...absenceProblems(evidence), ...scriptHandlerProblems(evidence)] : [];
  const diagnoses = [
    ...reportedProblems(evidence),
    ...whileRunning,
    ...memberProblems(evidence),
    ...definitionProblems(evidence),
  ];

  const [worst, ...others] = diagnoses.sort((a, b) => rankOf(a) - rankOf(b));
  if (worst !== undefined) return [worst, ...others];
  if (isEnabled && evidence.isInputUnseen)
    return [{ kind: 'unknown', text: 'Health is unknown, because the app has not seen it get data yet.' }];
  return [isEnabled ? { kind: 'well', text: 'No problem found.' } : { kind: 'disabled', text: 'Disabled.' }];
}

/** One for each cause that the members report. */
function* reportedProblems({ findings, facts }: Evidence): Iterable<Diagnosis> {
  const reported = [...findings].flatMap(([member, list]) => list.map((finding) => ({ ...finding, member })));

  for (const [cause, alike] of grouped(reported, (finding) => finding.cause)) {
    const [first] = alike;

    const kind = listedKind(first);
    if (kind === null) continue;

    const lacksHandler = cause === 'unheard' || cause === 'receiver-lost';
    const topic = first.topic ?? (lacksHandler && facts.topics.length === 1 ? facts.topics[0] : undefined);

    const lead = kind === 'unknown' ? 'Health is unknown, because ' : '';
    const where = alike.length < findings.size ? `on ${listed(alike.map(({ member }) => member))}, ` : '';
    yield { kind, topic, text: lead + where + findingText(first) };
  }
}

/** The kind to show a finding as. A cause without one, as from a newer member, is `other` if it is trouble, or else null. */
function listedKind(finding: TaskFindings[number]): Diagnosis['kind'] | null {
  const [labelledKind] = ownOf(causes, finding.cause)?.shown ?? [];
  return labelledKind ?? (isTroubled(finding) ? 'other' : null);
}

function findingText({ cause, text, error }: TaskFindings[number]): string {
  if (error === undefined) return `${text}.`;
  return cause === 'stopped' || cause === 'failing' ? error : `${text}: ${error}`;
}

/** For a task about which no member reports. */
function absenceProblems({ row: { enabledOn }, away, findings }: Evidence): Diagnosis[] {
  if (enabledOn.every((name) => away.includes(name))) {
    const verb = enabledOn.length === 1 ? 'is' : 'are';
    return [{ kind: 'nowhere', text: `it runs only on ${listed(enabledOn)}, which ${verb} not responding.` }];
  }

  return findings.size === 0
    ? [{ kind: 'unknown', text: 'Health is unknown, because no member has reported it.' }]
    : [];
}

/** In a cluster, a handler in the script either sends once for each member, or depends on a single one. */
function scriptHandlerProblems({ facts, members, row, areOriginals, sharesHandlers }: Evidence): Diagnosis[] {
  const { enabledOn, model } = row;
  const isCluster = !areOriginals && members.length >= 2;
  if (!isCluster || !facts.hasHandlers || hasChosenMembers(model)) return [];

  const advice = sharesHandlers === true ? '' : ` To page only once, set ${sharingOption}, or use a topic.`;
  if (enabledOn.length === 1) {
    const text = `nobody is notified while ${listed(enabledOn)} is down. Run it on every member.${advice}`;
    return [{ kind: 'inline', text }];
  }
  if (sharesHandlers === true) return [];

  const text = `each alert is sent ${enabledOn.length} times, once by each member that runs it.${advice}`;
  return [{ kind: 'inline', text }];
}

const hasChosenMembers = ({ members }: TaskRow['model']): boolean => (members ?? []).length > 0;

/** For a task that differs between members. */
function* memberProblems({ row, facts, members, areOriginals }: Evidence): Iterable<Diagnosis> {
  const { model } = row;

  const differing = row.differing.filter((member) => members.includes(member));
  if (differing.length > 0)
    yield { kind: 'differs', text: `${listed(differing)} ${differing.length === 1 ? 'has' : 'have'} another version.` };

  const missing = members.filter((member) => !row.holders.includes(member));

  // A task with handlers in its script may be on one member on purpose: another copy would send every alert again.
  const isMeantAlone = !areOriginals && facts.hasHandlers && model.status === 'enabled' && !hasChosenMembers(model);
  if (missing.length > 0 && !isMeantAlone) {
    const where = missing.length > 3 ? counted(missing.length, 'member') : listed(missing);
    yield { kind: 'differs', text: `it is missing on ${where}.` };
  }
}

/** For a task whose saved definition is not what runs, or won't stay. */
function* definitionProblems({ row: { model }, areOriginals, willLoseEdit, now }: Evidence): Iterable<Diagnosis> {
  const modifiedAt = Date.parse(model.modified ?? '');
  const enabledAt = Date.parse(model['last-enabled'] ?? '');
  const toleranceMs = 1_000;
  const isRedefinedSinceStart = modifiedAt > enabledAt + toleranceMs;
  if (model.executing && isRedefinedSinceStart) {
    const unless = areOriginals ? ', unless it was only renamed' : '';
    const text = `it was redefined at ${dayAndTime(modifiedAt, now)}. That takes a reload or a restart${unless}.`;
    yield { kind: 'outdated', text };
  }

  if (willLoseEdit) yield { kind: 'loaded', text: 'the next reload will undo its last edit.' };
}
