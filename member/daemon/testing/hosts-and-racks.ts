/** A task with handlers, a group and a silence, and a receiver that compares a cluster with a standalone member. */
import { onTestFinished } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import type { MemberApi } from './member-api.ts';

export const hostsTask = {
  id: 'down',
  script: `stream|from().measurement('m').groupBy('host', 'rack')|alert().id('{{ index .Tags "host" }}')
    .crit(lambda: "v" > 0).stateChangesOnly().topic('hosts')`,
};

/** Adds the handlers, which post to `url`, and silences the host `silenced`. Returns the silence's ID. */
export async function setUpAlerts(api: MemberApi, url: string): Promise<string | undefined> {
  for (const topic of ['hosts', 'racks'])
    await api.post(`/alerts/topics/${topic}/handlers`, { id: 'rx', kind: 'post', options: { url } });
  const options = { by: ['rack'], topic: 'racks', wait: '1s', interval: '1s' };
  await api.post('/alerts/topics/hosts/handlers', { id: 'g', kind: 'group', options, match: `"rack" == 'r1'` });
  await api.post('/alerts/silences', { match: { id: 'silenced' }, for: '1h', reason: 'new disks', author: 'ada' });
  return (await api.get<{ silences: { id: string }[] }>('/alerts/silences')).silences[0]?.id;
}

export interface Receiver {
  readonly url: string;
  /** The accepted events, as `ID LEVEL`, for the paths `/cluster` and `/alone`. */
  readonly told: Record<string, string[]>;
  isDown: boolean;
}

export async function openReceiver(): Promise<Receiver> {
  const server = await standIn(({ path, body }) => {
    if (receiver.isDown) return { status: 503, body: '' };
    const { id, level, previousLevel } = JSON.parse(body);
    // A group's updates depend on its owner's timers.
    if (level !== previousLevel || !id.startsWith('hosts:')) receiver.told[path]?.push(`${id} ${level}`);
    return { body: '' };
  });
  onTestFinished(() => server.close());
  const receiver: Receiver = { url: server.url, told: { '/cluster': [], '/alone': [] }, isDown: false };
  return receiver;
}
