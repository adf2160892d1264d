import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { dropStatement, dropSubscription, fetchSentCounts, sentKey, fetchSubscriptionsTo } from './subscriptions.ts';

/** The fake InfluxDB's responses, keyed by the beginning of the statement. */
let answers: Record<string, { status: number; body: string }> = {};
let asked: string[] = [];
let server: Server;
let url = '';

beforeEach(async () => {
  [answers, asked] = [{}, []];
  server = createServer((request, response) => {
    const statement = new URL(request.url ?? '', 'http://x').searchParams.get('q') ?? '';
    asked.push(statement);
    const found = Object.entries(answers).find(([begin]) => statement.startsWith(begin))?.[1];
    response.writeHead(found?.status ?? 404).end(found?.body ?? '');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(() => new Promise((resolve) => server.close(resolve)));

const listed = (values: readonly unknown[][]): { status: number; body: string } => {
  const columns = ['retention_policy', 'name', 'mode', 'destinations'];
  return { status: 200, body: JSON.stringify({ results: [{ series: [{ name: 'telegraf', columns, values }] }] }) };
};

describe('subscriptions to an address', () => {
  test('finds only those that send to this address and nowhere else', async () => {
    answers['SHOW'] = listed([
      ['autogen', 'kapacitor-a', 'ANY', ['http://127.0.0.1:9092']],
      ['autogen', 'kapacitor-b', 'ANY', ['http://127.0.0.1:9095']],
      ['autogen', 'shared', 'ALL', ['http://127.0.0.1:9095', 'http://127.0.0.1:9092']],
      ['week', 'kapacitor-b', 'ANY', ['http://127.0.0.1:9095']],
    ]);
    expect(await fetchSubscriptionsTo(url, 'http://127.0.0.1:9095')).toEqual({
      ok: true,
      value: [
        { database: 'telegraf', retentionPolicy: 'autogen', name: 'kapacitor-b' },
        { database: 'telegraf', retentionPolicy: 'week', name: 'kapacitor-b' },
      ],
    });
  });

  test('quotes names in the DROP statement', async () => {
    const odd = { database: 'a b', retentionPolicy: 'r"p', name: 'k\\x' };
    answers['DROP'] = { status: 200, body: '{"results":[{}]}' };
    expect(await dropSubscription(url, odd)).toEqual({ ok: true, value: undefined });
    expect(asked).toEqual([dropStatement(odd)]);
    expect(asked).toEqual(['DROP SUBSCRIPTION "k\\\\x" ON "a b"."r\\"p"']);
  });

  test('adds up what a subscription has sent to all its destinations', async () => {
    const row = (destination: string, points: number) => ({
      name: 'subscriber',
      tags: { database: 'telegraf', retention_policy: 'autogen', name: 'k', destination },
      columns: ['createFailures', 'pointsWritten', 'writeFailures'],
      values: [[0, points, 2]],
    });
    const total = { name: 'subscriber', columns: ['createFailures', 'pointsWritten'], values: [[0, 99]] };
    const series = [total, row('a', 30), row('b', 12)];
    answers['SHOW STATS'] = { status: 200, body: JSON.stringify({ results: [{ series }] }) };
    const key = sentKey({ database: 'telegraf', retentionPolicy: 'autogen', name: 'k' });
    expect([...(await fetchSentCounts(url))]).toEqual([[key, { points: 42, failures: 4 }]]);
    answers['SHOW STATS'] = { status: 403, body: '{"error":"not allowed"}' };
    expect((await fetchSentCounts(url)).size).toBe(0);
  });

  test('errors name the statement when there is no answer, an unexpected one or a refusal', async () => {
    const errorOf = async (): Promise<string> => {
      const found = await fetchSubscriptionsTo(url, 'x');
      return found.ok ? '' : found.error;
    };
    expect(await errorOf()).toBe('InfluxDB responded to SHOW SUBSCRIPTIONS with status 404: ');
    answers['SHOW'] = { status: 200, body: '<html>' };
    expect(await errorOf()).toBe('InfluxDB responded to SHOW SUBSCRIPTIONS with status 200: <html>');
    answers['SHOW'] = { status: 200, body: '{"results":[{"error":"not allowed"}]}' };
    expect(await errorOf()).toBe('InfluxDB refused SHOW SUBSCRIPTIONS: not allowed');
    expect(await fetchSubscriptionsTo('http://127.0.0.1:1', 'x')).toMatchObject({
      ok: false,
      error: expect.stringContaining('is not responding'),
    });
  });
});
