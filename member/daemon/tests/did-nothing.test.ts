/** A command that did nothing says so on standard error, and still succeeds. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Connection } from '../../cli/client/connection.ts';
import { kapacitor } from '../../cli/kapacitor-program.ts';
import { memberCommand } from '../../cli/member-command.ts';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { influxSection } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const commands = { ...kapacitor.commands, member: memberCommand };

async function start(config = '') {
  const { api } = await members.startNew(config);
  const connection = new Connection({ url: new URL(api.url).origin, skipVerify: false, userAgent: 'test' });
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  const warned = () => stderr.mock.calls.map(([text]) => text).join('');
  const run = async (line: string, interrupted = new AbortController().signal) => {
    const [name, ...args] = line.split(' ');
    const printed: string[] = [];
    stderr.mockClear();
    await commands[name].run({ connection, out: (text) => printed.push(text), interrupted }, args);
    return { out: printed.join('').trim(), err: warned() };
  };
  await api.define({ id: 't', script: 'stream|from()' });
  return { api, run, warned };
}

test('enable and disable warn only if they change no task', async () => {
  const { api, run } = await start();
  await api.define({ id: 'u', script: 'stream|from()' });
  expect((await run('enable *')).err).toContain('the tasks are already enabled');
  expect((await run('reload t')).err).toBe('');
  expect((await run('disable t')).err).toBe('');
  expect((await run('disable t')).err).toContain('the task is already disabled');
  expect((await run('enable *')).err).toBe('');
});

test('ending a silence twice, and adding a member twice, warn the second time', async () => {
  const [{ run }, { member }] = await Promise.all([start(), members.startNew()]);
  const { out: id } = await run('silence add -topic x -for 1h -reason test');
  for (const line of [`silence end ${id}`, `member add ${member.listening.rpc}`]) {
    expect((await run(line)).err).toBe('');
    expect((await run(line)).err).toContain('nothing was changed');
  }
});

test('a replay warns if it had no points', async () => {
  const series = [];
  const influx = await standIn(() => ({ body: JSON.stringify({ results: [{ series }] }) }));
  onTestFinished(() => influx.close());
  const { api, run } = await start(influxSection([influx.url], { 'disable-subscriptions': true }));
  await api.define({ id: 'r', script: 'stream|from()', dbrps: [{ db: 'd', rp: 'r' }] });
  const line = 'replay-live query -task r -query SELECT\tv\tFROM\td.r.m';
  expect((await run(line)).err).toContain('no points');
  series.push({ name: 'm', columns: ['time', 'v'], values: [['2026-03-02T00:00:00Z', 1]] });
  expect((await run(line)).err).toBe('');
});

test('watch warns about an unknown task', async () => {
  const { run, warned } = await start();
  const stop = new AbortController();
  // An interruption while it connects is an error, which doesn't matter here.
  const ended = Promise.allSettled([run('watch later', stop.signal)]);
  await expect.poll(warned).toContain('there is no task "later"');
  stop.abort();
  await ended;
});

test("member add names the newcomer's handlers that the cluster doesn't take", async () => {
  const [{ api, run }, other] = await Promise.all([start(), members.startNew()]);
  for (const one of [api, other.api])
    await one.post('/alerts/topics/cpu/handlers', { id: 'h', kind: 'post', options: { url: one.url } });
  expect((await run(`member add ${other.member.listening.rpc}`)).err).toMatch(/are not used: cpu\/h$/m);
});
