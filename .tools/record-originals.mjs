// Records what two real originals and their InfluxDB answer to a survey, twice and eleven seconds apart. The tests replay that.
// Run it where ports 8086 to 8088, 9092 and 9192 are free: npx tsx .tools/record-originals.mjs KAPACITORD [every-way]
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readRaised } from '../electron/connections/raised-alerts.ts';
import { listCounters, listScripts } from '../electron/watch/survey/requests.ts';
import { recordEveryWay } from './record-every-way.mjs';

const dir = mkdtempSync(join(tmpdir(), 'kapacitor-originals-'));
const [influx, refusing] = ['http://127.0.0.1:8086', '127.0.0.1:8087'];
const apis = [9092, 9192].map((port) => `http://127.0.0.1:${port}/kapacitor/v1`);
const [from, crit] = ["stream|from().measurement('cpu').groupBy('host')", '|alert().crit(lambda: "v" > 90)'];
const chronograf = (name, field) => `var name = '${name}'

${from}|eval(lambda: "${field}").as('value')
  |alert().crit(lambda: "value" > 90).id(name + '-{{.Group}}').idTag('alertID').levelTag('level')
    .messageField('message').durationField('duration').stateChangesOnly().slack()
  |influxDBOut().create().database('chronograf').retentionPolicy('autogen').measurement('alerts')
    .tag('alertName', name).tag('triggerType', 'threshold')`;
const query = (text) => `batch|query('${text}').period(5s).every(2s)${crit}.slack()`;
const scriptsOf = (isFirst) => ({
  'chronograf-v1-0a1b': chronograf('CPU high', 'v'),
  'chronograf-v1-2c3d': chronograf('Queue age', 'age'),
  batch_denied: query('SELECT nothing(v) FROM telegraf.autogen.cpu'),
  batch_empty: query('SELECT v FROM telegraf.autogen.none'),
  batch_full: query('SELECT v FROM telegraf.autogen.cpu'),
  dead: `${from}|alert().crit(lambda: TRUE).message('{{ .Value }}').slack()`,
  deadman: `${from}|deadman(0.0, 20s).slack()`,
  differs: `${from}|alert().crit(lambda: "v" > ${isFirst ? 100 : 200}).topic('first')`,
  hides_errors: `${from}|eval(lambda: "age").as('v').quiet()${crit}.slack()`,
  jobs: `stream|from().measurement('backup')${crit}.slack()`,
  renamed: `${from}|alert().warn(lambda: "old" > 80).crit(lambda: "old" > 90).slack()`,
  some_errors: `${from}|alert().warn(lambda: "rare" > 80).crit(lambda: "rare" > 90).slack()`,
  unheard: `${from}|alert().crit(lambda: FALSE).topic('test')`,
  writes_lost: `${from}|influxDBOut().database('missing').flushInterval(1s)`,
  ...(isFirst && { lonely: `${from}|alert().crit(lambda: FALSE).topic('ops')` }),
});

const children = [];
async function start(program, name, config, ping) {
  writeFileSync(join(dir, name), config);
  children.push(
    spawn(program, ['-config', join(dir, name)], {
      stdio: 'ignore',
      env: { ...process.env, HOME: join(dir, `${name}.home`) },
    }),
  );
  while (!(await fetch(ping).catch(() => null))?.ok) {
    if (children.at(-1).exitCode !== null) throw new Error(`${program} did not start`);
    await delay(200);
  }
}

async function call(url, body) {
  const answer = await fetch(url, body === undefined ? {} : { method: 'POST', body });
  if (!answer.ok) throw new Error(`${url}: ${await answer.text()}`);
  return answer.status === 204 ? null : answer.json();
}
const ask = (q) => call(`${influx}/query`, new URLSearchParams({ q }));

async function startServer(api, slack) {
  const { host, port } = new URL(api);
  const folders = `[storage]\nboltdb = "${dir}/${port}.db"\n[replay]\ndir = "${dir}/${port}"\n[task]\ndir = "${dir}/${port}"`;
  const services = `[[influxdb]]\nenabled = true\nurls = ["${influx}"]\nsubscriptions-sync-interval = "1h"\n[[slack]]\n${slack}`;
  const own = `hostname = "127.0.0.1"\ndata_dir = "${dir}/${port}"\n[http]\nbind-address = "${host}"\n[reporting]\nenabled = false`;
  await start(process.argv[2], `${port}.conf`, [own, folders, services].join('\n'), `${api}/ping`);
}

async function setUp(api, isFirst) {
  await startServer(api, `enabled = true\nurl = "http://${refusing}"`);
  await call(`${api}/alerts/topics/first/handlers`, '{"id":"on","kind":"publish","options":{"topics":["ops"]}}');
  await call(
    `${api}/alerts/topics/ops/handlers`,
    `{"id":"pager","kind":"post","options":{"url":"http://${refusing}"}}`,
  );
  for (const [id, script] of Object.entries(scriptsOf(isFirst))) {
    const dbrps = [{ db: id === 'jobs' ? id : 'telegraf', rp: 'autogen' }];
    await call(`${api}/tasks`, JSON.stringify({ id, script, dbrps, status: 'enabled' }));
  }
  const subscription = `SUBSCRIPTION "kapacitor-${(await call(`${api}/debug/vars`)).cluster_id}" ON jobs.autogen`;
  await ask(`DROP ${subscription}`);
  if (isFirst) await ask(`CREATE ${subscription} DESTINATIONS ANY 'http://user:s3cr3t@${refusing}'`);
}

async function answersOf(api) {
  const { topics } = await call(`${api}/alerts/topics`);
  const paths = [
    [
      listCounters.path,
      listScripts(0).path,
      '/debug/vars',
      '/config',
      '/config/influxdb',
      '/service-tests',
      '/templates',
      '/alerts/topics',
    ],
    ['first', 'ops', 'test'].map((topic) => `/alerts/topics/${topic}/handlers`),
    topics.map(({ id }) => `/alerts/topics/${id}/events`),
  ].flat();
  const answers = Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await call(api + path)])));
  const { cmdline: _paths, memstats: _large, kapacitor, ...vars } = answers['/debug/vars'];
  const ingress = Object.entries(kapacitor).filter(([, { name }]) => name === 'ingress');
  const tested = await call(`${api}/service-tests/slack`, '{}');
  return {
    ...answers,
    '/debug/vars': { ...vars, kapacitor: Object.fromEntries(ingress) },
    '/service-tests/slack': tested,
  };
}

async function reading(read) {
  const [date, servers, statements] = [new Date().toUTCString(), await Promise.all(apis.map(read)), {}];
  for (const one of ['SHOW SUBSCRIPTIONS', 'SHOW DATABASES', "SHOW STATS FOR 'subscriber'"])
    statements[one] = await ask(one);
  const select = async (statement) => ({ ok: false, error: (statements.SELECT = await ask(statement)) });
  await readRaised(select, { fromMs: 0, untilMs: Date.now(), offset: 0 });
  return { date, servers, statements };
}

/** web-1 is too busy twice, and stays so. The field `old` is renamed after 30 s. */
async function write(first, last) {
  for (let second = first; second < last; second++) {
    const [v, old] = [(second >= 10 && second < 20) || second >= 30 ? 95 : 5, second < 30 ? ',old=1' : ''];
    await call(`${influx}/write?db=telegraf`, `cpu,host=web-1 v=${v},rare=1${old}\ncpu,host=web-2 v=5${old}`);
    await call(`${influx}/write?db=jobs`, 'backup v=1');
    await delay(1_000);
  }
}

async function recordTroubles() {
  for (const api of apis) await setUp(api, api === apis[0]);
  await ask(`CREATE SUBSCRIPTION old ON telegraf.autogen DESTINATIONS ANY 'http://user:s3cr3t@${refusing}'`);
  await write(0, 65);
  const first = await reading(answersOf);
  await write(65, 76);
  const second = await reading(async (api) => ({ [listCounters.path]: await call(api + listCounters.path) }));
  return [first, second];
}

const receiver = createServer((_request, response) => response.writeHead(404).end('no_service')).listen(
  8087,
  '127.0.0.1',
);
try {
  const folders = `[meta]\ndir = "${dir}/meta"\n[data]\ndir = "${dir}/data"\nwal-dir = "${dir}/wal"\n[monitor]\nstore-enabled = false`;
  await start(
    'influxd',
    'influxd.conf',
    `reporting-disabled = true\n${folders}\n[http]\nbind-address = "127.0.0.1:8086"`,
    `${influx}/ping`,
  );
  await ask('CREATE DATABASE telegraf; CREATE DATABASE jobs');
  const isEveryWay = process.argv[3] === 'every-way';
  const [file, recorded] = isEveryWay
    ? ['watch/survey/testdata/every-way.json', await recordEveryWay({ apis, influx, receiver, startServer, call })]
    : ['connections/testdata/originals.json', await recordTroubles()];
  writeFileSync(join(import.meta.dirname, '../electron', file), `${JSON.stringify(recorded)}\n`);
} finally {
  receiver.close().closeAllConnections();
  await Promise.all(children.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')));
  rmSync(dir, { recursive: true });
}
