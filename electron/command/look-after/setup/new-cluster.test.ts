import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { standIn } from '../../../../member/io/autoscale/testing/stand-in.ts';
import { loadFolder } from './load-folder.ts';
import { parseConfig } from './member-config.ts';
import { planCluster } from './new-cluster.ts';
import { readTakeover } from './takeover.ts';

const resources = join(import.meta.dirname, '../../../../resources');
const rows = (columns, values) => ({ body: JSON.stringify({ results: [{ series: [{ columns, values }] }] }) });

/** Answers as an InfluxDB with these databases. Each is true if Telegraf writes to it. */
function influxWith(databases) {
  return ({ path }) => {
    const query = new URL(path, 'http://influxdb').searchParams.get('q');
    expect(query).toMatch(/^(SHOW|SELECT \* FROM) /);
    if (query === 'SHOW DATABASES') return rows(['name'], [['_internal'], ...Object.keys(databases).map((db) => [db])]);
    if (query.startsWith('SHOW RETENTION')) return rows(['name', 'default'], [['autogen', true]]);

    const [, db] = /FROM "(\w+)"/.exec(query) ?? [];
    return databases[db] ? rows(['time'], [[0]]) : { body: '{"results":[{}]}' };
  };
}

/** Plans a cluster on loopback. With `typed`, there is a terminal in which the user types those answers. */
async function plan({ from, place, variables, typed, answer = influxWith({ telegraf: true }) }) {
  const influx = await standIn(answer);
  const warnings = [];
  const interview = {
    variables: {
      INFLUX_URL: influx.url,
      INFLUX_USERNAME: '',
      KAPACITOR_PASSWORD: 'secret',
      HEARTBEAT_URL: 'https://switch.invalid',
      ...variables,
    },
    ask: typed === undefined ? null : async () => typed.shift(),
    warn: (text) => warnings.push(text),
  };
  const takeover = from === undefined ? null : readTakeover(`data_dir = "/data"\n${from}`).value;

  const planned = await planCluster(
    { name: 'prod', servers: ['127.0.0.11', '127.0.0.12'], takeover, place },
    interview,
  );
  await influx.close();
  if (!planned.ok) return { error: planned.error };

  const { files } = loadFolder(planned.value.load, resources);
  return {
    files,
    paths: Object.keys(files).toSorted(),
    warnings,
    config: parseConfig(planned.value.config).value.config,
  };
}

const pager = '[pagerduty2]\nenabled = true\nrouting-key = "key"\n';
const slack = '[slack]\nenabled = true\nurl = "https://chat.invalid"\n';
const globalSlack = `${slack}global = true\ndefault = true\n`;
const deadman = '[deadman]\nglobal = true\n';

describe('a new cluster', () => {
  it('reads the database in which Telegraf has its data', async () => {
    const { files } = await plan({ answer: influxWith({ telegraf: false, metrics: true }) });
    expect(files['tasks/disk_full.tick']).toContain('dbrp "metrics"."autogen"');
  });

  it('warns of each receiver that it lacks, and has no handler or heartbeat for it', async () => {
    const { paths, warnings } = await plan({ variables: { HEARTBEAT_URL: '' } });
    expect(paths.filter((path) => /handlers|heartbeat/.test(path))).toEqual([]);
    expect(warnings).toEqual(["dead man's switch", 'no pager', 'no chat'].map((text) => expect.stringContaining(text)));
  });

  it("only warns if InfluxDB's answer is useless, and hides the login in it", async () => {
    const answer = ({ headers }) => ({ status: 502, body: `bad gateway for ${headers.authorization}` });
    const { warnings } = await plan({ answer, variables: { INFLUX_USERNAME: 'root', INFLUX_PASSWORD: 'hunter22' } });
    expect(warnings[0]).toMatch(/are unknown: .*status 502: bad gateway for Basic \*+$/);
  });

  it("warns of InfluxDB's other HTTPS subscribers, without their logins", async () => {
    const destinations = ['https://joe:secret@old:9092', 'http://plain:9092', 'https://127.0.0.11:9092'];
    const answer = (request) =>
      request.path.includes('SUBSCRIPTIONS')
        ? rows(['name', 'destinations'], [['kapacitor-1', destinations]])
        : influxWith({ telegraf: true })(request);
    expect((await plan({ answer })).warnings[0]).toContain('over HTTPS to old:9092. Its option ca-certs replaces');
  });

  it('is refused with a login that may not subscribe', async () => {
    const { error } = await plan({ answer: () => ({ status: 403, body: '{}' }) });
    expect(error).toContain("does not let this user manage subscriptions; give an admin's login");
  });

  it('asks again after a mistake, without repeating it', async () => {
    const typed = ['key', 'hooks.invalid/secret', 'https://hooks.invalid/secret', 'one', 'other', 'one'];
    const { config, warnings } = await plan({ typed, variables: { KAPACITOR_PASSWORD: undefined } });
    expect(config.slack[0].url).toBe('https://hooks.invalid/secret');
    expect(warnings).toEqual([
      'the answer must be a URL that begins with https:// or http://',
      'the answer must be the same password again',
    ]);
  });
});

describe('a migrated cluster', () => {
  it("has one rule, which tells the old server's services that can send by themselves", async () => {
    const mailWithoutRecipient = '[smtp]\nenabled = true\nfrom = "kapacitor@example.com"\n';
    const { files, paths, warnings } = await plan({ from: pager + slack + mailWithoutRecipient });
    expect(paths).toEqual([
      'handlers/cluster.yaml',
      'handlers/heartbeat.yaml',
      'handlers/pagerduty2.yaml',
      'handlers/slack.yaml',
      'tasks/data_silent.tick',
      'tasks/heartbeat.tick',
      'tasks/problems.tick',
    ]);
    expect(files['tasks/data_silent.tick']).toMatch(/var topic = 'no-data'[^]*\.measurement\('system'\)/);
    expect(warnings).toEqual([]);
  });

  it('takes over a retired service with a warning', async () => {
    const opsgenie = '[opsgenie2]\nenabled = true\napi-key = "key"\n';
    const teams = '[teams]\nenabled = true\nchannel-url = "https://ours.webhook.office.com/webhookb2/secret"\n';
    expect((await plan({ from: opsgenie + teams })).warnings).toEqual([
      expect.stringMatching(/^\[opsgenie2\] .* 5 April 2027/),
      expect.stringMatching(/^\[teams\] sends to a connector/),
    ]);
  });

  it('sends a global service neither heartbeats nor duplicates', async () => {
    const { paths, warnings } = await plan({ from: pager + globalSlack });
    expect(paths).toEqual(['handlers/pagerduty2.yaml', 'tasks/data_silent.tick', 'tasks/problems.tick']);
    expect(warnings[0]).toContain('there is no heartbeat, because the global [slack] would get every one');
  });

  describe('with a global deadman that sends to a global service', () => {
    const from = pager + globalSlack + deadman;

    it('has only a rule that gets all points of the one database', async () => {
      const { files, paths, warnings } = await plan({ from });
      expect(paths).toEqual(['handlers/pagerduty2.yaml', 'tasks/data_silent.tick']);
      expect(files['tasks/data_silent.tick']).not.toContain('.measurement(');
      expect(warnings.at(-1)).toContain("no task reports the cluster's own problems");
    });

    it("does not guess which of two databases has enough points for the user's deadman", async () => {
      const answer = influxWith({ telegraf: true, sensors: false });
      expect((await plan({ from, answer })).paths).toEqual(['handlers/pagerduty2.yaml']);

      const { files } = await plan({ from, answer, place: { db: 'sensors', rp: 'autogen' } });
      expect(files['tasks/data_silent.tick']).toContain('dbrp "sensors"');
    });

    it.each([
      ['interval = "1m"', true],
      ['interval = "1m"\nthreshold = 5.0', false],
    ])("with %j, watching the cluster's own problems is %s", async (options, watches) => {
      expect((await plan({ from: from + options })).paths.includes('tasks/problems.tick')).toBe(watches);
    });
  });

  it('watches no database if the writers must first be pointed at the members', async () => {
    const { paths } = await plan({ from: `${pager}[[influxdb]]\ndisable-subscriptions = true` });
    expect(paths).not.toContain('tasks/data_silent.tick');
  });

  describe("without Telegraf's data", () => {
    const answer = influxWith({ sensors: false, orders: false });

    it('asks which database to watch, and counts all of its points', async () => {
      const { files } = await plan({ from: pager, answer, typed: ['telegraf', 'orders'] });
      expect(files['tasks/data_silent.tick']).toContain('dbrp "orders"."autogen"');
      expect(files['tasks/data_silent.tick']).not.toContain('.measurement(');
    });

    it('does not guess without a terminal', async () => {
      expect((await plan({ from: pager, answer })).error).toMatch(
        /--dbrp.* InfluxDB has sensors.autogen, orders.autogen$/,
      );
      expect((await plan({ from: pager, answer, place: { db: 'orders', rp: 'autogen' } })).error).toBeUndefined();
    });

    it('refuses a database to which the members would not subscribe', async () => {
      const from = `${pager}[[influxdb]]\n[influxdb.subscriptions]\nsensors = ["autogen"]`;
      expect((await plan({ from, answer, place: { db: 'orders', rp: 'autogen' } })).error).toMatch(
        /^orders.autogen is not among the file's subscriptions.* will subscribe to sensors.autogen$/,
      );
    });

    it('names the cause if only the subscribed databases are missing', async () => {
      const from = `${pager}[[influxdb]]\n[influxdb.subscriptions]\ngone = ["autogen"]`;
      expect((await plan({ from, answer })).error).toContain(
        'InfluxDB has sensors.autogen, orders.autogen, but subscriptions',
      );
    });
  });
});
