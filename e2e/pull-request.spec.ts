/** The steps that `init`'s workflow runs for a pull request, with its logins, on a member and an InfluxDB that need one. */
import { execFile, execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from '@playwright/test';
import { parse } from 'yaml';
import { hasInfluxd, startInfluxd, type InfluxdProcess } from '../member/daemon/testing/influxd-process.ts';
import { test, type Deployment, type Ended } from './fixtures/deployment.ts';
import { root } from './fixtures/lab-process.ts';

const password = 'nobody-else-has-this';
let influxd: InfluxdProcess;

test.skip(!hasInfluxd, 'needs influxd');

test.beforeAll(async () => {
  influxd = await startInfluxd({ name: 'admin', password });
  await influxd.query(
    `CREATE DATABASE telegraf; CREATE USER ci WITH PASSWORD '${password}'; GRANT READ ON telegraf TO ci`,
  );
  // The disk was full for half an hour, three hours ago.
  const lines = Array.from({ length: 300 }, (_, ago) => {
    const used = ago >= 150 && ago < 180 ? 97 : 50;
    return `disk,host=db-01,path=/var used_percent=${used} ${Math.floor(Date.now() / 1_000) - ago * 60}000000000`;
  });
  expect(await influxd.write('telegraf', lines.join('\n'))).toBe(204);
});

test.afterAll(() => influxd.dispose());

/** Runs a step as GitHub does, where a variable that is not set is empty. The text includes the step's summary. */
function runStep({ home, project }: Deployment, name: string, given: Record<string, string>): Promise<Ended> {
  const { jobs } = parse(fs.readFileSync(join(project, '.github/workflows/alerts.yml'), 'utf8'));
  const step = [...jobs.plan.steps, ...jobs.deploy.steps].find((one) => one.name === name);
  const summary = join(home, 'summary');
  fs.writeFileSync(summary, '');
  const env = {
    ...Object.fromEntries(Object.keys(step.env).map((key) => [key, given[key] ?? ''])),
    PATH: [home, dirname(process.execPath), process.env['PATH']].join(delimiter),
    HOME: home,
    TMPDIR: home,
    GITHUB_STEP_SUMMARY: summary,
  };
  const line = name === 'Apply' ? `${step.run} --pause 0s` : step.run;
  return new Promise((resolve) =>
    execFile('bash', ['-ec', line], { cwd: project, env }, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), text: stdout + stderr + fs.readFileSync(summary, 'utf8') }),
    ),
  );
}

test('tries a change on real data, and names the pages that it would have lost', async ({ deployment }) => {
  test.setTimeout(600_000);
  const { home, project } = deployment;
  const toml = `[[influxdb]]\nurls = ["${influxd.url}"]\nusername = "ci"\npassword = "${password}"\ndisable-subscriptions = true\n`;
  const [member] = await deployment.members(1, false, { http: 'auth-enabled = true', toml });
  for (const [user, permission] of Object.entries({ planner: 'KapacitorPlan', deployer: 'KapacitorAPI' })) {
    const words = ['user', 'add', user, '-permissions', permission, '-config', join(member.dir, 'kapacitor.conf')];
    execFileSync(process.execPath, [join(root, 'dist/member/kapacitord.js'), ...words], { input: `${password}\n` });
  }
  fs.symlinkSync(join(root, 'dist/lab/kapacitor-lab.js'), join(home, 'kapacitor-lab'));
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], { cwd: project });
  /** Makes a pull request of one edit, in place of the last one. */
  const propose = (path: string, from: string, to: string): void => {
    git('reset', '--hard', 'base');
    fs.writeFileSync(join(project, path), fs.readFileSync(join(project, path), 'utf8').replace(from, to));
    git('commit', '-am', 'change');
  };
  const cluster = { KAPACITOR_URL: member.api, KAPACITOR_PASSWORD: password, ALERT_URL: 'http://127.0.0.1:1' };
  const reader = { INFLUX_USERNAME: 'ci', INFLUX_PASSWORD: password };
  const ends = async (code: number, name: string, more: Record<string, string> = reader): Promise<string> => {
    const [ENVIRONMENT, KAPACITOR_USERNAME] = name === 'Apply' ? ['prod', 'deployer'] : ['prod-plan', 'planner'];
    const ended = await runStep(deployment, name, { ...cluster, ENVIRONMENT, KAPACITOR_USERNAME, ...more });
    expect(ended.code, ended.text).toBe(code);
    expect(ended.text).not.toContain(password);
    return ended.text;
  };
  await deployment.run(['init', project]);
  for (const words of ['init -q', 'add .', 'commit -m rules', 'tag base']) git(...words.split(' '));
  expect(await ends(0, 'Plan')).toContain('Not tried on real data: task host_silent, task memory_full, because');
  await ends(0, 'Apply');

  propose('tasks/disk_full.tick', '.crit(lambda: "used_percent"', '.crit(lambda: "used"');
  expect(await ends(1, 'Plan')).toMatch(/Error: It has \d+ errors for \d+ recent points: .*"used"/);
  await ends(1, 'Apply');
  expect(await ends(0, 'Plan', {})).toMatch(
    /Not tried on real data: task disk_full, because .*401.* Set INFLUX_USERNAME/,
  );
  fs.writeFileSync(join(project, 'kapacitor-lab.yaml'), 'version: 2\ntrial: required\n');
  expect(await ends(1, 'Plan', {})).toContain('kapacitor-lab.yaml requires a trial');
  fs.appendFileSync(join(project, 'environments/prod.yaml'), 'influx: http://127.0.0.1:1\n');
  expect(await ends(1, 'Plan')).toContain('cannot read from InfluxDB at 127.0.0.1:1');

  const withAddress = { ...reader, INFLUX_URL: influxd.url };
  propose('tasks/disk_full.tick', 'var crit = 95.0', 'var crit = 98.0');
  expect(await ends(0, 'Plan')).not.toContain('Not tried');
  expect(await ends(0, 'Backtest')).toContain('## No backtest');
  expect(await ends(0, 'Backtest', withAddress)).toMatch(
    /::warning::[^]*## Backtest: 1 page lost, 0 gained[^]*### Lost pages[^]*disk_full:db-01:\/var/,
  );
  propose('tasks/disk_full.tick', 'var crit = 95.0', 'var crit = 96.0');
  expect(await ends(0, 'Backtest', withAddress)).toMatch(/^## Backtest: 0 pages lost, 0 gained\.\n/);
  expect(await ends(1, 'Backtest', { INFLUX_URL: influxd.url })).toContain('## The backtest failed');
});
