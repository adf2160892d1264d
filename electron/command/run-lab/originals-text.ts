/** What `status` prints of InfluxData's servers beside the problems: the same as the app's first screen. */
import { mergeFiring } from '../../../member/api/firing-account.ts';
import { ageText } from '../../../member/base/time/duration.ts';
import { withRuleNames } from '../../../member/base/rules/rule-name.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { toHostResult } from '../../contract/api-answers.ts';
import { readFiring, unreadTopicsText } from '../../contract/firing.ts';
import type { LabMember } from '../../contract/state.ts';
import { isEnabled, pointsPerSecond, unseenTexts, usesOf } from '../../contract/survey.ts';
import type { ReachedMember } from '../../deploy/server/reached-member.ts';
import { table } from '../output/human.ts';

const mostAlerts = 10;

/** Reads the open alerts of all servers. `isWhole` is false if a server or one of its topics could not be read. */
export async function fetchFiring(reached: readonly Pick<ReachedMember, 'name' | 'api'>[]) {
  const reading = { now: Date.now(), onProgress: () => undefined };
  const answers = await Promise.all(
    reached.map(async ({ name, api }) => ({
      name,
      read: await readFiring({ ...reading, get: (request) => api.send(request).then(toHostResult) }, null, Infinity),
    })),
  );

  const lists = new Map(answers.flatMap(({ name, read }) => (read.ok ? [[name, read.value] as const] : [])));
  const topics = [...lists.values()].flatMap((list) => [...(list.topics ?? [])]);
  const unreadTopics = [...new Set(topics.flatMap(([id, { alerts }]) => (alerts === null ? id : [])))];
  return {
    alerts: mergeFiring(lists).map(({ topic, id, level }) => ({ topic, id, level })),
    isWhole: lists.size === reached.length && unreadTopics.length === 0,
    ...(unreadTopics.length > 0 && { unreadTopics }),
  };
}

type FiringAlerts = Awaited<ReturnType<typeof fetchFiring>>;

/** Lists the open alerts, the servers, and the databases and services that their tasks use. */
export function originalsText(members: readonly LabMember[], firing: FiringAlerts): string {
  const surveys = members.flatMap(({ survey }) => survey ?? []);
  const servers = table([['Server', 'Version', 'Up', 'Tasks', 'Points/s'], ...members.map(serverRow)]);
  const notes = [
    ...members.flatMap(({ name, reason }) => (reason === null ? [] : `${name}: ${reason}`)),
    `Databases: ${usesText(usesOf(surveys, 'databases'))}`,
    `Services: ${usesText(usesOf(surveys, 'services'))}`,
    ...unseenTexts(surveys),
  ];

  return ['', firingText(members, firing), '', servers, '', ...notes.map(onOneLine)].join('\n');
}

function firingText(members: readonly LabMember[], { alerts, isWhole, unreadTopics }: FiringAlerts): string {
  const isComplete = isWhole && members.every(({ process }) => process === 'running');
  const lines = [`Firing: ${firingCount(alerts.length, isComplete)}`];
  for (const { level, id, topic } of alerts.slice(0, mostAlerts)) lines.push(`${level} ${id} (${topic})`);
  if (alerts.length > mostAlerts) lines.push(`and ${alerts.length - mostAlerts} more`);
  if (unreadTopics !== undefined) lines.push(unreadTopicsText(unreadTopics));

  const tasks = members.flatMap(({ survey }) => survey?.tasks ?? []);
  const ruleName = (id: string): string | undefined => tasks.find((task) => task.id === id)?.name;
  return lines.map((line) => onOneLine(withRuleNames(line, ruleName))).join('\n  ');
}

function firingCount(count: number, isComplete: boolean): string {
  if (isComplete) return count === 0 ? 'nothing' : String(count);
  return count === 0 ? 'unknown; nothing in what could be read' : `at least ${count}`;
}

function usesText(uses: readonly (readonly [name: string, taskCount: number])[]): string {
  const entries = uses.map(([name, count]) => (count === 1 ? `${name} (1 task)` : `${name} (${count} tasks)`));
  return entries.join(', ') || 'none';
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
