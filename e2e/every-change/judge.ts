/**
 * Judges a change at the pagers, and by what the members store and run. Each result is a sentence about a violation.
 * A pager knows an incident by its ID alone, and any OK with that ID ends it.
 */
import { isDeepStrictEqual } from 'node:util';
import { grouped } from '../../member/base/values/grouped.ts';
import { clients, type User } from './clients.ts';
import type { Cell } from './play.ts';
import { definitionsOf, globalUrl, overtaking, scriptOf, twinUrl, type Version } from './rules.ts';
import type { Fault, Page, Site } from './site.ts';

/** A time in which something other than the change has cost pages. */
interface Excuse {
  readonly why: 'refused' | 'died' | 'gap';
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Course {
  readonly cell: Cell;
  readonly site: Site;
  readonly versions: readonly Version[];
  readonly user: User;
  readonly from: Version;
  readonly to: Version;
  readonly said: string[];
  readonly excused: Excuse[];
  /** When somebody has cleared the fault that lasts. */
  clearedAtMs: number | null;
}

/** The stored version is the running one. Once the change has been repeated, that is the wanted one. */
export function* judgeTasks({ cell, site, from, to }: Course, isRepeated: boolean): Generator<string> {
  const isCutShort = cell.change === 'rollback' && cell.interruption?.kind === 'kill the client';
  const wanted = definitionsOf(cell.change === 'rollback' ? from : to, cell.wiring).tasks;
  const describe = ({ id, status, script }): string => `${id} ${status} ${script}`;

  for (const [name, { service, started }] of site.served) {
    const stored = [...service.catalog().tasks.values()];

    for (const task of stored) {
      const running = service.view.runner.isExecuting(task.id) ? started.get(task.id) : undefined;
      const isAsStored = running?.script === task.script && isDeepStrictEqual(running.vars, task.vars);
      if (task.status === 'enabled' && !isAsStored) yield `${name} stores another version of ${task.id} than it runs`;
    }

    const isWanted = String(stored.map(describe).sort()) === String(wanted.map(describe).sort());
    if (isRepeated && !isCutShort && !isWanted) yield `${name} doesn't have the wanted tasks`;

    const shouldRun = from.status === 'enabled' && to.status === 'enabled' && !clients[cell.client].hasGap;
    const runs = [from.id, to.id].some((id) => service.view.runner.isExecuting(id));
    if (shouldRun && !runs) yield `${name} runs no version of the rule`;
  }
}

/** Whatever was left of the change, the rule that somebody else has defined runs and pages. */
export function* judgeOvertaken({ cell, site }: Course): Generator<string> {
  for (const [name, { service }] of site.served) {
    const isIntact = service.catalog().tasks.get(overtaking.id)?.script === scriptOf(overtaking, cell.wiring);
    if (!isIntact || !service.view.runner.isExecuting(overtaking.id)) yield `${name} doesn't run somebody else's rule`;
  }

  const pages = site.pages.filter(({ url }) => url === overtaking.url);
  if (!isShown(pages, site.faults.at(-1))) yield "somebody else's rule doesn't page";
}

export function* judgePages(course: Course): Generator<string> {
  const { cell, site, said, user } = course;
  yield* judgeTwin(course);

  const isSaid = said.some((text) => text.includes('not recorded'));
  // A script with its own handler has no topic, so moving it sends no request.
  const isChange = !isDeepStrictEqual(definitionsOf(course.from, cell.wiring), definitionsOf(course.to, cell.wiring));
  if (cell.isDiskFull && isChange && !isSaid && !user.hasStopped && !cell.interruption)
    yield 'nothing says that the change was not recorded';

  // Which of the two rules pages for the host that they share is not the change's doing.
  const pages = site.pages.filter(({ url, event }) => url !== twinUrl && event.tags['host'] !== 'shared');
  yield* judgePager(
    course,
    pages.filter(({ url }) => url !== globalUrl),
  );
  if (!cell.wiring.hasGlobal) return;

  // A global service is judged like a handler in the script, whose address never changes.
  const versions = course.versions.map((version) => ({ ...version, topic: '', url: globalUrl }));
  const asScript = { ...cell, wiring: { ...cell.wiring, route: 'script' } };
  const globalCourse = { ...course, cell: asScript, versions, from: versions.at(-2), to: versions.at(-1) };
  for (const text of judgePager(
    globalCourse,
    pages.filter(({ url }) => url === globalUrl),
  ))
    yield `global: ${text}`;
}

function* judgePager(course: Course, pages: readonly Page[]): Generator<string> {
  yield* missedFaults(course, pages);

  // A summary has no OK of its own for each host.
  if (course.cell.wiring.route === 'aggregate') return;

  const incidents = grouped(pages, ({ url, event }) => `${event.id} at ${url}`);
  for (const [name, told] of incidents) yield* judgeIncident(course, name, told);

  yield* endedWhileFailing(course, pages);
  yield* missedAfterClear(course, pages);
}

/** The change of one rule must not end the alert of another. */
function* judgeTwin({ site }: Course): Generator<string> {
  const recoveries = site.pages.filter(({ url, event }) => url === twinUrl && event.level === 'OK');
  if (recoveries.some(({ atMs }) => site.isFailing('shared', atMs))) yield 'the other rule has sent a false OK';
}

const hostsOf = ({ event }: Page): readonly string[] => [
  event.tags['host'],
  ...event.series.map(({ tags }) => tags?.['host']),
];

const isPageFor = (page: Page, host: string): boolean => page.event.level !== 'OK' && hostsOf(page).includes(host);

/** Whether a pager has an open incident for this host at that time. */
function isOpenAt(pages: readonly Page[], host: string, atMs: number): boolean {
  const earlier = pages.filter((page) => page.atMs < atMs && hostsOf(page).includes(host));
  const incidents = grouped(earlier, ({ url, event }) => `${event.id} at ${url}`);
  return [...incidents.values()].some((told) => told.at(-1).event.level !== 'OK');
}

/** Whether the fault has paged, or has found its incident still open. */
function isShown(pages: readonly Page[], { host, fromMs }: Fault): boolean {
  return pages.some((page) => page.atMs >= fromMs && isPageFor(page, host)) || isOpenAt(pages, host, fromMs);
}

/** Once the change is over, the pager shows the fault that has lasted through it. */
function* endedWhileFailing(course: Course, pages: readonly Page[]): Generator<string> {
  const { to, said, user, excused, clearedAtMs } = course;
  const isTold = said.some((text) => text.includes('both topics reach may show') && text.includes(':steady'));
  const isRunning = to.status === 'enabled' && (!user.hasStopped || course.from.status === 'enabled');
  if (!isRunning || isTold || excused.some(({ why }) => why === 'refused')) return;

  // The rollback of a move can lose a silenced alert behind `publish` (delivery-guarantees.md#while-a-rule-changes).
  const { change, wiring } = course.cell;
  const isRolledBack = said.some((text) => /has been (restored|taken back)/.test(text));
  if (change === 'topic' && wiring.route === 'publish' && wiring.isSilenced && isRolledBack) return;

  if (!isOpenAt(pages, 'steady', clearedAtMs)) yield 'steady still fails, and no pager shows it';
}

/** Every fault that both versions detect pages. */
function* missedFaults(course: Course, pages: readonly Page[]): Generator<string> {
  for (const fault of course.site.faults) {
    if (!isShown(pages, fault) && isOwed(course, fault)) yield `${fault.host} has failed, and was never paged`;
  }
}

function isOwed({ cell, site, from, to, user, excused }: Course, { host, fromMs }: Fault): boolean {
  const runs = from.status === 'enabled' && to.status === 'enabled';
  const runsInTheEnd = user.hasStopped ? runs : to.status === 'enabled';
  if (host === 'steady') return runsInTheEnd && !excused.some(({ why }) => why === 'refused');

  // Only the app clears what a name has left in a shared script topic (delivery-guarantees.md#while-a-rule-changes).
  const inheritsLevel = cell.wiring.route === 'script' && cell.wiring.isShared && cell.change === 'rename back';
  if (host === 'relapsing') return runsInTheEnd && !(inheritsLevel && cell.client !== 'intent');
  if (!host.startsWith('job')) return host !== 'shared';

  // A rename or another filter empties the windows (rule D32).
  const { hasWindow, route, pager } = cell.wiring;
  if (hasWindow && (from.id !== to.id || from.ignored !== to.ignored)) return false;

  // A script's handlers go with their task. Only the app waits for them, until the user gives their alerts up.
  const waitsForScript = cell.client === 'intent' && !user.hasGivenUp;
  if (route === 'script' && pager !== 'accepts' && from.id !== to.id && !waitsForScript) return false;

  // Without `--clear-alerts`, `apply --prune` deletes a handler whose receiver is down.
  const losesHandler = from.topic !== to.topic || from.id !== to.id;
  if (losesHandler && pager !== 'accepts' && cell.client === 'apply' && !clears(cell)) return false;

  const isExcused = excused.some((excuse) => {
    // A group's owner that has just returned waits before it sends, and the fault may end meanwhile.
    const applies = excuse.why !== 'died' || site.names.length === 1 || route === 'group';
    return applies && excuse.fromMs <= fromMs && fromMs <= excuse.untilMs;
  });
  return runs && !isExcused;
}

const clears = ({ client, answers }: Cell): boolean => clients[client].clears && answers.alerts === 'end';

/** Judges what one pager has been told about one alert. */
function* judgeIncident(course: Course, name: string, told: readonly Page[]): Generator<string> {
  const { cell, site, said, user, excused, clearedAtMs } = course;
  // The OK of a clear may have no tags.
  const host = told.map(({ event }) => event.tags['host']).find(Boolean) ?? told[0].event.id.split(':').at(-1);

  // A group tells of each change in its count, and an alert that was left behind is raised anew.
  const hadTrouble = excused.some(({ why }) => why === 'died' || why === 'refused');
  // So does each name of a rule, if a host fails or a silence ends while the members have different ones.
  const { route, isShared, isSilenced } = cell.wiring;
  const isSentUnderBoth = host.startsWith('job') || (isSilenced && host === 'steady');
  const hasTwoNames = course.from.id !== course.to.id && !isShared && isSentUnderBoth;
  // A rule sends its open alerts anew if it gets another topic or address, and a global service hears that too.
  const isSentAnew = told[0].url === globalUrl && ['topic', 'destination'].includes(cell.change);
  const mayRepeat = hadTrouble || isSentAnew || hasTwoNames || route === 'group' || isLeftBehind(course, host);
  const isDoubled = told.some(
    ({ event }, index) => event.level !== 'OK' && told[index - 1]?.event.level === event.level,
  );
  if (isDoubled && !mayRepeat) yield `${name} was paged twice`;

  // An earlier change in the row has always ended its alerts.
  const mayClear = clears(cell) || (course.versions.length > 2 && clients[cell.client].clears);
  for (const { atMs, event } of told) {
    const isChosen = atMs >= clearedAtMs ? host === 'steady' : mayClear && isLeftBehind(course, host);
    if (event.level === 'OK' && site.isFailing(host, atMs) && !isChosen) yield `${name} got a false OK`;
  }

  const isOpen = told.at(-1).event.level !== 'OK';
  const lastWords = said.findLast((text) => new RegExp(`:${host}\\b`).test(text));
  const isNamed = (lastWords !== undefined && !lastWords.includes('were cleared')) || isBeyondClient(course, host);
  const isAccepted = (user.hasStopped || user.hasGoneOn) && isLeftBehind(course, host);
  if (isOpen && !isNamed && !isAccepted && !excused.some(({ why }) => why === 'refused')) yield `${name} is still open`;
}

/** Whether this is one of the alerts that a client can't know to be left behind (delivery-guarantees.md#while-a-rule-changes). */
function isBeyondClient(course: Course, host: string): boolean {
  const { change, client, wiring, interruption } = course.cell;
  const { knows } = clients[client];
  if (knows === 'nothing' || wiring.hasTwin) return isLeftBehind(course, host) || change === 'destination';

  // A script's alert vanishes with its task, so nobody sees one that opens just before that.
  const isUnseen = wiring.route === 'script' || course.said.some((text) => text.includes('has opened meanwhile may'));
  const hasOpenedMeanwhile = isUnseen && host.startsWith('job') && isLeftBehind(course, host);
  if (client === 'intent') return hasOpenedMeanwhile;

  // A repeat finds the task as wanted. Only a deleted task's alerts are found again, by the handler that they keep.
  const isForgotten = interruption?.kind === 'kill the client' && !(change === 'delete' && client === 'apply');
  if (isForgotten && host.startsWith('job') && isLeftBehind(course, host)) return true;

  const hasOtherAddress = course.from.url !== course.to.url && wiring.route !== 'script';
  return hasOtherAddress || hasOpenedMeanwhile;
}

/** Whether one of the changes leaves this host's alert without a task that can end it. */
function isLeftBehind({ cell, versions }: Course, host: string): boolean {
  const differs = (part: keyof Version): boolean => versions.some((version) => version[part] !== versions[0][part]);

  const hasOtherScriptTopic = cell.wiring.route === 'script' && (differs('id') || differs('url'));
  const isIgnored = versions.some(({ ignored }) => ignored === host);
  return differs('status') || differs('idPrefix') || differs('topic') || hasOtherScriptTopic || isIgnored;
}

/** A lasting fault pages again after Clear. */
function* missedAfterClear({ cell, site, to, user, clearedAtMs }: Course, pages: readonly Page[]): Generator<string> {
  // The play doesn't know which alert to clear then.
  if (user.hasStopped) return;

  // If the alert returns before its group has sent the OK, the pager still shows it (delivery-guarantees.md#while-a-rule-changes).
  const ofNewTopic = pages.filter(({ event }) => event.id.startsWith(`${to.topic}:`));
  const last = ofNewTopic.findLast((page) => hostsOf(page).includes('steady') && site.isFailing('steady', page.atMs));
  if (cell.wiring.route === 'group' && last?.url === to.url && isPageFor(last, 'steady')) return;

  const since = pages.filter(({ atMs }) => atMs >= clearedAtMs);
  if (to.status === 'enabled' && !since.some((page) => isPageFor(page, 'steady')))
    yield 'steady still fails after Clear, and was not paged again';
}
