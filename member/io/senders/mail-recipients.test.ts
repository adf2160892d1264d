/** A mail server that answers differently for each recipient, or late (RFC 5321, sections 4.2.1 and 4.5.3.2). */
import { expect, onTestFinished, test, vi } from 'vitest';
import { utc } from '../../base/time/time-zone.ts';
import { loadConfig } from '../../config/config.ts';
import { HandlerRunner } from '../../handlers/handlers.ts';
import { criticalEvent } from '../testing/critical-event.ts';
import { mailServer } from '../testing/mail-server.ts';
import { createHandlerPorts } from './handler-ports.ts';
import { createHttpSender } from './http-sender.ts';

async function mailing(replies: Record<string, string[]>) {
  const { port, ...server } = await mailServer(replies);
  const ports = createHandlerPorts(createHttpSender());
  onTestFinished(() => ports.close());
  const file = `data_dir = "/d"\n[smtp]\nenabled = true\nhost = "127.0.0.1"\nport = ${port}\nfrom = "K <k@x>"`;
  const { config } = loadConfig({ file, dataDirWithoutFile: '', environment: {}, flags: {} }).value;
  const runner = new HandlerRunner(ports, {
    config,
    endpoints: [],
    apiUrl: '',
    memberId: null,
    zone: utc,
    inbox: null,
  });
  const spec = { id: 'h', topic: 't', kind: 'smtp', options: { to: ['a@x', 'On Call <b@X>', 'c@x'] }, match: '' };
  const eventAt = (timeNs: bigint) => ({ ...criticalEvent, timeNs, message: String(timeNs) });
  const send = (timeNs = 1n, ...later: bigint[]) =>
    runner.run(spec, { ...eventAt(timeNs), following: later.map(eventAt) }, 20_000);
  return { ...server, send, attempt: () => runner.run(spec, criticalEvent, null) };
}

test('retries only the deferred recipient', async () => {
  const { got, send } = await mailing({ b: ['450 later', '451 still busy'] });
  expect([(await send()).kind, (await send()).kind, await send()]).toEqual(['unavailable', 'unavailable', null]);
  expect(got).toEqual(['a', 'c', 'b']);
});

test('reports a refused recipient, and lets no other owner repeat the mail', async () => {
  const { got, send } = await mailing({ b: ['550 no such user'] });
  expect(await send()).toEqual({
    kind: 'refused',
    message: 'smtp refused the alert: b@x got "550 no such user"; it accepted the mail for 2 more',
  });
  expect(got).toEqual(['a', 'c']);
});

test('still reports the refused recipients after the deferred one has the mail', async () => {
  const { got, send } = await mailing({ a: ['550 no'], b: ['450 later'], c: ['550 no'] });
  expect((await send()).kind).toBe('unavailable');
  expect(await send()).toMatchObject({ kind: 'refused', message: expect.stringMatching(/a@x .* c@x /) });
  expect(got).toEqual(['b']);
});

test("sends the alert's next event to everybody, although the last one was never completed", async () => {
  const { got, send } = await mailing({ b: ['450 later'] });
  await send(1n);
  expect(await send(2n)).toBeNull();
  expect(got).toEqual(['a', 'c', 'a', 'b', 'c']);
});

test('sends later mails ahead to the others, and everybody gets each mail once and in order', async () => {
  const { subjects, send } = await mailing({ b: ['450 later', '450 later', '450 later'] });
  expect(await send(1n)).toMatchObject({ kind: 'unavailable', isPartial: true });
  await send(1n, 2n);
  await send(1n, 2n, 3n);
  expect(subjects).toEqual({ a: ['1', '2', '3'], c: ['1', '2', '3'] });
  expect([await send(1n, 2n, 3n), await send(2n), await send(3n)]).toEqual([null, null, null]);
  expect(subjects).toEqual({ a: ['1', '2', '3'], b: ['1', '2', '3'], c: ['1', '2', '3'] });
});

test('repeats a mail that was sent ahead if a late one comes before it', async () => {
  const { subjects, send } = await mailing({ b: ['450 later', '450 later'] });
  await send(1n, 3n);
  await send(1n, 2n, 3n);
  expect(subjects.a).toEqual(['1', '3', '2', '3']);
});

/** Sockets stay real. Waiting for one must not move the clock, as `vi.waitFor` would. */
async function withOwnClock(replies: Record<string, string[]>) {
  const server = await mailing(replies);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const reach = async (isReached: () => boolean) => {
    while (!isReached()) await new Promise(setImmediate);
  };
  return { ...server, reach };
}

test('waits for a server that confirms a mail after nine minutes', async () => {
  const { attempt, got, reach, sayLate } = await withOwnClock({ '.': [''] });
  const result = attempt();
  await reach(() => got.length > 0);
  await vi.advanceTimersByTimeAsync(9 * 60_000);
  sayLate('250 queued');
  expect(await result).toBeNull();
});

test('gives up on the confirmation after ten minutes, and only the retry has the same Message-ID', async () => {
  const { attempt, got, messageIds, reach } = await withOwnClock({ '.': [''] });
  const result = attempt();
  await reach(() => got.length > 0);
  await vi.advanceTimersByTimeAsync(10 * 60_000);
  expect(await result).toMatchObject({ kind: 'timeout' });

  expect([await attempt(), await attempt()]).toEqual([null, null]);
  expect(messageIds).toEqual([expect.stringMatching(/^<[\w.-]+@x>$/), messageIds[0], expect.any(String)]);
  expect(messageIds[2]).not.toBe(messageIds[0]);
});

test.each(['MAIL', 'DATA'])('gives up on an answer to %s after 30 s, and hangs up', async (command) => {
  const replies = { [command]: [''] };
  const { attempt, connections, reach } = await withOwnClock(replies);
  const result = attempt();
  await reach(() => replies[command].length === 0);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await result).toMatchObject({ kind: 'timeout' });
  await reach(() => connections.open === 0);
});
