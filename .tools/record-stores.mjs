// Runs a release's member alone and as a cluster of three, and saves their stores for e2e/released-stores.test.ts.
// Run: npx tsx .tools/record-stores.mjs PATH/TO/kapacitord.js e2e/testdata/COMMIT
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { MemberApi } from '../member/daemon/testing/member-api.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { releasedConfig, releasedLogin } from '../e2e/fixtures/released-stores.ts';
import { freePorts } from '../member/io/testing/free-ports.ts';

const [program, target] = process.argv.slice(2);

const alert = `|alert().id('{{ index .Tags "host" }}').stateChangesOnly()`;
const from = (measurement) => `stream|from().measurement('${measurement}').groupBy('host')`;
const scripts = {
  cpu: `${from('cpu')}${alert}.warn(lambda: "v" > 70).crit(lambda: "v" > 90).topic('cpu')`,
  disk: `${from('disk')}${alert}.crit(lambda: "v" > 90).topic('disk')`,
  streak: `${from('streak')}|stateCount(lambda: "v" > 0)${alert}.crit(lambda: "state_count" >= 3).topic('cpu')`,
};

/** What the release answers to these is compared after the upgrade. An early release lacks some of them. */
const paths = [
  '/tasks?fields=type&fields=status&fields=dbrps&fields=script&fields=created',
  '/alerts/topics/cpu/handlers',
  '/alerts/topics/cpu/events',
  '/alerts/topics/disk/handlers',
  '/alerts/silences',
  '/alerts/history?topic=cpu&id=b',
];

async function start(receiverUrl) {
  const dir = mkdtempSync(join(tmpdir(), 'record-'));
  const [api, gossip, rpc] = await freePorts(3);
  const config = join(dir, 'kapacitor.conf');
  const lines = [
    'hostname = "127.0.0.1"\ndata_dir = "data"',
    `[http]\nbind-address = "127.0.0.1:${api}"`,
    `[cluster]\nbind-address = "127.0.0.1:${gossip}"`,
    `[rpc]\nbind-address = "127.0.0.1:${rpc}"`,
    '[storage]\nboltdb = "data/kapacitor.db"\n[replay]\ndir = "data/replay"\n[stats]\nenabled = false',
    '[[influxdb]]\nenabled = false\nname = "default"',
    releasedConfig(receiverUrl),
  ];
  writeFileSync(config, `${lines.join('\n')}\n`);
  mkdirSync(join(dir, 'data'));

  const [name, password] = releasedLogin.split(':');
  spawnSync(process.execPath, [program, 'user', 'add', name, '-config', config], { cwd: dir, input: password });

  const child = spawn(process.execPath, [program, '-config', config], { cwd: dir, stdio: 'inherit' });
  const client = new MemberApi(`http://127.0.0.1:${api}/kapacitor/v1`);
  while ((await client.ask('GET', '/ping').catch(() => null))?.status !== 204) await delay(200);
  return { dir, child, api: client, ports: { api, gossip, rpc } };
}

/** Host a is critical, b warns, and `muted` is silenced. `full` waits for the pager, and `slow` lacks one point. */
async function play(members) {
  const [{ api }] = members;
  const write = async (lines) => {
    const dated = lines.map((line) => `${line} ${Date.now()}000000`).join('\n');
    await Promise.all(members.map((member) => member.api.write(dated)));
    await delay(1_000);
  };

  for (const { ports } of members.slice(1)) await api.post('/cluster/members', { rpc: `127.0.0.1:${ports.rpc}` });
  await delay(5_000);
  for (const member of members) {
    for (const [id, script] of Object.entries(scripts)) await member.api.define({ id, script });
  }
  await api.post('/alerts/topics/cpu/handlers', { id: 'chat', kind: 'post', options: { endpoint: 'chat' } });
  await api.post('/alerts/topics/disk/handlers', { id: 'pager', kind: 'post', options: { endpoint: 'pager' } });
  const silence = { match: { id: 'muted' }, for: '24h', reason: 'new fans', author: 'ada' };
  const hasSilences = (await api.ask('POST', '/alerts/silences', silence)).status < 300;
  await delay(3_000);

  await write(['cpu,host=a v=1', 'cpu,host=b v=1', 'disk,host=full v=1', 'streak,host=slow v=0']);
  await write(['cpu,host=a v=95', 'cpu,host=b v=95', 'streak,host=slow v=1']);
  await write(['cpu,host=b v=75', 'streak,host=slow v=1', ...(hasSilences ? ['cpu,host=muted v=99'] : [])]);
  await write(['disk,host=full v=99']);
  await delay(5_000);
}

async function save(members, folder) {
  const answers = {};
  for (const path of paths) {
    const { status, text } = await members[0].api.ask('GET', path);
    if (status === 200) answers[path] = JSON.parse(text);
  }
  const { 'cluster-id': clusterId } = await members[0].api.get('/cluster');

  const exits = members.map(({ child }) => once(child, 'exit'));
  for (const { child } of members) child.kill('SIGTERM');
  await Promise.all(exits);

  mkdirSync(folder, { recursive: true });
  for (const [index, { dir }] of members.entries()) {
    writeFileSync(join(folder, `${index + 1}.db.gz`), gzipSync(readFileSync(join(dir, 'data/kapacitor.db'))));
    const users = join(dir, 'data/users.json');
    if (existsSync(users)) copyFileSync(users, join(folder, `${index + 1}.users.json`));
    rmSync(dir, { recursive: true });
  }

  const ports = members.map((member) => member.ports);
  const record = { stoppedAt: new Date().toISOString(), clusterId, ports, answers };
  writeFileSync(join(folder, 'record.json'), `${JSON.stringify(record)}\n`);
}

const receiver = await standIn(({ path }) => ({ status: path === '/pager' ? 503 : 200, body: '' }));
for (const [name, count] of Object.entries({ standalone: 1, cluster: 3 })) {
  const members = [];
  while (members.length < count) members.push(await start(receiver.url));
  await play(members);
  await save(members, join(target, name));
}
await receiver.close();
