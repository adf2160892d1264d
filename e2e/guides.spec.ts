/**
 * Runs the examples in the guides that need a lab, a member or an InfluxDB. The commands and their expected output come
 * from the pages. `.tools/docs/examples.test.ts` runs the examples that need none of these.
 */
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { aConnection } from '../electron/contract/testing/states.ts';
import { portOffset } from '../electron/lab/provisioning/port-offset.ts';
import { hasInfluxd, startInfluxd } from '../member/daemon/testing/influxd-process.ts';
import { freePorts } from '../member/io/testing/free-ports.ts';
import { removeHome } from './fixtures/app-host.ts';
import { editedScript, readGuide, saveFiles, scriptsOf } from './fixtures/guide-page.ts';
import { GuideShell } from './fixtures/guide-shell.ts';
import { root, run } from './fixtures/lab-process.ts';
import { startMember, type MemberOptions, type MemberProcess } from './fixtures/member-process.ts';
import {
  adminPassword,
  changeInstalledRules,
  followByHand,
  followSetup,
  hasPrometheus,
  openSite,
  pagerKey,
} from './fixtures/three-servers.ts';
import { inboxOf, membersOf } from './fixtures/running-lab.ts';

const test = base.extend<{
  readonly shell: GuideShell;
  readonly member: (options?: MemberOptions) => Promise<MemberProcess>;
  readonly atEnd: (stop: () => Promise<unknown>) => void;
}>({
  // Playwright requires the first parameter to be a destructuring pattern, so these name a fixture that they don't use.
  shell: async ({ browserName: _unused }, use) => {
    const shell = new GuideShell();
    await use(shell);
    const labs = readdirSync(shell.home).filter((name) => existsSync(join(shell.home, name, 'plan.json')));
    await Promise.all(labs.map((name) => shell.prepare(`kapacitor-lab down --lab ${name}`)));
    removeHome(shell.home);
  },
  // It names the shell, so that the programs stop before its folder is removed.
  atEnd: async ({ shell: _home }, use) => {
    const stops: (() => Promise<unknown>)[] = [];
    await use((stop) => stops.push(stop));
    await Promise.all(stops.map((stop) => stop()));
  },
  member: async ({ browserName: _unused }, use) => {
    const started: MemberProcess[] = [];
    await use(async (options) => {
      const member = await startMember(options);
      started.push(member);
      return member;
    });
    await Promise.all(started.map((member) => member.stop()));
  },
});

/** Returns the members' addresses. */
async function startLab(shell: GuideShell, name: string, data = 'generator'): Promise<readonly string[]> {
  await shell.prepare(`kapacitor-lab up ${name} --data ${data} --detach --ui none`);
  return (await membersOf(shell.home, name)).map(({ api }) => api);
}

async function editTask(api: string, id: string, from: string, to: string): Promise<void> {
  const task = `${api}/kapacitor/v1/tasks/${id}`;
  const { script }: { script: string } = await (await fetch(`${task}?script-format=raw`)).json();
  const body = JSON.stringify({ script: script.replace(from, to) });
  expect((await fetch(task, { method: 'PATCH', body })).status).toBe(200);
}

/** Gives the member the rules that `init` writes. Their handler posts to a port on which nothing listens. */
async function deployRules(shell: GuideShell, api: string, { hasGroups = true } = {}): Promise<void> {
  const [closed] = await freePorts(1);
  shell.variables['ALERT_URL'] = `http://127.0.0.1:${closed}/alerts`;
  await shell.prepare('kapacitor-lab init alert-rules');
  if (!hasGroups) await shell.prepare('rm alert-rules/handlers/by_rack.yaml alert-rules/tasks/host_silent.yaml');
  await shell.prepare(`kapacitor-lab apply alert-rules --env prod --to ${api} --yes --pause 0s`);
}

/** The disk has been full for longer than its rule waits. */
function fillDisk(shell: GuideShell, api: string, host: string): Promise<string> {
  const lines = [360_000, 0].map((ago) => `disk,host=${host},path=/var used_percent=97 ${Date.now() - ago}000000`);
  return shell.prepare(`curl -f --data-binary '${lines.join('\n')}' '${api}/write?db=telegraf&rp=autogen'`);
}

test('the guides about a lab print what they show', async ({ shell }) => {
  const [api = ''] = await startLab(shell, 'triangle-tue');
  // A lab in the background must keep to its suite's ports too.
  expect(Number(new URL(api).port)).toBeGreaterThan(19_000 + portOffset());
  // A terminal in the window has this variable and the samples.
  shell.variables['KAPACITOR_URL'] = api;
  symlinkSync(join(root, 'resources/samples'), join(shell.home, 'samples'));
  await shell.play('window.md');
  await shell.play('first-steps.md');
  await shell.prepare('kapacitor-lab fault incident web-03 none && kapacitor-lab inbox wait level=OK');
  await shell.play('scenarios.md#write-your-own');
  await shell.play('rules.md');
  await shell.prepare('rm -r tasks tests');
  await shell.prepare('kapacitor-lab init alert-rules');
  await shell.play('projects.md', { replace: { 'check .': 'check tasks templates' } });
  await shell.play('scenarios.md#hand-out-a-lab');
});

test('write-a-rule.md prints what it shows', async ({ shell }) => {
  await startLab(shell, 'rules');
  await shell.prepare('kapacitor-lab init alert-rules');

  // The guide's two scripts, of which it edits the first step by step.
  const page = readGuide('write-a-rule.md');
  const [, silentHosts = ''] = scriptsOf(page);
  writeFileSync(join(shell.home, 'alert-rules/tasks/cpu_hot.tick'), editedScript(page).replace('>= 30', '>= 3'));
  writeFileSync(join(shell.home, 'alert-rules/tasks/no_data.tick'), silentHosts.replace('30s', '8s'));
  await shell.prepare('kapacitor-lab project alert-rules');

  // The sample hosts' values vary.
  await shell.play('write-a-rule.md', { varies: /\d+(?=% busy)/g });
});

test('the guide about integration tests prints what it shows', async ({ shell }) => {
  await shell.prepare('kapacitor-lab init alert-rules');
  const guide = '../reference/tests-and-backtests.md#a-lab-in-your-own-tests';
  saveFiles(readGuide(guide), shell.home);
  for (const [line] of readGuide(guide).matchAll(/(?<=^ {4})kapacitor-lab .*/gm)) await shell.prepare(line);
  const { stdout } = await run('lab/kapacitor-lab.js', ['status', '--json', '--dir', join(shell.home, 'ci')]);
  shell.variables['WRITE_URL'] = JSON.parse(stdout).write;
  await shell.play(guide);
  await shell.prepare('kapacitor-lab inbox wait level=OK --timeout 0s --lab ci; test $? = 1');
});

test('rollout.md prints what it shows', async ({ shell }) => {
  test.skip(!hasInfluxd, 'needs influxd (Debian: influxdb)');
  const [first = ''] = await startLab(shell, 'prod', 'spawn');
  const connection = aConnection({ name: 'prod-eu', urls: [first], isReadOnly: false, isProduction: false });
  writeFileSync(join(shell.home, 'connections.json'), JSON.stringify({ version: 1, connections: [connection] }));
  const editCopy = async (): Promise<void> => {
    for (const { api } of await membersOf(shell.home, 'eu-copy'))
      await editTask(api, 'cpu_high', 'crit = 10.0', 'crit = 5.0');
  };
  // Without the minute of watching each member, the rollout may not see any points.
  await shell.play('rollout.md', {
    before: { 1: editCopy },
    replace: { '--to prod-eu': '--to prod-eu --pause 0s' },
    ignore: /^On .*, the health of cpu_high is unknown.*\n/gm,
  });
});

test('deploy.md prints what it shows', async ({ shell }) => {
  const [api = ''] = await startLab(shell, 'staging');
  shell.variables['KAPACITOR_URL'] = api;
  shell.variables['ALERT_URL'] = `${await inboxOf(shell.home)}/t/infra`;

  const inProject = 'cd alert-rules &&';
  const git = 'git -c user.name=Reader -c user.email=reader@example.com';
  await shell.prepare('kapacitor-lab init alert-rules');
  await shell.prepare(`${inProject} git init -b main && git add . && ${git} commit -m "Add alert rules"`);
  await shell.prepare(`${inProject} kapacitor-lab apply . --env staging --pause 0s --yes`);

  const script = join(shell.home, 'alert-rules/tasks/disk_full.tick');
  writeFileSync(script, readFileSync(script, 'utf8').replace('var warn = 85.0', 'var warn = 80.0'));

  // A sample host may report no disk during so short a pause.
  await shell.play('deploy.md', {
    replace: { 'kapacitor-lab ': `${inProject} echo yes | kapacitor-lab `, 'git ': `${inProject} ${git} ` },
    ignore: /^Warning from .*\n|On \S+, the health of disk_full is unknown.*\n/gm,
  });
});

test('the guides about one member print what they show', async ({ shell, member }) => {
  const { api } = await member();
  shell.variables['KAPACITOR_URL'] = api;
  await deployRules(shell, api);
  await shell.play('maintenance.md#upgrading');
  await fillDisk(shell, api, 'web-01');
  await shell.play('../reference/delivery-guarantees.md');
  await shell.play('troubleshooting.md');
});

/** Defines a handler that writes to a file. */
async function addLog(shell: GuideShell, topic: string, id: string, match = ''): Promise<void> {
  const handler = { topic, id, match, kind: 'log', options: { path: join(shell.home, `${id}.log`) } };
  writeFileSync(join(shell.home, 'handler.json'), JSON.stringify(handler));
  await shell.prepare('kapacitor define-topic-handler handler.json');
}

async function addTask(shell: GuideShell, id: string, script: string): Promise<void> {
  writeFileSync(join(shell.home, 'task.tick'), script);
  await shell.prepare(`kapacitor define ${id} -tick task.tick -dbrp telegraf.autogen && kapacitor enable ${id}`);
}

const write = (data: string): string => `curl -f --data-binary '${data}' "$KAPACITOR_URL/write?db=telegraf&rp=autogen"`;

test('alerts.md prints what it shows', async ({ shell, member }) => {
  shell.variables['KAPACITOR_URL'] = (await member()).api;
  const busy = `stream|from().measurement('cpu').groupBy('host')|alert().id('cpu:{{ index .Tags "host" }}')`;
  await addTask(shell, 'cpu_high', `${busy}.crit(lambda: "usage_idle" < 10).topic('infra')`);
  for (const topic of ['infra', 'racks']) await addLog(shell, topic, 'pager');
  await shell.prepare(write('cpu,host=web-01 usage_idle=4'));
  const sample = join(root, 'resources/samples/dead-rack');
  await shell.prepare(`kapacitor define ping -tick ${sample}/script.tick && kapacitor enable ping`);
  await shell.prepare(`sed s/30s/2s/ ${sample}/group.yaml > group.yaml && kapacitor define-topic-handler group.yaml`);
  await shell.prepare(write(`@${sample}/data.lp`));
  await shell.play('../reference/handlers.md');
  await shell.play('alerts.md');
  await shell.play('grouping.md');
});

test('on-call.md prints what it shows', async ({ shell, member }) => {
  const [first, second] = await Promise.all([member(), member()]);
  Object.assign(shell.variables, { KAPACITOR_URL: first.api, USER: 'ops' });
  const disks = `stream|from().groupBy('host')|alert().id('disk:{{ index .Tags "host" }}:/data').topic('disks')`;
  const levels = `.warn(lambda: "v" > 80).crit(lambda: "v" > 90).message('{{ index .Fields "v" }}% full')`;
  await addTask(shell, 'disk_full', disks + levels);
  await addLog(shell, 'disks', 'chat');
  await addLog(shell, 'disks', 'pager', 'level() == CRITICAL');
  await shell.prepare(write('disk,host=db-01 v=85'));
  await shell.prepare(`kapacitor silence add -tag host=db-01 -tag host=db-02 -for 2d -reason 'new disks'`);
  await shell.prepare(write('disk,host=db-01 v=97'));
  const forgetSilence = async (): Promise<void> => void (shell.variables['KAPACITOR_URL'] = second.api);
  await shell.play('on-call.md', { before: { 1: forgetSilence } });
});

test('moving.md prints what it shows', async ({ shell, member, atEnd }) => {
  test.skip(!hasInfluxd, 'needs influxd (Debian: influxdb)');
  const [old, site] = await Promise.all([member(), openSite(shell, atEnd)]);
  const oldConfig = `
    data_dir = "/var/lib/kapacitor"
    [http]
    [logging]
    [storage]
    [[influxdb]]
      urls = ["${site.influx.url}"]
      username = "${site.influxAdmin.name}"
      password = "${site.influxAdmin.password}"
    [pagerduty2]
      enabled = true
      routing-key = "${pagerKey}"
    [slack]
      enabled = true
      url = "${site.receiversUrl}/chat"`;
  writeFileSync(join(shell.home, 'kapacitor.conf'), oldConfig);
  await followSetup(site, 'moving.md#1-set-up-the-cluster');
  const tested = await shell.prepare(`KAPACITOR_PASSWORD='${adminPassword}' kapacitor-lab setup prod --test --yes`);
  expect(tested).toMatch(/in the topic no-data[^]*Accepted by: pagerduty2, slack/);

  shell.variables['KAPACITOR_URL'] = old.api;
  // This member stands for an original Kapacitor.
  await deployRules(shell, old.api, { hasGroups: false });
  const inline = `stream|from().measurement('queue')|alert().crit(lambda: "length" > 90.0).log('${old.dir}/queue.log')`;
  writeFileSync(join(shell.home, 'queue_long.tick'), inline);
  await shell.prepare('kapacitor define queue_long -tick queue_long.tick -dbrp telegraf.autogen');
  await shell.prepare('kapacitor enable queue_long');
  const receiver = `{"topic":"infra","id":"on_call","kind":"log","options":{"path":"${old.dir}/alerts.log"}}`;
  writeFileSync(join(shell.home, 'on_call.json'), receiver);
  await shell.prepare('kapacitor define-topic-handler on_call.json');
  for (const host of ['web-01', 'web-02']) await fillDisk(shell, old.api, host);
  // The import carries only alerts that have been delivered.
  const deliveries = async (): Promise<readonly string[]> => {
    const answer = await fetch(`${old.api}/kapacitor/v1/alerts/firing`);
    const { alerts }: { alerts: { delivery: string }[] } = await answer.json();
    return alerts.map(({ delivery }) => delivery);
  };
  await expect.poll(deliveries).toEqual(['delivered', 'delivered']);
  const answers = { 'Password of admin for prod: ': adminPassword, 'to import: ': 'prod' };
  await shell.converse('moving.md#2-import', answers, { 'http://localhost:9092': old.api });
  await shell.prepare(`KAPACITOR_PASSWORD='${adminPassword}' kapacitor-lab import --from ${old.api} --to prod --yes`);
  expect(site.pages()).toEqual(['trigger', 'resolve']);
});

test('members with the variables in containers.md form the cluster that it shows', async ({ shell, member }) => {
  const ports = await freePorts(3);
  const variables = Array.from(readGuide('containers.md').matchAll(/^ {4}(KAPACITOR_RPC_\w+)=(.*)$/gm), (match) => [
    match[1],
    match[2]?.replaceAll(/kapacitor-(\d):9091/g, (_, number) => `127.0.0.1:${ports[number - 1]}`),
  ]);
  const [first] = await Promise.all(
    ports.map((port) =>
      member({ environment: { ...Object.fromEntries(variables), KAPACITOR_RPC_BIND_ADDRESS: `127.0.0.1:${port}` } }),
    ),
  );
  shell.variables['KAPACITOR_URL'] = first?.api ?? '';
  await shell.play('containers.md');
});

test('operating.md and monitoring.md set up three servers that page once, and raise no warning', async ({
  shell,
  atEnd,
}) => {
  test.skip(!hasInfluxd || !hasPrometheus, 'needs influxd and prometheus (Debian: influxdb, prometheus)');
  const site = await openSite(shell, atEnd);
  const { pages } = site;
  await followSetup(site, 'operating.md#1-write-the-configuration');
  const answers = { 'Password of admin for prod: ': adminPassword, 'to send it: ': 'prod', 'has rung.': '' };
  await shell.converse('operating.md#4-page-yourself', answers, site.names);
  expect(pages()).toEqual(['trigger', 'resolve']);
  expect(existsSync(join(shell.home, 'prod/server/users.json'))).toBe(false);

  const full = [360_000, 0].map((ago) => `disk,host=db-01,path=/var used_percent=97 ${Date.now() - ago}000000`);
  await site.influx.write('telegraf', full.join('\n'));
  const scraped = await site.startPrometheus();
  await expect.poll(scraped, { timeout: 60_000 }).toEqual(['up', 'up', 'up']);
  const heartbeats = () => new Set(site.received('/switch').map((body) => JSON.parse(body).id)).size;
  await expect.poll(heartbeats, { timeout: 60_000 }).toBe(3);
  const reader = `prometheus:${(await shell.prepare('cat kapacitor-password')).trim()}@`;
  shell.variables['KAPACITOR_URL'] = site.apis[0].replace(/admin:.*@/, reader);
  await expect(() => site.run('monitoring.md#the-verdict')).toPass({ timeout: 60_000 });
  expect(pages()).toEqual(['trigger', 'resolve', 'trigger']);
  const chat = ['this is only a test', 'the test is over', '/var on db-01 is 97% full'];
  expect(site.received('/chat')).toEqual(chat.map((text) => expect.stringContaining(text)));
  for (const api of site.apis) {
    const { events } = JSON.parse(await shell.prepare(`curl -f ${api}/kapacitor/v1/cluster/events`));
    expect(events.filter(({ kind }) => kind === 'warning-began')).toEqual([]);
    expect(JSON.parse(await shell.prepare(`curl -f ${api}/health`)).warnings).toBeUndefined();
  }

  await test.step('the next test cleans up after one that was killed', async () => {
    await shell.type('kapacitor-lab setup prod --test', { ...answers, 'has rung.': (kill) => kill() });
    expect(pages().slice(3)).toEqual(['trigger']);
    // Real points keep a global deadman from reporting the rule that is left.
    const rule = `curl -f ${site.apis[0]}/kapacitor/v1/tasks/test_page`;
    expect(JSON.parse(await shell.prepare(rule)).dbrps).toContainEqual({ db: 'telegraf', rp: 'autogen' });

    const { screen, exitCode } = await shell.type('kapacitor-lab setup prod --test', answers);
    expect([exitCode, screen]).toEqual([0, expect.stringContaining('Ended the alert of an interrupted test')]);
    expect(pages().slice(3)).toEqual(['trigger', 'resolve', 'trigger', 'resolve']);
    expect((await shell.run(rule)).output).toContain('404');
  });

  await test.step('nobody is paged without a confirmation', async () => {
    const { exitCode } = await shell.type('kapacitor-lab setup prod --test', { ...answers, 'to send it: ': 'no' });
    expect([exitCode, pages().length]).toEqual([1, 7]);
  });

  await test.step('a wrong pager key fails the test', async () => {
    await shell.prepare(
      `curl -f ${site.apis[0]}/kapacitor/v1/config/pagerduty2/ -d '{"set": {"routing-key": "wrong"}}'`,
    );
    const { screen, exitCode } = await shell.type('kapacitor-lab setup prod --test', answers);
    expect([exitCode, screen]).toEqual([
      1,
      expect.stringMatching(/Accepted by: chat.\npager was refused: .*status 400/),
    ]);
  });

  await repairAndChange(site, answers);
});

/** What follows a test that has failed, and the guide's way to change the installed rules. */
async function repairAndChange(site, answers) {
  const { shell, pages } = site;

  await test.step('with the right key, the next test supersedes that refusal', async () => {
    await shell.prepare(
      `curl -f ${site.apis[0]}/kapacitor/v1/config/pagerduty2/ -d '{"set": {"routing-key": "${pagerKey}"}}'`,
    );
    const { screen, exitCode } = await shell.type('kapacitor-lab setup prod --test', answers);
    // The members send the refused OK after the correction, unless the test is faster.
    expect([exitCode, screen]).toEqual([0, expect.not.stringContaining('still refuses')]);
    for (const api of site.apis)
      expect(await shell.prepare(`curl -f ${api}/kapacitor/v1/alerts/firing`)).not.toContain('test_page');
  });

  await test.step('an installed rule is changed and another removed, without a page', async () => {
    const pageCount = pages().length;
    await shell.prepare(`sed -i 's/^var warn = .*/var warn = 61.0/' prod/server/load/tasks/disk_full.tick`);
    await changeInstalledRules(site);

    for (const api of site.apis) {
      const task = async (id) => (await shell.run(`curl -f ${api}/kapacitor/v1/tasks/${id}`)).output;
      await expect.poll(() => task('disk_full')).toContain('var warn = 61.0');
      await expect.poll(() => task('swap_full')).toContain('error: 404');
    }
    expect(pages()).toHaveLength(pageCount);
  });
}

test('the steps by hand in operating.md set up three servers that page', async ({ shell, atEnd }) => {
  test.skip(!hasInfluxd, 'needs influxd (Debian: influxdb)');
  const site = await openSite(shell, atEnd);
  await followByHand(site);
  await shell.play('operating.md#check-the-cluster');
  await shell.play('alerts.md#test-a-handler');
  expect(site.pages()).toEqual(['trigger', 'resolve']);
});

test('backtest.md prints what it shows', async ({ shell, member }) => {
  test.skip(!hasInfluxd, 'needs influxd (Debian: influxdb)');
  const influx = await startInfluxd();
  try {
    await influx.query('CREATE DATABASE telegraf');
    expect(await influx.write('telegraf', aWeekOfCpu())).toBe(204);
    // The guide on script tests has cpu_high.tick.
    saveFiles(readGuide('script-tests.md#script-tests'), shell.home);
    await shell.prepare('sed s/90.0/95.0/ cpu_high.tick > draft.tick');
    const replace = { 'http://localhost:8086': influx.url };
    await shell.play('backtest.md', { replace });

    // The same figures follow if a member has the deployed version.
    const { api } = await member();
    await shell.prepare(`kapacitor -url ${api} define draft -tick cpu_high.tick`);
    for (const cluster of [api, new URL(api).host])
      await shell.play('backtest.md', { replace: { ...replace, '--against cpu_high.tick': `--against ${cluster}` } });
  } finally {
    await influx.dispose();
  }
});

/** `web-01` is 92% busy for a quarter of an hour every night, and `web-02` is 98% busy on one afternoon. */
function aWeekOfCpu(): string {
  const day = 24 * 60;
  return Array.from({ length: 7 * day }, (_, minute) => {
    const isBackup = minute % day >= 120 && minute % day < 135;
    const isOutage = minute >= 3 * day + 840 && minute < 3 * day + 885;
    const time = `${Date.UTC(2026, 2, 2, 0, minute)}000000`;
    return [
      `cpu,cpu=cpu-total,host=web-01 usage_idle=${isBackup ? 8 : 60} ${time}`,
      `cpu,cpu=cpu-total,host=web-02 usage_idle=${isOutage ? 2 : 70} ${time}`,
    ].join('\n');
  }).join('\n');
}
