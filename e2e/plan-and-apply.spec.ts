/**
 * From git to production with the packed command and no lab: `init`, then the commands of its workflow, against servers
 * with logins and a private CA.
 */
import { execFile, execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { parse } from 'yaml';
import { testAuthority } from '../electron/connections/testing/certificates.contract.ts';
import { standIn, type StandIn } from '../member/io/autoscale/testing/stand-in.ts';
import { root } from './fixtures/lab-process.ts';
import { originalKapacitord, startSecured, withoutOriginal, type SecuredMember } from './fixtures/secured-member.ts';

const authority = testAuthority('Example CA');
const login = { user: 'deployer', password: 'a password that nobody else has' };

let dir = '';
let pager: StandIn;
let members: SecuredMember[] = [];
let variables: Record<string, string> = {};
/** Everything that the commands have printed. */
let printed = '';
let traffic: NodeJS.Timeout | undefined;

test.beforeEach(async () => {
  test.setTimeout(900_000);
  dir = fs.mkdtempSync(join(tmpdir(), 'kapacitor-plan-e2e-'));
  const packed = execFileSync('npm', ['pack', '--json', '--pack-destination', dir], {
    cwd: root,
    encoding: 'utf8',
    stdio: 'pipe',
  });
  execFileSync('tar', ['xf', JSON.parse(packed)[0].filename], { cwd: dir });
  // Installing the package's dependencies would need a registry.
  fs.symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
  for (const folder of ['bin', 'rules']) fs.mkdirSync(join(dir, folder));
  fs.symlinkSync(join(dir, 'package/dist/lab/kapacitor-lab.js'), join(dir, 'bin/kapacitor-lab'));
  pager = await standIn(() => ({ body: '' }));
  [members, printed] = [[], ''];
});

test.afterEach(async () => {
  clearInterval(traffic);
  for (const member of members) await member.stop();
  await pager.close();
  fs.rmSync(dir, { recursive: true, force: true });
});

/** Runs a line as GitHub does. The text includes what it has added to the job's summary. */
function shell(line: string): Promise<{ code: number; text: string }> {
  const summary = join(dir, 'summary');
  fs.writeFileSync(summary, '');
  const PATH = [join(dir, 'bin'), dirname(process.execPath), process.env['PATH']].join(delimiter);
  const env = { PATH, HOME: dir, GITHUB_STEP_SUMMARY: summary, ...variables };
  return new Promise((resolve) => {
    const child = execFile('bash', ['-ec', line], { cwd: join(dir, 'rules'), env }, (error, stdout, stderr) => {
      const text = stdout + stderr + fs.readFileSync(summary, 'utf8');
      printed += text;
      resolve({ code: Number(error?.code ?? 0), text });
    });
    child.stdin?.end();
  });
}

async function ends(code: number, line: string): Promise<string> {
  const ran = await shell(line);
  expect(ran.code, `${line}\n${ran.text}`).toBe(code);
  return ran.text;
}

function step(name: string): string {
  const workflow = parse(fs.readFileSync(join(dir, 'rules/.github/workflows/alerts.yml'), 'utf8'));
  const steps: { name?: string; run: string }[] = ['check', 'plan', 'deploy'].flatMap(
    (job) => workflow.jobs[job].steps,
  );
  return steps.find((one) => one.name === name)?.run ?? 'false';
}

function edit(path: string, from: string, to: string): void {
  const file = join(dir, 'rules', path);
  const text = fs.readFileSync(file, 'utf8');
  expect(text).toContain(from);
  fs.writeFileSync(file, text.replace(from, to));
}

const plan = 'kapacitor-lab plan . --env prod';
const apply = (more = ''): string => `${step('Apply')} --pause 2s ${more}`;
const nameOf = (at: number): string => new URL(members[at]?.url ?? '').host;
const pages = (): string[] =>
  pager.asked.map(({ path, body }) => `${path} ${JSON.parse(body).id} ${JSON.parse(body).level}`).toSorted();

/** `copies` is how many of the servers send each alert. */
async function fromGitToProduction(to: string, copies: number): Promise<void> {
  variables = {
    ENVIRONMENT: 'prod',
    KAPACITOR_URL: to,
    KAPACITOR_USERNAME: login.user,
    KAPACITOR_PASSWORD: login.password,
    KAPACITOR_CA_CERT: authority.ca,
    ALERT_URL: `${pager.url}/first-secret`,
  };
  await firstDeployment(copies > 1);
  let used = 97;
  const write = (at: number): Promise<unknown> => {
    const body = `disk,host=a,path=/ used_percent=${used} ${at}000000\nmem,host=a available_percent=95 ${at}000000`;
    // A member that is gone fails the test elsewhere.
    return Promise.allSettled(
      members.map((one) => one.call('/write?db=telegraf&rp=autogen', { method: 'POST', body })),
    );
  };
  // The disk has been full for longer than its rule waits.
  await write(Date.now() - 360_000);
  traffic = setInterval(() => void write(Date.now()), 250);
  const paged = Array<string>(copies).fill('/first-secret disk:a:/ CRITICAL');
  await expect.poll(pages).toEqual(paged);
  await drift();
  await brokenRules();
  await rolledBack('tasks/memory_full.tick', '.crit(lambda: "percent"', 'memory_full');
  // An original takes a failed lambda for OK, so there this would end the open alert.
  if (copies === 1) await rolledBack('tasks/disk_full.tick', '.crit(lambda: "used_percent"', 'disk_full');
  await rename();
  await newSecret();
  used = 50;
  await expect.poll(pages).toEqual([...paged, ...Array<string>(copies).fill('/second-secret disk:a:/ OK')]);
  const log = fs.readFileSync(join(dir, '.kapacitor-lab/changes.jsonl'), 'utf8');
  expect(log).toContain('on_call');
  expect(printed + log).not.toMatch(/first-secret|second-secret|nobody else/);
}

async function firstDeployment(isOriginal: boolean): Promise<void> {
  await ends(0, 'kapacitor-lab init');
  await ends(1, 'kapacitor-lab init');
  if (isOriginal) {
    expect(await ends(1, plan)).toContain('until-ok');
    for (const line of ['until-ok: true', 'match: level() == CRITICAL']) edit('handlers/on_call.yaml', line, '');
    for (const file of ['handlers/by_rack.yaml', 'tasks/host_silent.yaml', 'tests/rack.test.yml'])
      fs.rmSync(join(dir, 'rules', file));
  }
  await ends(0, step('Check'));
  await ends(0, step('Test'));
  // An ID without the task's name stays the same when the task is renamed.
  edit('tasks/disk_full.tick', '{{ .TaskName }}', 'disk');
  await ends(0, 'kapacitor-lab test . --update');
  await ends(1, `${plan} --prnue`);
  expect(await ends(1, `ALERT_URL= ${plan}`)).toContain('"ALERT_URL" is not set');
  expect(await ends(0, step('Plan'))).toContain(`## Plan: ${isOriginal ? 4 : 5} to add, 0 to change, 0 to delete.`);
  await ends(1, 'kapacitor-lab apply . --env prod');
  await ends(2, plan);
  expect(await ends(0, apply())).toContain('the health of disk_full, host_silent, memory_full is unknown');
  expect(await ends(0, plan)).toContain('No changes.');
  for (const member of members)
    expect(await member.call('/tasks/memory_full')).toMatchObject({ executing: true, vars: { warn: { value: 85 } } });
}

async function drift(): Promise<void> {
  const last = members.length - 1;
  const script = fs.readFileSync(join(dir, 'rules/tasks/disk_full.tick'), 'utf8').replace('85.0', '50.0');
  await members[last - 1]?.call('/tasks/disk_full', { method: 'PATCH', json: { script } });
  await members[last - 1]?.call('/tasks/memory_full', { method: 'PATCH', json: { status: 'disabled' } });
  await members[last]?.call('/tasks/memory_full', { method: 'DELETE' });
  const text = await ends(2, plan);
  expect(text).toMatch(new RegExp(`On ${nameOf(last - 1)}:[^:]*-var warn = 50.0\\s+\\+var warn = 85.0`));
  expect(text).toMatch(new RegExp(`On ${nameOf(last - 1)}:\\s+-status: disabled\\s+\\+status: enabled`));
  expect(text).toContain(`Missing on ${nameOf(last)}:`);
  await ends(0, apply());
  await ends(0, plan);
}

async function brokenRules(): Promise<void> {
  edit('environments/prod.yaml', 'warn: 85', 'warn: 80');
  edit('tasks/disk_full.tick', '|alert()', '|alret()');
  await ends(1, step('Check'));
  expect(await ends(1, step('Plan'))).toMatch(/## The plan failed[^]*tasks\/disk_full.tick/);
  await ends(1, apply());
  edit('tasks/disk_full.tick', '|alret()', '|alert()');
  edit('tasks/disk_full.tick', 'used_percent', 'used_precent');
  await ends(1, step('Test'));
  edit('tasks/disk_full.tick', 'used_precent', 'used_percent');
  edit('environments/prod.yaml', 'warn: 80', 'warn: 85');
  await ends(0, plan);
}

async function rolledBack(path: string, field: string, task: string): Promise<void> {
  const misspelt = field.replace(/"\w+"/, '"typo"');
  edit(path, field, misspelt);
  expect(await ends(1, apply())).toMatch(new RegExp(`everything was rolled back.*errors in the task ${task}`));
  edit(path, misspelt, field);
  await ends(0, plan);
}

async function rename(): Promise<void> {
  await ends(0, 'mkdir tasks/hosts && mv tasks/disk_full.tick tasks/hosts/disk_space.tick');
  expect(await ends(2, `${plan} --prune`)).toMatch(/task disk_full, on all \d members \(--prune spares it: no pattern/);
  edit('kapacitor-lab.yaml', 'prune: []', 'prune: ["disk_*"]');
  await ends(0, apply());
  expect(await ends(0, plan)).toMatch(/task disk_full, on all \d members \(--prune would delete it\)/);
  await ends(1, 'mkdir .empty && kapacitor-lab apply .empty --prune --yes');
  await ends(0, apply('--prune'));
  expect(await ends(0, `${plan} --prune`)).not.toContain('disk_full');
}

async function newSecret(): Promise<void> {
  variables['ALERT_URL'] = `${pager.url}/second-secret`;
  expect(await ends(2, plan)).toContain('The secret option url changes.');
  await ends(2, `${plan} --json`);
  await ends(0, apply());
  await ends(0, plan);
}

test('deploys to three members through one address, and no open alert pages again', async () => {
  for (let i = 0; i < 3; i++) members.push(await startSecured({ authority, ...login }));
  for (const { rpc } of members.slice(1))
    await members[0]?.call('/cluster/members', { method: 'POST', json: { rpc }, timeoutMs: 15_000 });
  await fromGitToProduction(members[1]?.url ?? '', 1);
  const gone = nameOf(2);
  await members.pop()?.stop();
  expect(await ends(1, plan)).toContain(`${gone} can't be used`);
});

test('deploys to two originals, and no open alert pages again', async () => {
  test.skip(originalKapacitord === '', withoutOriginal);
  for (let i = 0; i < 2; i++) members.push(await startSecured({ authority, ...login, program: originalKapacitord }));
  await fromGitToProduction(members.map(({ url }) => url).join(','), 2);
});
