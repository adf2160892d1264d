/**
 * Says what is wrong with the cluster, for `problems.tick`. Each cause is one problem, and members that see the same cause
 * give it the same subject. The texts become alerts' messages, which every reader sees, so they quote no errors (rule D27).
 *
 * One cause gives one alert:
 *
 * - An InfluxDB that can't be reached shares its alert with the same warning on other members, queries that get no
 *   answer, and expected data that had stopped by then.
 * - A service that is off shares it with all its handlers, their failing deliveries, and the rules that are cut off by
 *   that.
 * - A receiver that fails has one alert for the handlers with the same kind and ID in any topic, and for those with the
 *   same address and credential.
 * - Rules that lose their receivers together have one, which also covers their alerts that no `match` selects.
 *
 * Only the members that run a task raise an alert if it differs between members. They raise none for a task that has
 * never had a handler. If a second file or task breaks while the first one's alert is open, it gets an alert of its
 * own.
 *
 * A restart or a reload ends no alert by itself. The alert of a failing task stays open until the task's nodes have
 * worked on new points, or until the task is disabled. If several members have the same problem, and one of them gets
 * over it long before the others, the alert ends. Another member then raises it again. A message leaves out the text of
 * an error, because that text may hold a secret.
 */
import type { HandlerBacklog } from '../alerts/delivery/handler-backlogs.ts';
import { lengthText } from '../base/time/duration.ts';
import { fewNames } from '../base/text/few-names.ts';
import { grouped } from '../base/values/grouped.ts';
import { taskOfTopic } from '../base/rules/script-topic.ts';
import { scriptHandlerName, topicHandlerName } from '../health/tasks/unusable.ts';
import { refusalReason } from '../health/warnings/refusal-reason.ts';
import { hasSharedId, isCauseOf, namedSummary, warningKeys, type Warning } from '../health/warnings/warning.ts';
import { warningKinds, type WarningCode } from '../health/warnings/warnings.ts';

export interface Problem {
  readonly code: WarningCode | 'member-dead';
  /** Several if it is about several tasks or options. They stay the same while the text changes. */
  readonly subjects: readonly string[];
  /** The ID of the first alert about any of these subjects. Otherwise, and for later ones, the subject is the ID. */
  readonly sharedId?: string;
  readonly text: string;
  /** The message of its recovery. */
  readonly ending: string;
  readonly isCritical: boolean;
  /** False while it may still pass by itself. It then raises no alert, but keeps one open. */
  readonly isDue: boolean;
  /** A subject of the problem that explains this one. It then joins that problem's alert, unless it has its own already. */
  readonly cause?: string;
}

export interface Findings {
  /** This member's API address. */
  readonly self: string;
  readonly dead: readonly string[];
  readonly backlogs: readonly HandlerBacklog[];
  /** Handlers with the same key send to the same receiver. */
  readonly destinationOf?: (backlog: HandlerBacklog) => string | undefined;
  readonly warnings: readonly Warning[];
  readonly differences: readonly Warning[];
  readonly lastingDifferences: readonly Warning[];
  /** Whether it is for other members to say if a difference in this task matters. */
  readonly leavesToOthers?: (task: string) => boolean;
}

/** A retry repairs a shorter failure. Only the owner that tries knows of a failure, and the others see a long wait. */
const [failingMs, waitingMs] = [30_000, 60_000];
const lossLastsMs = 3_600_000;

export function problemsOf(findings: Findings): readonly Problem[] {
  const { self, dead, warnings, differences, lastingDifferences, leavesToOthers = () => false } = findings;
  const hasNoOwner = warnings.some(({ code }) => code === 'no-owner');
  const isReplaced = ({ code }: Warning): boolean =>
    code === 'handler-behind' || code === 'handler-gave-up' || (dead.length > 0 && code === 'no-owner');
  const subjectOf = (cause: Warning | undefined): string | undefined => cause && subjectsOf(cause, self)[0];
  // A service that is off is one cause, however many handlers use it.
  const unusable = warnings.filter(({ code }) => code === 'handler-unusable');
  const causeOf = (one: Warning): Warning | undefined =>
    one.code === 'handler-unusable'
      ? unusable.find((other) => reasonOf(other) === reasonOf(one))
      : one.cause && warnings.find((other) => isCauseOf(other, one));
  const own = warnings.filter((one) => !isReplaced(one));
  return withEffects([
    ...dead.map((address) => deadMember(address, hasNoOwner)),
    ...failingHandlers(findings, (backlog) => subjectOf(unusable.find((one) => isAbout(one, backlog)))),
    ...own.map((one) => {
      const cause = causeOf(one);
      return explained(ofWarning(one, self, messageOf(one, self)), cause === one ? undefined : subjectOf(cause));
    }),
    ...lastingDifferences
      .flatMap((one) => mattering(one, leavesToOthers))
      .map((one) => ofWarning(one, self, [one.summary, one.text])),
    ...differences.map((one) => ({ ...ofWarning(one, self, [one.summary, one.text]), isDue: false })),
  ]);
}

const reasonOf = ({ idParts }: Warning): string | undefined => idParts?.at(-1);
const explained = (problem: Problem, cause: string | undefined): Problem =>
  cause === undefined ? problem : { ...problem, cause };

function isAbout({ idParts: [name] = [], subjects }: Warning, { topic, handler, kind }: HandlerBacklog): boolean {
  const isInScript = name === scriptHandlerName(kind) && subjects.includes(taskOfTopic(topic) ?? '');
  return isInScript || name === topicHandlerName(topic, handler);
}

function mattering(difference: Warning, leavesToOthers: (task: string) => boolean): readonly Warning[] {
  if (difference.code !== 'tasks-differ' && difference.code !== 'task-on-too-few') return [difference];
  const subjects = difference.subjects.filter((task) => !leavesToOthers(task));
  return subjects.length === 0 ? [] : [{ ...difference, subjects }];
}

/** Points each effect at the first cause of its chain, which is then due and critical if any of its effects is. */
function withEffects(problems: readonly Problem[]): readonly Problem[] {
  if (problems.every(({ cause }) => cause === undefined)) return problems;
  const bySubject = new Map(problems.flatMap((problem) => problem.subjects.map((one) => [one, problem] as const)));
  const rootOf = (problem: Problem): Problem => {
    const cause = bySubject.get(problem.cause ?? '');
    return cause === undefined ? problem : rootOf(cause);
  };
  const families = grouped(problems, rootOf);
  return problems.map((problem) => {
    const root = rootOf(problem);
    if (root !== problem) return explained(problem, root.subjects[0]);
    const due = families.get(root)?.filter(({ isDue }) => isDue) ?? [];
    const alike = families.get(root)?.filter((one) => one !== root && one.code === root.code).length ?? 0;
    const more = alike === 0 ? '' : `; the same goes for ${alike} more`;
    return {
      ...root,
      text: root.text + more,
      isDue: due.length > 0,
      isCritical: root.isCritical || due.some(({ isCritical }) => isCritical),
    };
  });
}

function deadMember(address: string, hasNoOwner: boolean): Problem {
  const effect = hasNoOwner ? ', and alerts are not being sent, because their topic has no living owner' : '';
  return {
    code: 'member-dead',
    subjects: [`the member ${address}`],
    text: `the member ${address} is dead${effect}; start it, or remove it with kapacitorctl member remove`,
    ending: `the member ${address} is no longer listed as dead`,
    isCritical: true,
    isDue: true,
  };
}

const hasLost = ({ givenUp }: HandlerBacklog): boolean => givenUp.count > 0 && givenUp.agoMs < lossLastsMs;
const hasWaited = ({ oldest, isFailing }: HandlerBacklog): boolean =>
  (oldest?.ageMs ?? 0) >= (isFailing ? failingMs : waitingMs);
const isTroubled = (backlog: HandlerBacklog): boolean => backlog.isFailing || hasWaited(backlog) || hasLost(backlog);

/** Handlers with the same kind and ID in several topics usually have the same receiver, and so do those with one destination. */
function failingHandlers(
  { backlogs, destinationOf }: Findings,
  causeOf: (backlog: HandlerBacklog) => string | undefined,
): readonly Problem[] {
  const firstAt = new Map<string, string | undefined>();
  return [...grouped(backlogs.filter(isTroubled), ({ kind, handler }) => `the ${kind} handler ${handler}`)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map((named) => {
      const [problem, own] = [failingHandler(named), named[1]];
      const causes = own.map(causeOf);
      if (!causes.includes(undefined)) return explained(problem, causes[0]);
      const [destination, ...others] = new Set(own.map((one) => destinationOf?.(one)));
      if (destination === undefined || others.length > 0) return problem;
      const first = firstAt.get(destination);
      if (first === undefined) firstAt.set(destination, problem.subjects[0]);
      return explained(problem, first);
    });
}

function failingHandler([subject, own]: readonly [string, readonly HandlerBacklog[]]): Problem {
  const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0);
  const alerts = (count: number): string => (count === 1 ? '1 alert' : `${count} alerts`);
  const waiting = sum(own.filter((one) => one.isFailing || hasWaited(one)).map((one) => one.waiting));
  const lost = sum(own.filter(hasLost).map(({ givenUp }) => givenUp.count));
  const longestMs = own.reduce((most, { oldest }) => Math.max(most, oldest?.ageMs ?? 0), 0);
  const waitCause = causeText(own.find(({ isFailing }) => isFailing)?.waitingError);
  const [lastLoss] = own.filter(hasLost).sort((a, b) => a.givenUp.agoMs - b.givenUp.agoMs);
  const lossCause = causeText(lastLoss?.givenUp.error, lost > 1 ? 'the last with ' : '');
  const forNow = lastLoss?.isSentAgain === true ? ' for now' : '';
  const troubles = [
    ...(waiting > 0 ? [`has been unable to deliver ${alerts(waiting)} for ${lengthText(longestMs)}${waitCause}`] : []),
    ...(lost > 0 ? [`has given up on ${alerts(lost)}${forNow}${lossCause}`] : []),
  ];
  const name = `${subject} of ${own.length === 1 ? 'topic' : 'topics'} ${fewNames(own.map(({ topic }) => topic))}`;
  const code = lost > 0 ? 'handler-gave-up' : 'handler-behind';
  return {
    code,
    subjects: [warningKinds[code].id(subject)],
    text: `${name} ${troubles.join(', and ')}; kapacitor history lists them, with the error`,
    ending: `${name} has no alerts waiting${lost > 0 ? ', and what it has given up on was sent again, or is an hour old' : ' any more'}`,
    isCritical: warningKinds[code].severity === 'critical',
    isDue: own.some((one) => hasWaited(one) || hasLost(one)),
  };
}

function causeText(error: string | null | undefined, lead = ''): string {
  const cause = refusalReason(error);
  return cause === undefined ? '' : ` (${lead}${cause})`;
}

type Message = readonly [short: string, whole: string];

function messageOf(warning: Warning, self: string): Message {
  const { code, subjects, summary, text, severity, remedy = warningKinds[code].remedy } = warning;
  if (code === 'task-stopped' || code === 'task-failing') {
    const short = `${summary} on ${self}: ${fewNames(warning.names ?? subjects)}`;
    return [short, `${short}; kapacitor show TASK has the error`];
  }
  const short = `on ${self}, ${namedSummary(warning)}`;
  if (severity !== undefined) return [short, `${short}. ${remedy}`];
  return [short, summary === text ? short : `${short}; ${self}/kapacitor/v1/cluster has the details`];
}

const scoped = (code: WarningCode, key: string, self: string): string =>
  warningKinds[code].scope === 'cluster' ? key : `${key} on ${self}`;

function subjectsOf(warning: Warning, self: string): readonly string[] {
  return warningKeys(warning).map((key) => scoped(warning.code, key, self));
}

function ofWarning(warning: Warning, self: string, [short, text]: Message): Problem {
  const { code } = warning;
  const { id, scope } = warningKinds[code];
  const severity = warning.severity ?? warningKinds[code].severity;
  return {
    code,
    subjects: subjectsOf(warning, self),
    ...(hasSharedId(code) && { sharedId: scoped(code, id(), self) }),
    ...(scope === 'outage' && { sharedId: id(...warning.subjects) }),
    text,
    ending: `this is over: ${short}`,
    isCritical: severity === 'critical',
    isDue: severity !== 'none',
  };
}
