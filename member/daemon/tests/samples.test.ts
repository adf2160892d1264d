/** Runs the examples in `resources/samples` on a real member. The results must be the same as with Kapacitor 1.5.4. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { standIn, type StandIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';
import type { MemberApi } from '../testing/member-api.ts';
import { influxSection } from '../testing/member-process.ts';
import { playBatch, playStream, readSample } from '../testing/play-sample.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

describe('stream samples', () => {
  let api: MemberApi;
  let inbox: StandIn;

  beforeAll(async () => {
    ({ api } = await members.startNew());
    inbox = await standIn(() => ({ body: '' }));
  });
  afterAll(() => inbox.close());

  test.each(['threshold', 'relative-change', 'error-rate'])('%s', async (name) => {
    const sample = readSample(name);
    const { alerts } = await playStream(api, sample, inbox, false);
    expect(alerts).toEqual(sample.expectedAlerts);
  });

  // Points are sent at their original pace, because a deadman alert depends on the clock. If the machine stalls for
  // more than half the deadman's interval, a host appears silent even though the data has no gap. In that case the
  // sample is played again.
  test('deadman', async () => {
    const sample = readSample('deadman');
    let played = await playStream(api, sample, inbox, true);
    for (let again = 0; again < 2 && played.longestGapMs > 1_000; again++) {
      // Use a new member, because topic state would carry over from the previous attempt.
      const another = await members.startNew();
      played = await playStream(another.api, sample, inbox, true);
    }
    expect(played.alerts.slice(0, 2)).toMatchObject(sample.expectedAlerts);
  }, 120_000);
});

test('dead-rack pages once for all hosts', async () => {
  const read = (file: string): string =>
    readFileSync(new URL(`../../../resources/samples/dead-rack/${file}`, import.meta.url), 'utf8');
  const [{ api }, pager] = [await members.startNew(), await standIn(() => ({ body: '' }))];
  onTestFinished(() => pager.close());
  const { options, ...handler } = parse(read('group.yaml'));
  await api.post('/alerts/topics/racks/handlers', { id: 'pager', kind: 'post', options: { url: pager.url } });
  await api.post('/alerts/topics/hosts/handlers', { ...handler, options: { ...options, wait: '2s', 'ok-wait': '2s' } });
  await api.post('/tasks', { id: 'ping', script: read('script.tick'), status: 'enabled' });
  for (const [index, file] of ['data.lp', 'up.lp'].entries()) {
    await api.write(read(file), { db: 'telegraf', rp: 'autogen' });
    await until(
      () => pager.asked,
      ({ length }) => length > index,
    );
  }
  const id = 'hosts:by-rack:rack=r1';
  expect(pager.asked.map(({ body }) => JSON.parse(body))).toMatchObject([
    {
      id,
      level: 'CRITICAL',
      message: 'rack=r1 is CRITICAL: 40 alerts (web-01, web-02, web-03, web-04, web-05 and 35 more)',
    },
    { id, level: 'OK', message: 'rack=r1 is OK: all alerts have recovered', recoverable: true },
  ]);
});

describe.skipIf(!hasInfluxd)('batch samples with a real influxd (skipped when none is on PATH)', () => {
  test('downsampling', async () => {
    const influxd = await startInfluxd();
    onTestFinished(() => influxd.dispose());
    const { api } = await members.startNew(influxSection([influxd.url], { 'disable-subscriptions': true }));
    const sample = readSample('downsampling');
    expect(await playBatch(api, sample, influxd)).toBe(sample.expectedPoints);
  });
});
