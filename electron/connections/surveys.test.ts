import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { fetchFiring, originalsText } from '../command/run-lab/originals-text.ts';
import { aConnection } from '../contract/testing/states.ts';
import { outlookOf } from '../contract/verdict/failover-outlook.ts';
import { verdictOf, verdictText } from '../contract/verdict/verdict.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { StateStore } from '../watch/state-store.ts';
import { askInflux } from '../watch/subscriptions.ts';
import { readRaised } from './raised-alerts.ts';
import { RemoteCluster } from './remote-cluster.ts';
import { Surveys } from './surveys.ts';
import { recordedOriginals } from './testing/recorded-originals.ts';

afterEach(() => void vi.useRealTimers());

/** The servers are called `a` and `b` in the returned members. */
async function surveyed({ hasInflux = true, failures = {} } = {}) {
  const recorded = await recordedOriginals();
  for (const [path, statuses] of Object.entries(failures)) recorded.servers[1].failures.set(path, [...statuses]);
  const settings = aConnection({ urls: recorded.servers.map(({ url }) => url), login: 'none' });
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({ settings, secrets: {}, store, onNoticed: () => undefined });
  onTestFinished(() => {
    cluster.close();
    recorded.stop();
  });
  if (!hasInflux) recorded.influx.stop();
  await store.until(() => cluster.isKnown, 60_000);
  vi.useFakeTimers({ toFake: ['Date'] });
  await new Surveys({ store, cluster, influxAccess: () => ({}) }).readNow(async (ms) =>
    vi.setSystemTime(Date.now() + ms),
  );
  const members = store.state.members.map((one, index) => ({ ...one, name: 'ab'[index], seenAt: Date.now() }));
  return { ...recorded, cluster, members };
}

const linesOf = (members) =>
  verdictOf({ members, topics: [] }).problems.map(({ weight, text }) => `${weight}: ${text}`);

test('judges each task of an original from its counters', async () => {
  const [{ survey }] = (await surveyed()).members;
  expect(Object.fromEntries(survey.tasks.map(({ name, findings }) => [name, findings[0].cause]))).toEqual({
    'CPU high': 'unverified',
    'Queue age': 'failing',
    batch_denied: 'failing',
    batch_empty: 'waiting',
    batch_full: 'unverified',
    dead: 'stopped',
    deadman: 'unverified',
    differs: 'unverified',
    hides_errors: 'waiting',
    jobs: 'waiting',
    lonely: 'unverified',
    renamed: 'failing',
    some_errors: 'unverified',
    unheard: 'unheard',
    writes_lost: 'output-lost',
  });
});

test('names each trouble once, shows no login, and only reads', async () => {
  const { members, servers, influx } = await surveyed();
  expect(linesOf(members)).toMatchInlineSnapshot(`
    [
      "failing: 1 task is stopped with an error: dead.",
      "failing: 1 task is failing on every query: batch_denied.",
      "failing: 2 tasks are failing on every point: Queue age, renamed.",
      "at-risk: 1 task differs between the servers: differs.",
      "at-risk: InfluxDB fails to send jobs.autogen to a, at the address 127.0.0.1:8087.",
      "at-risk: InfluxDB has no subscription that sends jobs.autogen to b.",
      "at-risk: 1 task runs only on a: lonely.",
      "at-risk: 1 task is losing every write to InfluxDB: writes_lost.",
      "unknown: a and b do not report deliveries.",
      "note: Both servers send every alert of 8 tasks.",
      "note: InfluxDB also sends points to a subscriber that is not one of these servers: 127.0.0.1:8087.",
      "note: 3 tasks have had no data to alert on yet: batch_empty, hides_errors, jobs.",
      "note: The topic test has no handler.",
    ]
  `);
  expect(JSON.stringify(members)).not.toContain('s3cr3t');
  expect(
    servers.flatMap(({ asked }) => asked).filter((line) => !line.startsWith('GET ') || /logs|backup/.test(line)),
  ).toEqual([]);
  expect(influx.asked.filter((line) => !line.includes('q=SHOW'))).toEqual([]);
});

test('is at best unknown, because deliveries are invisible', async () => {
  const [one] = (await surveyed()).members;
  expect(verdictText(verdictOf({ members: [{ ...one, survey: { ...one.survey, warnings: [] } }], topics: [] }))).toBe(
    'It is unknown whether alerts get through. No broken rule was found; this server does not report deliveries.',
  );
});

test('one bad subscription of the only server stops only some alerts', async () => {
  const words = (await surveyed()).members.map((one) => {
    const warnings = one.survey.warnings.filter(({ code }) => code.startsWith('subscription-'));
    return verdictOf({ members: [{ ...one, survey: { ...one.survey, warnings } }], topics: [] }).words;
  });
  expect(words).toEqual(['Some alerts can’t be raised', 'Some alerts can’t be raised']);
});

test('names the tasks that stop with a server, before and after it has failed', async () => {
  const [a, b] = (await surveyed({ hasInflux: false })).members;
  const lossesOf = (name: string, members) => outlookOf(name, { members, topics: [] }, new Map()).losses;
  expect([lossesOf('a', [a, b]), lossesOf('b', [a, b])]).toEqual([['These tasks would stop: lonely.'], []]);
  const after = [{ ...a, process: 'unreachable' }, b];
  expect(linesOf(after).filter((line) => line.includes('not responding'))).toEqual([
    'failing: a is not responding, and 1 task runs nowhere else: lonely.',
  ]);
  expect(originalsText(after, { alerts: [], isWhole: true })).toContain('Firing: unknown');
  expect(lossesOf('b', after)).toEqual([
    'No other server is responding.',
    expect.stringMatching(/^These tasks would stop: .*CPU high/),
  ]);
});

test('status lists what is firing and what there is, and says that InfluxDB is out of reach', async () => {
  const { members, cluster } = await surveyed({ hasInflux: false });
  const text = originalsText(members, await fetchFiring(cluster.reached(() => undefined).reached));
  expect(text).toContain('CRITICAL CPU high-host=web-1 (CPU high)');
  expect(text).toMatch(/^a +1\.5\.4 .* 15 +\d\.\d$/m);
  expect(text).toContain(
    'Databases: telegraf.autogen (14 tasks), jobs.autogen (1 task)\nServices: slack (11 tasks), post (2 tasks)',
  );
  expect(text.match(/subscriptions were not checked/g)).toHaveLength(1);
  expect(linesOf(members).join()).not.toContain('subscri');
});

test('reads what a rule of Chronograf has raised', async () => {
  const { influx, stop } = await recordedOriginals();
  onTestFinished(stop);
  const { value } = await readRaised((statement) => askInflux(influx.url, statement), {
    fromMs: 0,
    untilMs: 1,
    offset: 0,
  });
  const alert = { rule: 'CPU high', id: 'CPU high-host=web-1', tags: { host: 'web-1' } };
  expect(value).toMatchObject({
    next: null,
    events: ['CRITICAL', 'OK', 'CRITICAL'].map((level) => ({ ...alert, level })),
  });
  expect(value.events[1].durationMs).toBeCloseTo(value.events[1].at - value.events[2].at, -1);
});

test('reads each event once, even if thousands have the same time', async () => {
  const rows = Array.from({ length: 3_000 }, (_, index) => [
    new Date(index < 300 ? 9 : index < 2_800 ? 5 : 1).toISOString(),
    String(index),
    'OK',
  ]);
  const ask = async (statement: string) => {
    const [until, limit, offset] = /< (\d+)ms .* LIMIT (\d+) OFFSET (\d+)/.exec(statement).slice(1).map(Number);
    const values = rows.filter(([time]) => Date.parse(time) < until).slice(offset, offset + limit);
    return { ok: true, value: [{ columns: ['time', 'alertID', 'level'], values }] };
  };
  const ids = [];
  for (let next = { fromMs: 0, untilMs: 10, offset: 0 }; next !== null;) {
    const { value } = await readRaised(ask, next);
    ids.push(...value.events.map(({ id }) => id));
    next = value.next;
  }
  expect(ids).toEqual(rows.map(([, id]) => id));
});

const always = (status: number) => Array.from({ length: 1_000 }, () => status);

test.for([
  ['/cluster', always(502), 'it does not say whether it is in a cluster: HTTP status 502'],
  ['/config', always(502), 'its alert services are unknown: HTTP status 502'],
  ['/alerts/topics/ops/handlers', always(502), 'the handlers of ops are unknown: HTTP status 502'],
])('a failed read of %s leaves it unknown whether a server may stop', async ([path, statuses, error]) => {
  const { members } = await surveyed({ failures: { [path]: statuses } });

  expect(members[1].survey.error).toBe(error);
  expect(members[1].survey.tasks.map(({ name }) => name)).toContain('Queue age');
  expect(outlookOf('b', { members, topics: [] }, new Map()).doubts).toContain('The tasks of b are not known.');
});

test.for([
  ['/cluster', 'fails once', [502]],
  ['/cluster', 'is blocked', always(403)],
  ['/config', 'fails throughout the first round', [502, 502]],
  ['/config', 'is blocked', always(403)],
  ['/alerts/topics/ops/handlers', 'fails once in each round', [502, 404, 502]],
  ['/alerts/topics/ops/handlers', 'is blocked', always(403)],
])('a survey is complete although %s %s', async ([path, , statuses]) => {
  const { members } = await surveyed({ failures: { [path]: statuses } });

  expect(members[1].survey).toMatchObject({ isOriginal: true, error: null });
});

test.for([
  ['three times', [502, 502, 502], null],
  ['always', always(502), 'it is unknown which InfluxDB the server uses: HTTP status 502'],
])('asks again which InfluxDB a server uses, if that fails %s', async ([, statuses, influxError]) => {
  const { members } = await surveyed({ failures: { '/config/influxdb': statuses } });

  expect(members[1].survey).toMatchObject({ error: null, influxError });
});
