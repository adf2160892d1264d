/** Host calls for the lab's data: generated sample data, data that the user writes, and InfluxDB subscriptions. */
import type { FollowSource } from '../../contract/jobs/follow.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { RecentWrite, RequestInput, RequestOutput } from '../../contract/requests.ts';
import { recentDataLimitChars } from '../../contract/sample-data.ts';
import { inSequence, shellWord, commandLine, curl } from '../../contract/shell-word.ts';
import { readCopySource } from '../../deploy/lab/copy-record.ts';
import { dropSubscriptions, readSubscriptions } from '../../lab/data/influx-subscriptions.ts';
import { recentInInflux } from '../../lab/data/influx-recent.ts';
import { askInflux } from '../../watch/subscriptions.ts';
import type { Lab } from '../../lab/lab.ts';
import { failure, type LabError } from '../../lab/lab-error.ts';
import { apiOf } from '../../lab/lab-context.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';
import { unsubscribe } from '../../lab/data/unsubscribe.ts';
import { addInflux } from '../../lab/data/add-influx.ts';
import { findInfluxd } from '../../lab/data/influx-process.ts';
import { sampleSeries } from '../../lab/data/sample-series.ts';

const listedMeasurements = 200;

export function dataCalls(lab: Lab): CallGroup<'data'> {
  return {
    'data.incident': async ({ host, incident }) => valueOf(await lab.faults.incident(host, incident)),
    'data.shape': async ({ host, shape, afterSeconds }) => {
      const after = afterSeconds === 0 ? '' : ` --after ${afterSeconds}s`;
      const line = `kapacitor-lab data ${shellWord(host)} ${shape}${after}`;
      valueOf(await lab.act(line, async ({ data }) => data.shape(host, shape, afterSeconds)));
      return null;
    },
    'data.series': async (input) => valueOf(await lab.faults.series(input)) ?? null,
    'data.pause': async ({ paused }) => {
      valueOf(await lab.faults.pauseData({ isPaused: paused }));
      return null;
    },
    'data.influxHint': async () => {
      const found = findInfluxd();
      return found.ok ? null : found.error;
    },
    'data.addInflux': async () => valueOf(await lab.act('kapacitor-lab up --data spawn', addInflux)) ?? null,
    'data.taken': async () => lab.running?.data.taken ?? [],
    'data.write': (input) => write(lab, input),
    'data.recent': async (wanted) => ({ writes: valueOf(await recentWrites(lab, wanted)) }),
    'data.latest': async () => {
      const without = sampleSeries(lab.store.state.data);
      const latest = (await lab.running?.data.points.ask('latest', { count: listedMeasurements, without })) ?? ok([]);
      return valueOf(latest.ok ? latest : failure('unknown', latest.error));
    },
    'data.copiedFrom': async () => readCopySource(lab.plan.dir),
    'data.followCost': async (source) =>
      valueOf(await lab.act(followLine('cost', source), ({ data }) => data.production.estimate(source))),
    'data.follow': async (source) =>
      source === null
        ? (valueOf(await lab.act('kapacitor-lab follow stop', async ({ data }) => ok(data.production.stop()))) ?? null)
        : valueOf(await lab.act(followLine('start', source), ({ data }) => data.production.start(source))),
    'data.subscriptions': async ({ url }) => valueOf(await readSubscriptions(lab, url)),
    'data.dropSubscriptions': async (input) => ({ dropped: valueOf(await dropSubscriptions(lab, input)) }),
    'data.unsubscribe': async ({ destination }) => ({ dropped: valueOf(await unsubscribe(lab, destination)) }),
  };
}

/**
 * If the lab uses the user's own InfluxDB, the host can't see what that server sends to the members, so it queries
 * InfluxDB for recent data.
 */
async function recentWrites(
  { running, plan }: Lab,
  wanted: RequestInput<'data.recent'>,
): Promise<Result<RecentWrite[], LabError>> {
  const own = (await running?.data.points.ask('recent', { ...wanted, length: recentDataLimitChars })) ?? ok([]);
  if (!own.ok) return failure('unknown', own.error);
  if (running === null || plan.data.kind !== 'url') return own;
  const { url } = plan.data;
  const found = await recentInInflux((statement) => askInflux(url, statement), wanted.seconds, wanted.measurements);
  return found.ok ? ok([...found.value, ...own.value]) : failure('unreachable', found.error);
}

/** The journal keeps this line, so it has no part of the address that can hold a login. */
function followLine(action: string, { influx, tags, skipVerify }: FollowSource): string {
  const url = URL.canParse(influx) ? new URL(influx) : null;
  const flags = [
    ...Object.entries(tags).flatMap((pair) => ['--tag', pair.join('=')]),
    ...(skipVerify ? ['--skipVerify'] : []),
  ];
  return commandLine(
    'kapacitor-lab',
    'follow',
    action,
    '--influx',
    url === null ? 'URL' : url.origin + url.pathname,
    ...flags,
  );
}

const shownLineLength = 2_000;

async function write(lab: Lab, input: RequestInput<'data.write'>): Promise<RequestOutput<'data.write'>> {
  const { members, db, rp, lines } = input;
  const place = new URLSearchParams({ db, rp }).toString();
  const body = lines.length > shownLineLength ? '@lines.txt' : lines.trimEnd();
  const command = inSequence(
    lab.plan.members
      .filter(({ name }) => members.includes(name))
      .map((member) => commandLine(curl, `${apiOf(member)}/kapacitor/v1/write?${place}`, '--data-binary', body)),
  );
  const sent = await lab.act(
    command,
    async ({ data }) => ok(await data.points.write(input)),
    (results) => results.find(({ error }) => error !== null)?.error ?? null,
  );
  return valueOf(sent);
}
