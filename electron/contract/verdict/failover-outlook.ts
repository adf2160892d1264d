/** Says what would happen if one member failed, from what the members report. Has no side effects. */
import type { MemberDuties } from '../../../member/api/duties.ts';
import { lengthText } from '../../../member/base/duration.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { forwardingKinds } from '../../../member/base/history-words.ts';
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';
import { nameOf } from '../member-names.ts';
import type { HostState, LabMember } from '../state.ts';
import { isWorking, type SurveyedTask } from '../survey.ts';
import { evidenceOf, warningsOf } from './evidence.ts';
import { inList, isTrouble, withVerb, type Problem } from './problem.ts';
import { isAboutUnwired } from './reported-problems.ts';
import { onlyOn } from './server-problems.ts';
import { verdictOf } from './verdict.ts';

export interface Takeover {
  readonly topic: string;
  readonly by: string;
  readonly lateMs: number;
}

export interface HandlerTest {
  readonly member: string;
  readonly topic: string;
  readonly handler: string;
  readonly kind: string;
}

export interface Outlook {
  readonly member: string;
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  readonly takeovers: readonly Takeover[];
  /** These two are sentences. A loss makes the answer `unsafe`, and a doubt `unknown`. */
  readonly losses: readonly string[];
  readonly doubts: readonly string[];
  /** The troubles that exist with or without the member. They don't change the answer. */
  readonly unchanged: readonly string[];
  /** Each handler of the member's topics, from each remaining owner that can run it. */
  readonly tests: readonly HandlerTest[];
}

/** By the member's name. One that has not said is missing. */
export type AllDuties = ReadonlyMap<string, MemberDuties>;
type Cluster = Pick<HostState, 'members' | 'topics'>;

export const unknowable =
  'Only a test shows whether the other members reach the receivers. A task without groupBy can’t tell whether they get the same hosts.';

/** With these, another member may act otherwise, or not hear of an alert. */
const doubtful: ReadonlySet<string> = new Set([
  'split',
  'member-suspected',
  'member-unreachable',
  'rpc-unreachable',
  'address-misleads',
  'tasks-differ',
  'services-differ',
  'sideloads-differ',
  'subscription-shared',
  'subscription-dropping',
  'writes-refused',
]);

/** Asks the member in question first, so that the others have had each of its points by the time that they answer. */
export async function readDuties(
  member: string,
  { members }: Cluster,
  read: (name: string) => Promise<MemberDuties | null>,
): Promise<AllDuties> {
  const all = new Map<string, MemberDuties>();
  const running = members
    .filter(({ process, survey }) => process === 'running' && survey?.isOriginal !== true)
    .map(({ name }) => name);
  for (const name of running.sort((a, b) => Number(b === member) - Number(a === member))) {
    const duties = await read(name);
    if (duties !== null) all.set(name, duties);
  }
  return all;
}

export function outlookOf(member: string, cluster: Cluster, all: AllDuties): Outlook {
  const server = cluster.members.find(({ name }) => name === member);
  if (server?.survey?.isOriginal === true) return outlookOfOriginal(server, cluster);
  const own = all.get(member);
  const { clusterId, process } = server ?? {};
  const mates = cluster.members.filter(
    (one) => one.name !== member && one.process === 'running' && one.clusterId === clusterId,
  );
  const mute = [member, ...mates.map(({ name }) => name)].filter((name) => !all.has(name));
  if (own === undefined || mute.length > 0) {
    const why =
      process === 'running'
        ? `The duties of ${inList(mute)} could not be read. That takes members of 0.6.0 or later, and a login with KapacitorRead.`
        : `${member} is not responding, so it is unknown what only it has done.`;
    return { member, answer: 'unknown', takeovers: [], losses: [], doubts: [why], unchanged: [], tests: [] };
  }
  const others = new Map([...all].filter(([name]) => mates.some((one) => one.name === name)));
  const { lost, takeovers, tests } = aboutHandlers(member, own, others, cluster);
  const unready = mates.filter(({ report }) => report?.isReady !== true).map(({ name }) => name);
  const losses =
    others.size === 0
      ? ['No other member of its cluster is responding.']
      : [
          ...taskLosses(own, [...others.values()]),
          ...lost,
          ...(unready.length === 0 ? [] : [`${withVerb(unready, 'is', 'are')} not ready.`]),
        ];
  // If no rule works, nothing shows that a page would arrive.
  const hasWorkingRule = mates.some(({ report }) => (report?.tasks?.heard ?? 0) > 0);
  const unchanged = hasWorkingRule ? unchangedProblems(member, cluster) : [];
  const doubts = [
    ...verdictOf(cluster)
      .problems.filter(({ code, weight }) => weight === 'failing' || weight === 'unknown' || doubtful.has(code))
      .filter((one) => !unchanged.includes(one) && !isAboutUnwired(one, cluster.members))
      .map(({ text }) => text),
    ...(own.compared ? [] : ['The members have not compared their latest tasks and services yet.']),
  ];
  return {
    member,
    answer: answerOf(losses, doubts),
    takeovers,
    losses,
    doubts,
    unchanged: unchanged.map(({ text }) => text),
    tests,
  };
}

/** With these, a member does nothing for the rules, databases or handlers that they name. */
const disabling: ReadonlySet<string> = new Set([
  ...Object.keys(taskWarningKinds),
  'handler-unusable',
  'subscription-missing',
  'subscription-failing',
]);

/** The problems of what is broken on this member too, so that nobody would miss the member there. */
function unchangedProblems(member: string, cluster: Cluster): readonly Problem[] {
  const witness = evidenceOf(cluster).members.find(({ name }) => name === member);
  const warnings = grouped(witness === undefined ? [] : warningsOf(witness), ({ code }) => code);
  return verdictOf(cluster).problems.filter((problem) => {
    const broken = new Set(warnings.get(problem.code)?.flatMap(({ subjects }) => subjects));
    const isShared = broken.size > 0 && problem.subjects.every((subject) => broken.has(subject));
    return (
      isTrouble(problem) && disabling.has(problem.code) && isShared && problem.members.some((name) => name !== member)
    );
  });
}

/** An original has no duties to read, so this goes by the surveys. */
function outlookOfOriginal(server: LabMember, cluster: Cluster): Outlook {
  const others = cluster.members.filter((one) => one !== server && one.process === 'running');
  const unread = [server, ...others].filter(({ survey }) => survey?.error !== null).map(({ name }) => name);
  const copiesOf = grouped(
    others.flatMap(({ survey }) => survey?.tasks.filter(isWorking) ?? []),
    ({ id }) => id,
  );
  const onlyHere = (has: (task: SurveyedTask) => boolean): readonly SurveyedTask[] =>
    server.survey?.tasks.filter((task) => isWorking(task) && has(task) && copiesOf.get(task.id)?.some(has) === false) ??
    [];
  const hasData = ({ findings }: SurveyedTask): boolean =>
    !findings.some(({ state }) => ['overdue', 'blind', 'waiting', 'quiet'].includes(state));
  const naming = (lead: string, tasks: readonly SurveyedTask[]): readonly string[] =>
    tasks.length === 0 || unread.length > 0 ? [] : [`${lead}: ${tasks.map(({ name }) => name).join(', ')}.`];
  const losses = [
    ...(others.length === 0 ? ['No other server is responding.'] : []),
    ...naming('These tasks would stop', onlyOn(server, others)),
    ...naming('No other server gets data for these tasks', onlyHere(hasData)),
    ...naming(
      'No other server has a handler for these tasks',
      onlyHere(({ services }) => services.length > 0),
    ),
  ];
  const hasWorkingRule = [...copiesOf.values()].flat().some(hasData);
  const unchanged = hasWorkingRule ? unchangedProblems(server.name, cluster) : [];
  const isDoubt = ({ code, members }: Problem): boolean =>
    code === 'tasks-differ' ||
    code === 'subscription-dropping' ||
    (['subscription-missing', 'subscription-failing'].includes(code) && members.some((name) => name !== server.name));
  const doubts = [
    ...(unread.length === 0 ? [] : [`The tasks of ${inList(unread)} are not known.`]),
    ...verdictOf(cluster).problems.flatMap((one) => (isDoubt(one) && !unchanged.includes(one) ? one.text : [])),
    ...(server.clusterId === null ? [] : ['Enterprise does not say which members own its topics.']),
  ];
  return {
    member: server.name,
    answer: answerOf(losses, doubts),
    takeovers: [],
    losses,
    doubts,
    unchanged: unchanged.map(({ text }) => text),
    tests: [],
  };
}

function answerOf(losses: readonly string[], doubts: readonly string[]): Outlook['answer'] {
  return losses.length > 0 ? 'unsafe' : doubts.length > 0 ? 'unknown' : 'safe';
}

function taskLosses(own: MemberDuties, others: readonly MemberDuties[]): readonly string[] {
  const copiesOf = grouped(
    others.flatMap(({ tasks }) => tasks),
    ({ id }) => id,
  );
  const alone = own.tasks.filter(({ id }) => !copiesOf.has(id)).map(({ id }) => id);
  const [unfed, partly]: [string[], string[]] = [[], []];
  for (const { id, fed, groups } of own.tasks.filter((task) => copiesOf.has(task.id))) {
    const copies = copiesOf.get(id)?.filter((copy) => copy.fed || !fed) ?? [];
    const covered = new Set(copies.flatMap((copy) => copy.groups));
    const missing = groups.filter((group) => !covered.has(group)).length;
    if (copies.length === 0) unfed.push(id);
    else if (missing > 0) partly.push(`${id} (${missing} of ${groups.length})`);
  }
  return [
    ...(alone.length === 0 ? [] : [`No other member runs ${inList(alone)}.`]),
    ...(unfed.length === 0 ? [] : [`No other member gets data for ${inList(unfed)}.`]),
    ...(partly.length === 0 ? [] : [`Some hosts or series reach no other member: ${inList(partly)}.`]),
  ];
}

function aboutHandlers(member: string, own: MemberDuties, others: AllDuties, { members }: Cluster) {
  const usable = new Set(
    [...others].flatMap(([name, { handlers }]) =>
      handlers.flatMap((one) => (one.usable ? `${name}\n${one.topic}\n${one.id}` : [])),
    ),
  );
  const [lost, tests, takeovers]: [string[], HandlerTest[], Map<string, Takeover>] = [[], [], new Map()];
  const canSend = own.handlers.some((handler) => handler.usable && !forwardingKinds.has(handler.kind));
  for (const { topic, id, kind, owners: ids, usable: isUsableHere } of own.handlers) {
    const owners = ids.map((one) => nameOf(members, one));
    const able = owners.filter((name) => usable.has(`${name}\n${topic}\n${id}`));
    const [by] = able;
    // Beside a handler that works, one that this member can't run either is no loss.
    if (by === undefined && (isUsableHere || !canSend)) lost.push(`${id} of ${topic}`);
    if (by === undefined || !owners.includes(member)) continue;
    const lateMs = owners.indexOf(by) * own['delay-per-member-ms'];
    if (owners.indexOf(member) < owners.indexOf(by)) takeovers.set(`${topic}\n${by}`, { topic, by, lateMs });
    if (!forwardingKinds.has(kind)) tests.push(...able.map((name) => ({ member: name, topic, handler: id, kind })));
  }
  const sentence = `No other owner can run the ${lost.length === 1 ? 'handler' : 'handlers'} ${inList(lost)}.`;
  return { lost: lost.length === 0 ? [] : [sentence], takeovers: [...takeovers.values()], tests };
}

export function outlookText({ member, answer }: Outlook): string {
  return {
    safe: `You would still be paged if ${member} failed.`,
    unsafe: `Pages could be lost if ${member} failed.`,
    unknown: `It is unknown whether you would be paged if ${member} failed.`,
  }[answer];
}

export function takeoverTexts(takeovers: readonly Takeover[]): readonly string[] {
  return Array.from(
    grouped(takeovers, ({ by }) => by),
    ([by, own]) => {
      const late = lengthText(Math.max(...own.map(({ lateMs }) => lateMs)));
      return `${by} would take over ${inList(own.map(({ topic }) => topic))}, at first up to ${late} late.`;
    },
  );
}

/** Says who will be paged, with one sentence for each handler. */
export function testTexts(tests: readonly HandlerTest[]): readonly string[] {
  return Array.from(
    grouped(tests, ({ topic, handler, kind }) => `The ${kind} handler ${handler} of ${topic}`),
    ([handler, own]) => `${handler} sends a CRITICAL and its OK from ${inList(own.map(({ member }) => member))}.`,
  );
}
