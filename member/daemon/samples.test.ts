/** Runs the examples in `resources/samples` on a real member. The results must be the same as with Kapacitor 1.5.4. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { standIn, type StandIn } from '../shell/autoscale/testing/stand-in.ts';
import { hasInfluxd, startInfluxd } from './testing/influxd-process.ts';
import type { MemberApi } from './testing/member-api.ts';
import { influxSection } from './testing/member-process.ts';
import { playBatch, playStream, readSample } from './testing/play-sample.ts';
import { useMembers } from './testing/use-members.ts';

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

describe.skipIf(!hasInfluxd)('batch samples with a real influxd (skipped when none is on PATH)', () => {
  test('downsampling', async () => {
    const influxd = await startInfluxd();
    onTestFinished(() => influxd.dispose());
    const { api } = await members.startNew(influxSection([influxd.url], { 'disable-subscriptions': true }));
    const sample = readSample('downsampling');
    expect(await playBatch(api, sample, influxd)).toBe(sample.expectedPoints);
  });
});
