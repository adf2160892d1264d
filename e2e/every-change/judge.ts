/** Judges a change at the pagers, and by what the members store and run. Each result is a sentence about a violation. */
import { isDeepStrictEqual } from 'node:util';
import { grouped } from '../../member/base/grouped.ts';
import { clients } from './clients.ts';
import type { Cell } from './play.ts';
import { changes, definitionsOf, twinUrl, type Version } from './rules.ts';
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

export function* judgePages(course: Course): Generator<string> {
  yield* judgeTwin(course);

  // Which of the two rules pages for the host that they share is not the change's doing.
  const pages = course.site.pages.filter(({ url, event }) => url !== twinUrl && event.tags['host'] !== 'shared');
  yield* missedFaults(course, pages);

  // A summary has no OK of its own for each host.
  if (course.cell.wiring.route === 'aggregate') return;

  const incidents = grouped(pages, ({ url, event }) => `${event.id} in ${event.topic} at ${url}`);
  for (const [name, told] of incidents) yield* judgeIncident(course, name, told);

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

/** Every fault that both versions detect pages. */
function* missedFaults(course: Course, pages: readonly Page[]): Generator<string> {
  for (const fault of course.site.faults) {
    const isPaged = pages.some((page) => isPageFor(page, fault.host));
    if (!isPaged && isOwed(course, fault)) yield `${fault.host} has failed, and was never paged`;
  }
}

function isOwed({ cell, site, from, to, excused }: Course, { host, fromMs }: Fault): boolean {
  const runs = from.status === 'enabled' && to.status === 'enabled';
  if (host === 'steady') return to.status === 'enabled' && !excused.some(({ why }) => why === 'refused');
  if (!host.startsWith('job')) return host !== 'shared';

  // A rename or another filter empties the windows (rule D32), and a script's handlers go with its version.
  const { hasWindow, route, pager } = cell.wiring;
  if (hasWindow && (from.id !== to.id || from.ignored !== to.ignored)) return false;
  if (route === 'script' && pager !== 'accepts') return false;

  // Without clearing alerts, a client deletes a handler whose receiver is down.
  const losesHandler = from.topic !== to.topic || from.id !== to.id;
  if (losesHandler && pager !== 'accepts' && !clients[cell.client].clears) return false;

  const isExcused = excused.some((excuse) => {
    // A group's owner that has just returned waits before it sends, and the fault may end meanwhile.
    const applies = excuse.why !== 'died' || site.names.length === 1 || route === 'group';
    return applies && excuse.fromMs <= fromMs && fromMs <= excuse.untilMs;
  });
  return runs && !isExcused;
}

/** Judges what one pager has been told about one alert. */
function* judgeIncident(course: Course, name: string, told: readonly Page[]): Generator<string> {
  const { cell, site, said, excused, clearedAtMs } = course;
  const client = clients[cell.client];
  const host = told[0].event.tags['host'];

  // A group tells of each change in its count, and an alert that was left behind is raised anew.
  const hadTrouble = excused.some(({ why }) => why === 'died' || why === 'refused');
  // So does each name of a rule, if a host fails or a silence ends while the members have different ones.
  const { route, isShared, isSilenced } = cell.wiring;
  const isSentUnderBoth = host.startsWith('job') || (isSilenced && host === 'steady');
  const hasTwoNames = course.from.id !== course.to.id && !isShared && isSentUnderBoth;
  const mayRepeat = hadTrouble || hasTwoNames || route === 'group' || isLeftBehind(course, host);
  const isDoubled = told.some(
    ({ event }, index) => event.level !== 'OK' && told[index - 1]?.event.level === event.level,
  );
  if (isDoubled && !mayRepeat) yield `${name} was paged twice`;

  for (const { atMs, event } of told) {
    const isChosen = atMs >= clearedAtMs ? host === 'steady' : client.clears && isLeftBehind(course, host);
    if (event.level === 'OK' && site.isFailing(host, atMs) && !isChosen) yield `${name} got a false OK`;
  }

  const isOpen = told.at(-1).event.level !== 'OK';
  const lastWords = said.findLast((text) => new RegExp(`:${host}\\b`).test(text));
  const isNamed = (lastWords !== undefined && !lastWords.includes('were cleared')) || isBeyondClient(course, host);
  // A script's old address goes with its version (delivery-guarantees.md#while-a-rule-changes).
  const isOldAddress = route === 'script' && told[0].url !== course.to.url;
  if (isOpen && !isNamed && !isOldAddress && !excused.some(({ why }) => why === 'refused'))
    yield `${name} is still open`;
}

/** Whether this is one of the alerts that a client can't know to be left behind (delivery-guarantees.md#while-a-rule-changes). */
function isBeyondClient(course: Course, host: string): boolean {
  const { change, client, wiring, interruption } = course.cell;
  const { knows } = clients[client];
  if (knows === 'nothing' || wiring.hasTwin) return isLeftBehind(course, host) || change === 'destination';

  // A script's alert vanishes with its task, so nobody sees one that opens just before that.
  const isUnseen = wiring.route === 'script' || course.said.some((text) => text.includes('has opened meanwhile may'));
  const hasOpenedMeanwhile = isUnseen && host.startsWith('job') && isLeftBehind(course, host);

  // The handlers of a rule's two names retry separately, so an OK can overtake its page.
  const hasTwoHandlers = wiring.route === 'by task name' && course.from.id !== course.to.id;
  if (hasTwoHandlers && wiring.pager === 'is down' && host.startsWith('job')) return true;
  if (knows === 'filters') return hasOpenedMeanwhile;

  // A repeat finds the task as wanted. Only a deleted task's alerts are found again, by the handler that they keep.
  const isForgotten = interruption?.kind === 'kill the client' && !(change === 'delete' && client === 'apply');
  if (isForgotten && host.startsWith('job') && isLeftBehind(course, host)) return true;

  return change === 'destination' || (change === 'filter' && host === 'dropped') || hasOpenedMeanwhile;
}

/** Whether one of the changes leaves this host's alert without a task that can end it. */
function isLeftBehind({ cell }: Course, host: string): boolean {
  const versions: readonly Version[] = changes[cell.change];
  const differs = (part: keyof Version): boolean => versions.some((version) => version[part] !== versions[0][part]);

  const hasOtherScriptTopic = cell.wiring.route === 'script' && (differs('id') || differs('url'));
  const isIgnored = versions.some(({ ignored }) => ignored === host);
  return differs('status') || differs('idPrefix') || differs('topic') || hasOtherScriptTopic || isIgnored;
}

/** A lasting fault pages again after Clear. */
function* missedAfterClear({ cell, site, to, clearedAtMs }: Course, pages: readonly Page[]): Generator<string> {
  // If the alert returns before its group has sent the OK, the pager still shows it (delivery-guarantees.md#while-a-rule-changes).
  const ofNewTopic = pages.filter(({ event }) => event.id.startsWith(`${to.topic}:`));
  const last = ofNewTopic.findLast((page) => hostsOf(page).includes('steady') && site.isFailing('steady', page.atMs));
  if (cell.wiring.route === 'group' && last?.url === to.url && isPageFor(last, 'steady')) return;

  const since = pages.filter(({ atMs }) => atMs >= clearedAtMs);
  if (to.status === 'enabled' && !since.some((page) => isPageFor(page, 'steady')))
    yield 'steady still fails after Clear, and was not paged again';
}
