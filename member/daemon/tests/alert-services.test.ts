/**
 * Tests alert services on a real member: configuring them through the API, testing them, and adding them to every task.
 */
import { createServer } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { standIn, type StandIn } from '../../io/autoscale/testing/stand-in.ts';
import { freePorts } from '../../io/testing/free-ports.ts';
import { until } from '../../io/testing/until.ts';
import type { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
let slack: StandIn;
let api: MemberApi;

beforeAll(async () => {
  slack = await standIn(() => ({ body: 'ok' }));
  ({ api } = await members.startNew());
});
afterAll(() => slack.close());

const texts = (): readonly unknown[] =>
  slack.asked.map(({ body }) => (JSON.parse(body) as { attachments: { text: string }[] }).attachments[0]?.text);

test('a service test uses the configuration as defaults, validates its options and sends a real message', async () => {
  const tested = async (options: object) => (await api.ask('POST', '/service-tests/slack', options)).text;
  expect(await tested({})).toBe('{"success":false,"message":"service is not enabled"}\n');
  await api.post('/config/slack/', { set: { enabled: true, url: slack.url, channel: '#lab' } });
  expect(await api.get('/service-tests/slack')).toMatchObject({ options: { channel: '#lab' } });
  expect(await tested({ message: 'hello' })).toBe('{"success":true,"message":""}\n');
  expect(texts()).toEqual(['hello']);
  expect((await api.ask('POST', '/service-tests/slack', { level: 'loud' })).status).toBe(400);
  expect((await api.ask('POST', '/service-tests/smtp', { to: 'a@b' })).status).toBe(400);
});

test('a global service gets every state change from a task that names no handler', async () => {
  slack.asked.length = 0;
  await api.post('/config/slack/', { set: { enabled: true, url: slack.url, global: true } });
  const alert = '|alert()\n        .message(\'{{ .Level }}\')\n        .crit(lambda: "v" > 1)';
  await api.define({ id: 't', script: `stream\n    |from()\n    ${alert}` });
  await api.write('m v=2 1000000000\nm v=2 2000000000\nm v=0 3000000000');
  await until(texts, (sent) => sent.length >= 2);
  expect(texts()).toEqual(['CRITICAL', 'OK']);
});

test("an MQTT broker that does not answer can't be enabled", async () => {
  const set = { enabled: true, url: 'tcp://127.0.0.1:1' };
  expect((await api.ask('POST', '/config/mqtt/default', { set })).status).toBe(500);
  expect(await api.get('/config/mqtt/default')).toMatchObject({ options: { enabled: false } });
});

test('an endpoint with an invalid template is refused, and nothing changes', async () => {
  const set = { 'alert-template': '{{ .X' };
  expect((await api.ask('POST', '/config/httppost/example', { set })).status).toBe(500);
  expect(await api.get('/config/httppost/example')).toMatchObject({ options: { 'alert-template': '' } });
});

test('a member loads the code for mail, MQTT, SNMP and Kafka only with the first message', async () => {
  vi.stubEnv('NODE_DEBUG', 'module');
  onTestFinished(() => void vi.unstubAllEnvs());
  const started = await members.startNew('[smtp]\nenabled = true\nfrom = "a@b"\nto = ["a@b"]\nport = 1');
  const requests = /(?<=REQUEST \.\/protocols\/)[\w-]+/g;
  const loaded = (): readonly string[] => [...new Set(started.member.log().match(requests))];
  // Defining a task with a handler does not load the handler's library. That happens only when the handler gets its
  // first event.
  const alert = "|alert()\n        .crit(lambda: \"v\" > 1)\n        .topic('t')\n        .mqtt('t')";
  await started.api.define({ id: 't', script: `stream\n    |from()\n    ${alert}` });
  await started.api.write('m v=0 1000000000');
  expect(loaded()).toEqual([]);
  expect((await started.api.ask('POST', '/service-tests/smtp', {})).text).toContain('ECONNREFUSED');
  expect(loaded()).toEqual(['nodemailer']);
});

test('with handler-retry-for, an alert reaches a receiver that was down, whatever its protocol', async () => {
  const [port = 0] = await freePorts(1);
  const sensu = `[sensu]\nenabled = true\naddr = "127.0.0.1:${port}"`;
  const started = await members.startNew(`[alert]\nhandler-retry-for = "1m"\n${sensu}`);
  const alert = '|alert()\n        .id(\'e\')\n        .crit(lambda: "v" > 1)\n        .sensu()';
  await started.api.define({ id: 't', script: `stream\n    |from()\n    ${alert}` });
  await started.api.write('m v=2 1000000000');
  await until(() => started.member.log().includes('check addr in [sensu] of the configuration'));
  const received: string[] = [];
  const receiver = createServer((socket) => {
    // A member that closes or is killed before it has read the answer resets the connection.
    socket.on('error', (error) => expect(error).toMatchObject({ code: expect.stringMatching(/ECONNRESET|EPIPE/) }));
    socket.on('data', (piece: Buffer) => {
      received.push(piece.toString());
      socket.end('ok');
    });
  });
  await new Promise<void>((resolve) => receiver.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void receiver.close());
  await until(() => received.length > 0);
  expect(received.map((text) => JSON.parse(text) as unknown)).toMatchObject([{ name: 'e', status: 2 }]);
});
