import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { criticalEvent as event } from '../../io/testing/critical-event.ts';
import { loadConfig } from '../../config/config.ts';
import { createLog } from '../../io/log/log.ts';
import { createAlertHandlers } from './alert-handlers.ts';
import type { HttpSender, OutgoingRequest } from '../../io/senders/http-sender.ts';

test("a stored event that is handled while the member starts is sent with the member's ID, and so are later ones", async () => {
  const loaded = loadConfig({ file: '', dataDirWithoutFile: '/data', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  const sent: (string | undefined)[] = [];
  const sender = {
    exchange: ({ headers }: OutgoingRequest) => {
      sent.push(headers['X-Kapacitor-Member']);
      return Promise.resolve({ status: 204, headers: {}, body: '' });
    },
  } as unknown as HttpSender;
  const sink = { write: (line: string) => sent.push(line), close: () => Promise.resolve() };
  let memberId = '';
  const handlers = createAlertHandlers({
    sender,
    config: () => loaded.value.config,
    memberId: () => memberId,
    apiUrl: 'http://127.0.0.1/kapacitor/v1',
    logger: createLog({ sink, level: 'error', now: () => 0 }),
  });
  const post = { topic: 't', id: 'inbox', kind: 'post', options: { url: 'http://127.0.0.1:1/' }, match: '' };
  const attempt = (): Promise<void> => new Promise((resolve) => handlers.port.attempt(post, event, () => resolve()));
  const first = attempt();
  memberId = 'member-1';
  await first;
  await attempt();
  expect(sent).toEqual(['member-1', 'member-1']);
});

test('close() waits for a delivery that is in progress', async () => {
  const loaded = loadConfig({ file: '', dataDirWithoutFile: '/data', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  let respond = (): void => undefined;
  const response = new Promise((resolve) => (respond = () => resolve({ status: 204, headers: {}, body: '' })));
  const sink = { write: () => undefined, close: () => Promise.resolve() };
  const handlers = createAlertHandlers({
    sender: { exchange: () => response } as unknown as HttpSender,
    config: () => loaded.value.config,
    memberId: () => 'member-1',
    apiUrl: 'http://127.0.0.1/kapacitor/v1',
    logger: createLog({ sink, level: 'error', now: () => 0 }),
  });
  const post = { topic: 't', id: 'inbox', kind: 'post', options: { url: 'http://127.0.0.1:1/' }, match: '' };
  const order: string[] = [];
  handlers.port.attempt(post, event, () => order.push('delivered'));
  const closed = handlers.close(60_000).then(() => order.push('closed'));
  await nextTurn();
  respond();
  await closed;
  expect(order).toEqual(['delivered', 'closed']);
});
