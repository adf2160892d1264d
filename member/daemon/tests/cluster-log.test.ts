import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { MemberStatus, Observation } from '../../base/cores/observation.ts';
import { memberId } from '../../base/cluster/ids.ts';
import type { LogEvent } from '../../io/log/log-event.ts';
import { createLog } from '../../io/log/log.ts';
import { logfmtLine } from '../../io/log/log-text.ts';
import { until } from '../../io/testing/until.ts';
import { ClusterLog } from '../../io/log/cluster-log.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
afterEach(() => void vi.useRealTimers());

const event = { topic: 'cpu', event: 'host=a', level: 'CRITICAL', eventTime: '2026-01-01T00:00:00Z', key: 'k' };
const takeover: Observation = { kind: 'owner-took-over', ...event, rank: 1, waitedMs: 10_000, silent: ['b'] };

/**
 * Sets up the cluster log of member `a`. Pass observations to `tell`; the resulting log lines appear in `lines`,
 * without timestamps.
 */
function told(other: { status: MemberStatus } = { status: 'dead' }): {
  readonly tell: (observation: Observation) => void;
  readonly lines: string[];
} {
  const lines: string[] = [];
  const log = createLog({
    sink: { write: () => undefined, close: () => Promise.resolve() },
    level: 'info',
    now: () => 0,
  });
  log.listen(
    (line: LogEvent) =>
      void lines.push(
        logfmtLine(line)
          .trim()
          .replace(/^ts=\S+ /, ''),
      ),
  );
  let tell: (observation: Observation) => void = () => undefined;
  const member = (id: string, status: MemberStatus) => ({
    id,
    gossip: `${id}:9090`,
    rpc: `${id}:9091`,
    api: `${id}:9092`,
    roles: ['worker'],
    status,
    incarnation: 1,
    since: '',
  });
  const observations = {
    after: () => [],
    subscribe: () => () => undefined,
    add: () => undefined,
    watch: (listener: typeof tell) => {
      tell = listener;
      return () => undefined;
    },
  };
  const clusterView = () => ({
    state: 'initialized' as const,
    'cluster-id': 'c',
    'member-id': 'a',
    members: [member('a', 'alive'), member('b', other.status)],
  });
  const clusterLog = new ClusterLog({ memberId: memberId('a'), clusterView, observations }, log);
  onTestFinished(() => clusterLog.dispose());
  return { tell, lines };
}

test('a burst of takeovers gives one line at once, then one per minute with a count', () => {
  vi.useFakeTimers();
  const { tell, lines } = told();
  for (let i = 0; i < 500; i++) tell(takeover);
  expect(lines).toEqual([
    'lvl=info msg="took over an alert" reason="b:9091 is dead" topic=cpu event="host=a" waited=10s',
  ]);
  vi.advanceTimersByTime(61_000);
  tell(takeover);
  vi.advanceTimersByTime(300_000);
  expect(lines.slice(1)).toEqual([
    'lvl=info msg="again: took over an alert" reason="b:9091 is dead" count=499',
    'lvl=info msg="again: took over an alert" reason="b:9091 is dead" count=1',
  ]);
});

test('gives the new reason when a member dies soon after a restart', () => {
  const other: { status: MemberStatus } = { status: 'left' };
  const { tell, lines } = told(other);
  tell(takeover);
  other.status = 'dead';
  tell(takeover);
  expect(lines).toEqual([expect.stringContaining('b:9091 has stopped'), expect.stringContaining('b:9091 is dead')]);
});

test('logs a second delivery with its cause, and a lost alert as an error', () => {
  const { tell, lines } = told();
  tell({ kind: 'delivered-twice', ...event, by: ['a', 'b'], cause: 'delay-ran-out' });
  tell({ kind: 'publications-dropped', reason: 'retention', count: 12 });
  expect(lines).toEqual([
    'lvl=info msg="an alert was sent twice" cause=delay-ran-out by=a:9091,b:9091 topic=cpu event="host=a"',
    'lvl=error msg="alerts were dropped" reason=retention count=12',
  ]);
});

test('logs who joined and who was removed, and by whom', () => {
  const { tell, lines } = told();
  tell({ kind: 'member-added', member: 'b', by: 'a' });
  tell({ kind: 'member-removed', member: 'b', by: 'a' });
  expect(lines).toEqual([
    'lvl=info msg="member joined the cluster" member=b address=b:9091 by=a:9091',
    'lvl=info msg="member was removed from the cluster" member=b address=b:9091 by=a:9091',
  ]);
});

test('does not log routine events in a healthy cluster', () => {
  const { tell, lines } = told();
  tell({ kind: 'probe-acked', member: 'b', seqNo: 1, via: 'direct', roundTripMs: 1 });
  tell({ kind: 'status', member: 'c', status: 'alive', previous: null, from: null, incarnation: 1 });
  tell({ kind: 'published', ...event, task: 't', name: 'cpu', duration: '0', tags: {}, owners: ['a'] });
  tell({ kind: 'handled', ...event, rank: 0, latencyMs: 1 });
  expect(lines).toEqual([]);
});

const clusterLines = (log: string): readonly string[] =>
  log.split('\n').flatMap((line) => /msg=(.*) service=cluster/.exec(line)?.[1]?.replaceAll('"', '') ?? []);

test("a surviving member's log describes a failover in a few lines", async () => {
  const settings = '[alert]\nredundancy = 2\ndelay-per-member = "1s"';
  const started = await Promise.all([1, 2, 3].map(() => members.startNew(settings)));
  const [founder, ...others] = started;
  if (founder === undefined) throw new Error('three members');
  for (const { member } of others) await founder.api.post('/cluster/members', { rpc: member.listening.rpc });
  await founder.api.post('/alerts/topics/cpu/handlers', {
    id: 'file',
    kind: 'log',
    options: { path: join(founder.folder.dir, 'alerts.log') },
  });
  const script =
    "stream\n    |from()\n        .measurement('m')\n    |alert()\n        .crit(lambda: \"v\" > 0)\n        .topic('cpu')\n";
  for (const { api } of started) await api.define({ id: 't', script });
  const { topics } = await founder.api.get<{ topics: { owners: { id: string }[] }[] }>('/cluster/topics');
  const [first, second] = (topics[0]?.owners ?? []).map(({ id }) =>
    started.find(({ member }) => member.listening.memberId === id),
  );
  if (first === undefined || second === undefined) throw new Error('two owners');
  const before = clusterLines(second.member.log()).length;

  await first.member.end('SIGKILL');
  for (const one of started) if (one !== first) await one.api.write('m v=1 1000000000');
  await until(
    () => second.member.log(),
    (log) => log.includes('member is dead'),
  );
  await members.start(first.folder);
  await until(
    () => second.member.log(),
    (log) => log.includes('member is back'),
  );
  const address = first.member.listening.rpc;
  expect(second.member.log()).toContain(
    `msg="member is dead" service=cluster member=${first.member.listening.memberId} address=${address}`,
  );
  const lines = clusterLines(second.member.log()).slice(before);
  // The takeover and a failed probe both take about a second, so either may come first.
  expect(lines.slice(0, 2).toSorted()).toEqual(['member is not responding and is now suspect', 'took over an alert']);
  expect(lines.slice(2)).toEqual(['member is dead', 'member is back']);
});

test("a member started on a copy of a running member's data always exits and says why; the original warns and continues", async () => {
  const original = await members.startNew();
  const other = await members.startNew();
  await original.api.post('/cluster/members', { rpc: other.member.listening.rpc });
  await original.member.end('SIGTERM');
  const copy = await members.folder();
  cpSync(join(original.folder.dir, 'data'), join(copy.dir, 'data'), { recursive: true });
  const member = await members.start(original.folder);
  const address = member.listening.rpc;
  // The exit status tells systemd not to restart the duplicate member.
  const reason = new RegExp(`ended with 3:[^]*run: the member at ${address} is running and has the same member ID`);
  await expect(members.start(copy)).rejects.toThrow(reason);
  await expect(members.start(copy)).rejects.toThrow(reason);
  const text = `the member at 127.0.0.1:${copy.ports.rpc} has the same member ID as this one`;
  await original.api.shows('/cluster', new RegExp(text.replaceAll('.', '\\.')));
  await until(
    () => member.log(),
    (log) => log.includes(text),
  );
  await other.api.shows('/cluster', new RegExp(`"rpc":\\s*"${address}"`));
});
