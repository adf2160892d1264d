/** What a member has while commands and screens are timed: rules, a handler, and an open alert for each host. */
import { dbrps, type Subject } from './case.ts';
import { bodiesOf, percent, type Report } from './points.ts';

export const ruleOf = (measurement: string): string => `stream
    |from()
        .measurement('${measurement}')
        .groupBy('host')
    |alert()
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .crit(lambda: "v" >= 0.0)
        .stateChangesOnly()
        .topic('t')
`;

export interface Size {
  readonly rules: number;
  readonly hosts: number;
}

export const sizeOf = (scale: number): Size => ({ rules: 20 * scale, hosts: 100 * scale });

interface Filling {
  readonly scale: number;
  readonly seed: number;
  readonly receiver: string;
}

/** Adds what the member lacks for this size. Only `rule_0` gets points. */
export async function fillEstate(
  member: Pick<Subject, 'call' | 'write'>,
  { scale, seed, receiver }: Filling,
): Promise<void> {
  const listed = JSON.stringify(await member.call('GET', '/tasks?pattern=rule_*&fields=id&limit=1000'));
  for (let index = 0; index < sizeOf(scale).rules; index++) {
    const task = { id: `rule_${index}`, type: 'stream', dbrps, script: ruleOf(`m${index}`), status: 'enabled' };
    if (!listed.includes(`"${task.id}"`)) await member.call('POST', '/tasks', task);
  }

  // Each change of the size has a handler of its own, because a second one with the same ID is refused.
  const handler = { id: `pager_${Math.floor(scale)}`, kind: 'post', options: { url: receiver } };
  await member.call('POST', '/alerts/topics/t/handlers', handler);

  // Without a time, a point is current, and so is its alert in the history.
  const line = ({ host, draw }: Report) => `m0,host=h${host} v=${percent(draw)}`;
  for (const body of bodiesOf({ hosts: sizeOf(1).hosts, rounds: 1, linesPerRequest: 1_000, line }, scale, seed))
    await member.write(body);
}
