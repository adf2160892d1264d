/** What `status` prints of InfluxData's servers beside the problems: the same as the app's first screen. */
import { mergeFiring } from '../../member/api/firing-account.ts';
import { ageText } from '../../member/base/duration.ts';
import { withRuleNames } from '../../member/base/rule-name.ts';
import { onOneLine } from '../../member/base/terminal-text.ts';
import { toHostResult } from '../contract/api-answers.ts';
import { readFiring } from '../contract/firing.ts';
import type { LabMember } from '../contract/state.ts';
import { isEnabled, pointsPerSecond, unseenTexts, usesOf } from '../contract/survey.ts';
import type { ReachedMember } from '../deploy/server/reached-member.ts';
import { table } from './human.ts';

const mostAlerts = 10;

/** `isWhole` is false if a server or one of its topics could not be read. */
export async function firingOn(reached: readonly Pick<ReachedMember, 'name' | 'api'>[]) {
  const reading = { now: Date.now(), onProgress: () => undefined };
  const all = await Promise.all(
    reached.map(async ({ name, api }) => ({
      name,
      read: await readFiring({ ...reading, get: (request) => api.send(request).then(toHostResult) }, null, Infinity),
    })),
  );
  const lists = new Map(all.flatMap(({ name, read }) => (read.ok ? [[name, read.value] as const] : [])));
  const topics = [...lists.values()].flatMap((list) => [...(list.topics?.values() ?? [])]);
  return {
    alerts: mergeFiring(lists).map(({ topic, id, level }) => ({ topic, id, level })),
    isWhole: lists.size === reached.length && topics.every(({ alerts }) => alerts !== null),
  };
}

function surveyedName(members: readonly LabMember[], id: string): string | undefined {
  return members.flatMap(({ survey }) => survey?.tasks.find((task) => task.id === id) ?? [])[0]?.name;
}

export function originalsText(
  members: readonly LabMember[],
  { alerts, isWhole }: Awaited<ReturnType<typeof firingOn>>,
): string {
  const surveys = members.flatMap(({ survey }) => survey ?? []);
  const used = (what: 'databases' | 'services'): string =>
    usesOf(surveys, what)
      .map(([name, count]) => `${name} (${count === 1 ? '1 task' : `${count} tasks`})`)
      .join(', ') || 'none';
  const isKnown = isWhole && members.every(({ process }) => process === 'running');
  const doubtful = alerts.length === 0 ? 'unknown; nothing in what could be read' : `at least ${alerts.length}`;
  const firing = [
    `Firing: ${isKnown ? alerts.length || 'nothing' : doubtful}`,
    ...alerts.slice(0, mostAlerts).map(({ level, id, topic }) => `${level} ${id} (${topic})`),
    ...(alerts.length > mostAlerts ? [`and ${alerts.length - mostAlerts} more`] : []),
  ].map((line) => onOneLine(withRuleNames(line, (id) => surveyedName(members, id))));
  const rest = [
    ...members.flatMap(({ name, reason }) => (reason === null ? [] : `${name}: ${reason}`)),
    `Databases: ${used('databases')}`,
    `Services: ${used('services')}`,
    ...unseenTexts(surveys),
  ];
  const servers = table([['Server', 'Version', 'Up', 'Tasks', 'Points/s'], ...members.map(serverRow)]);
  return ['', firing.join('\n  '), '', servers, '', ...rest.map(onOneLine)].join('\n');
}

function serverRow({ name, survey }: LabMember): readonly string[] {
  const { server, tasks } = survey ?? {};
  const cells = [
    name,
    server?.version,
    server?.startedAt && `about ${ageText(Date.now() - server.startedAt)}`,
    tasks?.filter(isEnabled).length,
    pointsPerSecond(survey)?.toFixed(1),
  ];
  return cells.map((cell) => onOneLine(String(cell ?? '-')));
}
