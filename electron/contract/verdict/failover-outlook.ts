/** Says what would happen if one member failed, from what the members report. Has no side effects. */
import { awayWords, protectedRemedy } from '../member-names.ts';
import type { MemberDuties } from '../../../member/api/duties.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { forwardingKinds } from '../../../member/base/alerts/history-words.ts';
import { taskWarningKinds } from '../../../member/health/tasks/causes.ts';
import { nameOf } from '../member-names.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import type { HostState, LabMember } from '../state.ts';
import type { SurveyedTask } from '../survey.ts';
import { evidenceOf, witnessWarnings } from './evidence.ts';
import { inList, isTrouble, withVerb, type Problem } from './problem.ts';
import { isAboutUnwired } from './reported-problems.ts';
import { tasksOnlyOn, workingTasks } from './server-problems.ts';
import { verdictOf } from './verdict.ts';
import { settlingLosses, warmUpOutlook } from './warm-up-outlook.ts';

/** A topic whose alerts another member would send, and how late the first ones could be. */
export interface Takeover {
  readonly topic: string;
  readonly by: string;
  readonly lateMs: number;
}

/** A test message that would show whether a member can reach a handler's receiver. */
export interface HandlerTest {
  readonly member: string;
  readonly topic: string;
  readonly handler: string;
  readonly kind: string;
}

/** Whether people would still be paged without one member, and why. */
export interface Outlook {
  readonly member: string;
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  readonly takeovers: readonly Takeover[];
  /** These two are sentences. A loss makes the answer `unsafe`, and a doubt `unknown`. */
  readonly losses: readonly string[];
  readonly doubts: readonly string[];
  /** The troubles that exist with or without the member. They don't change the answer. */
  readonly unchanged: readonly string[];
  /** Sentences about rules that are warming up. They don't change the answer either. */
  readonly notes?: readonly string[];
  /** Each handler of the member's topics, from each remaining owner that can run it. */
  readonly tests: readonly HandlerTest[];
}

/** The duties of each member, by its name. A member whose duties could not be read is missing. */
export type AllDuties = ReadonlyMap<string, MemberDuties>;
type Cluster = Pick<HostState, 'members' | 'topics'>;

/** The caveat that is shown with an outlook. */
export const unknowable =
  'Only a test shows whether the other members reach the receivers. A task without groupBy can’t tell whether they get the same hosts.';

/** The problems with which another member may act otherwise, or not hear of an alert. */
const doubtfulCodes: ReadonlySet<string> = new Set([
  'split',
  'member-suspected',
  'member-unreachable',
  'member-protected',
  'rpc-unreachable',
  'address-misleads',
  'tasks-differ',
  'services-differ',
  'sideloads-differ',
  'subscription-shared',
  'subscription-dropping',
  'writes-refused',
  'packets-dropped',
]);

/**
 * Reads the duties of all running members. Asks the member in question first, so that the others have had each of
 * its points by the time that they answer. A member that could not be read is left out, so that its part is unknown.
 */
export async function readDuties(
  member: string,
  { members }: Cluster,
  read: (name: string) => Promise<Result<MemberDuties, unknown>>,
): Promise<AllDuties> {
  const allDuties = new Map<string, MemberDuties>();
  const running = members
    .filter(({ process, survey }) => process === 'running' && survey?.isOriginal !== true)
    .map(({ name }) => name);
  running.sort((a, b) => Number(b === member) - Number(a === member));

  for (const name of running) {
    const duties = await read(name);
    if (duties.ok) allDuties.set(name, duties.value);
  }
  return allDuties;
}

/** Judges whether the other members could stand in for `member`. */
export function outlookOf(member: string, cluster: Cluster, allDuties: AllDuties): Outlook {
  const server = cluster.members.find(({ name }) => name === member);
  if (server?.survey?.isOriginal === true) return outlookOfOriginal(server, cluster);

  const peers = cluster.members.filter(
    ({ name, process, clusterId }) => name !== member && process === 'running' && clusterId === server?.clusterId,
  );
  const peerNames = peers.map(({ name }) => name);

  const duties = allDuties.get(member);
  const unread = [member, ...peerNames].filter((name) => !allDuties.has(name));
  if (duties === undefined || unread.length > 0) {
    const reason =
      server?.process === 'running'
        ? `The duties of ${inList(unread)} could not be read. That takes members of Kapacitor Lab, and a login with KapacitorRead.`
        : `${member} ${awayWords(server)}, so it is unknown what only it has done.`;
    return { member, answer: 'unknown', takeovers: [], losses: [], doubts: [reason], unchanged: [], tests: [] };
  }

  // Such a member runs, so it may well take over.
  const closed = cluster.members.filter(({ isProtected }) => isProtected).map(({ name }) => name);
  if (closed.length > 0) {
    const doubts = [`Without logins, this computer may not read the duties of ${inList(closed)}. ${protectedRemedy}`];
    return { member, answer: 'unknown', takeovers: [], losses: [], doubts, unchanged: [], tests: [] };
  }

  const peerDuties = new Map([...allDuties].filter(([name]) => peerNames.includes(name)));
  const { lostHandlers, takeovers, tests } = planHandlerTakeovers(member, duties, peerDuties, cluster);
  const warmUp = warmUpOutlook(duties, [...peerDuties.values()]);
  const unready = peers.filter(({ report }) => report?.isReady !== true).map(({ name }) => name);

  const losses: string[] = [];
  if (peerDuties.size === 0) {
    losses.push('No other member of its cluster is responding.');
  } else {
    losses.push(...taskLosses(duties, [...peerDuties.values()]), ...warmUp.losses);
    losses.push(...settlingLosses(duties, peerDuties));
    if (lostHandlers.length > 0) losses.push(lostHandlersText(lostHandlers));
    if (unready.length > 0) losses.push(`${withVerb(unready, 'is', 'are')} not ready.`);
  }

  // If no rule works, nothing shows that a page would arrive.
  const hasWorkingRule = peers.some(({ report }) => (report?.tasks?.heard ?? 0) > 0);
  const unchanged = hasWorkingRule ? unchangedProblems(member, cluster) : [];

  const { problems } = verdictOf(cluster);
  const doubts = problems
    .filter(({ code, weight }) => weight === 'failing' || weight === 'unknown' || doubtfulCodes.has(code))
    .filter((problem) => !unchanged.includes(problem) && !isAboutUnwired(problem, cluster.members))
    .map(({ text }) => text);
  if (!duties.compared) doubts.push('The members have not compared their latest tasks and services yet.');

  const answer = chooseAnswer(losses, doubts);
  return {
    member,
    answer,
    takeovers,
    losses,
    doubts,
    unchanged: unchanged.map(({ text }) => text),
    notes: warmUp.notes,
    tests,
  };
}

/** The problems with which a member does nothing for the rules, databases or handlers that they name. */
const disablingCodes: ReadonlySet<string> = new Set([
  ...Object.keys(taskWarningKinds),
  'handler-unusable',
  'subscription-missing',
  'subscription-failing',
]);

/** The problems of what is broken on this member too, so that nobody would miss the member there. */
function unchangedProblems(member: string, cluster: Cluster): readonly Problem[] {
  const witness = evidenceOf(cluster).members.find(({ name }) => name === member);
  if (witness === undefined) return [];

  const warningsByCode = grouped(witnessWarnings(witness), ({ code }) => code);
  return verdictOf(cluster).problems.filter((problem) => {
    if (!isTrouble(problem) || !disablingCodes.has(problem.code)) return false;

    const broken = new Set(warningsByCode.get(problem.code)?.flatMap(({ subjects }) => subjects));
    const isBrokenHere = broken.size > 0 && problem.subjects.every((subject) => broken.has(subject));
    const isBrokenElsewhere = problem.members.some((name) => name !== member);
    return isBrokenHere && isBrokenElsewhere;
  });
}

/** The outlook for an original. It has no duties to read, so this goes by the surveys. */
function outlookOfOriginal(server: LabMember, cluster: Cluster): Outlook {
  const member = server.name;
  const others = cluster.members.filter((other) => other !== server && other.process === 'running');
  const unread = [server, ...others].filter(({ survey }) => survey?.error !== null).map(({ name }) => name);

  const losses: string[] = [];
  if (others.length === 0) losses.push('No other server is responding.');
  if (unread.length === 0) losses.push(...surveyedLosses(server, others));

  const hasWorkingRule = others.flatMap(workingTasks).some(getsData);
  const unchanged = hasWorkingRule ? unchangedProblems(member, cluster) : [];

  const doubts: string[] = [];
  if (unread.length > 0) doubts.push(`The tasks of ${inList(unread)} are not known.`);
  for (const problem of verdictOf(cluster).problems) {
    if (castsDoubtOnOthers(problem, member) && !unchanged.includes(problem)) doubts.push(problem.text);
  }
  if (server.clusterId !== null) doubts.push('Enterprise does not say which members own its topics.');

  const answer = chooseAnswer(losses, doubts);
  return { member, answer, takeovers: [], losses, doubts, unchanged: unchanged.map(({ text }) => text), tests: [] };
}

/** Says which of an original's tasks the other servers lack, or run without data or handlers. */
function surveyedLosses(server: LabMember, others: readonly LabMember[]): readonly string[] {
  const copiesById = grouped(others.flatMap(workingTasks), ({ id }) => id);
  const onlyHere = (test: (task: SurveyedTask) => boolean): readonly SurveyedTask[] =>
    workingTasks(server).filter((task) => {
      const copies = copiesById.get(task.id);
      return test(task) && copies !== undefined && !copies.some(test);
    });

  const stopping = tasksOnlyOn(server, others);
  const unfed = onlyHere(getsData);
  const unhandled = onlyHere(({ services }) => services.length > 0);

  const losses: string[] = [];
  if (stopping.length > 0) losses.push(`These tasks would stop: ${joinNames(stopping)}.`);
  if (unfed.length > 0) losses.push(`No other server gets data for these tasks: ${joinNames(unfed)}.`);
  if (unhandled.length > 0) losses.push(`No other server has a handler for these tasks: ${joinNames(unhandled)}.`);
  return losses;
}

function joinNames(tasks: readonly SurveyedTask[]): string {
  return tasks.map(({ name }) => name).join(', ');
}

function getsData({ findings }: SurveyedTask): boolean {
  return !findings.some(({ state }) => ['overdue', 'blind', 'waiting', 'quiet'].includes(state));
}

/** Whether the other originals may run other scripts, or get other data, than this server. */
function castsDoubtOnOthers({ code, members }: Problem, server: string): boolean {
  if (code === 'tasks-differ' || code === 'subscription-dropping') return true;

  const isAboutSubscription = code === 'subscription-missing' || code === 'subscription-failing';
  return isAboutSubscription && members.some((name) => name !== server);
}

function chooseAnswer(losses: readonly string[], doubts: readonly string[]): Outlook['answer'] {
  if (losses.length > 0) return 'unsafe';
  if (doubts.length > 0) return 'unknown';
  return 'safe';
}

/** Says which of a member's tasks its peers lack, or run without all of its data. */
function taskLosses(duties: MemberDuties, peerDuties: readonly MemberDuties[]): readonly string[] {
  const peerTasks = peerDuties.flatMap(({ tasks }) => tasks);
  const copiesById = grouped(peerTasks, ({ id }) => id);

  const alone: string[] = [];
  const unfed: string[] = [];
  const partlyFed: string[] = [];

  for (const { id, fed, groups } of duties.tasks) {
    const copies = copiesById.get(id) ?? [];
    const standIns = copies.filter((copy) => copy.fed || !fed);
    const covered = new Set(standIns.flatMap((copy) => copy.groups));
    const missing = groups.filter((group) => !covered.has(group));

    if (copies.length === 0) alone.push(id);
    else if (standIns.length === 0) unfed.push(id);
    else if (missing.length > 0) partlyFed.push(`${id} (${missing.length} of ${groups.length})`);
  }

  const losses: string[] = [];
  if (alone.length > 0) losses.push(`No other member runs ${inList(alone)}.`);
  if (unfed.length > 0) losses.push(`No other member gets data for ${inList(unfed)}.`);
  if (partlyFed.length > 0) losses.push(`Some hosts or series reach no other member: ${inList(partlyFed)}.`);
  return losses;
}

/** Finds the owner that would run each handler without the member, and the handlers that none could run. */
function planHandlerTakeovers(member: string, duties: MemberDuties, peerDuties: AllDuties, { members }: Cluster) {
  const usableOnPeers = new Set<string>();
  for (const [name, { handlers }] of peerDuties) {
    for (const { topic, id, usable } of handlers) {
      if (usable) usableOnPeers.add(`${name}\n${topic}\n${id}`);
    }
  }

  const canSend = duties.handlers.some((handler) => handler.usable && !forwardingKinds.has(handler.kind));
  const lostHandlers: string[] = [];
  const takeovers = new Map<string, Takeover>();
  const tests: HandlerTest[] = [];

  for (const { topic, id, kind, owners: ownerIds, usable } of duties.handlers) {
    const owners = ownerIds.map((ownerId) => nameOf(members, ownerId));
    const standIns = owners.filter((name) => usableOnPeers.has(`${name}\n${topic}\n${id}`));

    const [successor] = standIns;
    if (successor === undefined) {
      // Beside a handler that works, one that this member can't run either is no loss.
      if (usable || !canSend) lostHandlers.push(`${id} of ${topic}`);
      continue;
    }
    if (!owners.includes(member)) continue;

    const successorRank = owners.indexOf(successor);
    if (owners.indexOf(member) < successorRank) {
      const lateMs = successorRank * duties['delay-per-member-ms'];
      takeovers.set(`${topic}\n${successor}`, { topic, by: successor, lateMs });
    }

    if (forwardingKinds.has(kind)) continue;
    for (const name of standIns) tests.push({ member: name, topic, handler: id, kind });
  }

  return { lostHandlers, takeovers: [...takeovers.values()], tests };
}

function lostHandlersText(handlers: readonly string[]): string {
  const noun = handlers.length === 1 ? 'handler' : 'handlers';
  return `No other owner can run the ${noun} ${inList(handlers)}.`;
}

/** The outlook's answer as a sentence. */
export function outlookText({ member, answer }: Outlook): string {
  if (answer === 'safe') return `You would still be paged if ${member} failed.`;
  if (answer === 'unsafe') return `Pages could be lost if ${member} failed.`;
  return `It is unknown whether you would be paged if ${member} failed.`;
}

/** One sentence for each member that would take over topics. */
export function takeoverTexts(takeovers: readonly Takeover[]): readonly string[] {
  const bySuccessor = grouped(takeovers, ({ by }) => by);

  return Array.from(bySuccessor, ([successor, group]) => {
    const topics = group.map(({ topic }) => topic);
    const longestMs = Math.max(...group.map(({ lateMs }) => lateMs));
    return `${successor} would take over ${inList(topics)}, at first up to ${lengthText(longestMs)} late.`;
  });
}

/** Says whom the tests will page, with one sentence for each handler. */
export function testTexts(tests: readonly HandlerTest[]): readonly string[] {
  const byHandler = grouped(tests, ({ topic, handler, kind }) => `The ${kind} handler ${handler} of ${topic}`);

  return Array.from(byHandler, ([handler, group]) => {
    const senders = group.map(({ member }) => member);
    return `${handler} sends a CRITICAL and its OK from ${inList(senders)}.`;
  });
}
