/** The folder that `kapacitor-lab setup` writes, and its `install.sh`. `guides.spec.ts` runs and tests such a cluster. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { parse as parseYaml } from 'yaml';
import { parseConfig } from '../electron/command/look-after/setup/member-config.ts';
import { aConnection } from '../electron/contract/testing/states.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { removeHome } from './fixtures/app-host.ts';
import { GuideShell } from './fixtures/guide-shell.ts';
import { fakePackage, standInServer } from './fixtures/stand-in-server.ts';

/** Only servers on loopback may have their InfluxDB there. */
const setup = 'kapacitor-lab setup prod one.localhost two.localhost 127.0.0.13';
const secrets = {
  INFLUX_PASSWORD: 'a"b\\c $HOME\n[http]\u0001\u007f',
  PAGERDUTY_KEY: `k"e'y#\\`,
  SLACK_WEBHOOK: 'https://chat.invalid/"#secret-hook',
  HEARTBEAT_URL: 'https://switch.invalid/secret-beat?a={{.ID}}&b=",c:#',
  KAPACITOR_PASSWORD: "it's @ long password",
};

const test = base.extend<{ readonly shell: GuideShell }>({
  shell: async ({ browserName: _unused }, use) => {
    const influx = await standIn(({ headers }) =>
      atob(headers.authorization?.slice(6) ?? '') === `root:${secrets.INFLUX_PASSWORD}`
        ? { body: '{"results":[{}]}' }
        : { status: 401, body: '{"error":"authorization failed"}' },
    );
    const shell = new GuideShell();
    Object.assign(shell.variables, secrets, { INFLUX_URL: influx.url, INFLUX_USERNAME: 'root' });
    shell.variables['KAPACITOR_LAB_HOME'] = join(shell.home, 'home');
    fakePackage(shell.home);

    await use(shell);
    await influx.close();
    removeHome(shell.home);
  },
});

const read = ({ home }, path) => readFileSync(join(home, path), 'utf8');
const savedConnections = (shell) => JSON.parse(read(shell, 'home/connections.json')).connections;

/** Every file below a folder, with when it was last written. */
function snapshot(dir) {
  const files = readdirSync(dir, { recursive: true }).filter((path) => statSync(join(dir, path)).isFile());
  return Object.fromEntries(files.map((path) => [path, statSync(join(dir, path)).mtimeMs]));
}

test('the secrets arrive unchanged, unprinted and private, and a second run changes nothing', async ({ shell }) => {
  const printed = await shell.prepare(setup);
  expect(printed).toContain('Wrote prod/server, with 17 rules, 4 handlers and the package.');
  for (const secret of [...Object.values(secrets), 'secret-'])
    expect(printed + read(shell, 'home/connections.json')).not.toContain(secret);

  const { config, warnings } = parseConfig(read(shell, 'prod/server/kapacitor.conf')).value;
  expect([warnings, config.influxdb[0].password, config.pagerduty2['routing-key'], config.slack[0].url]).toEqual([
    [],
    secrets.INFLUX_PASSWORD,
    secrets.PAGERDUTY_KEY,
    secrets.SLACK_WEBHOOK,
  ]);
  expect(parseYaml(read(shell, 'prod/server/load/handlers/heartbeat.yaml')).options).toEqual({
    url: 'https://switch.invalid/secret-beat?a=%7B%7B.ID%7D%7D&b=",c:#',
  });

  const readable = await shell.prepare('find prod -perm /077 ! -name "*.deb" | sort');
  expect(readable).toBe('prod/server/ca.pem\nprod/server/cert.pem\n');
  expect(await shell.prepare('git init -q . && git status --porcelain prod')).toBe('');
  const verify = 'openssl verify -x509_strict -purpose sslserver -CAfile prod/server/ca.pem';
  await shell.prepare(`${verify} -verify_hostname two.localhost -verify_ip 127.0.0.13 prod/server/cert.pem`);

  const before = snapshot(shell.home);
  expect(JSON.parse(await shell.prepare(`${setup} --json`))).toMatchObject({ event: 'set-up', changed: false });
  expect(snapshot(shell.home)).toEqual(before);
});

test('a fourth server changes only the certificate, the lists of servers and the connection', async ({ shell }) => {
  await shell.prepare(setup);
  await shell.prepare('echo "# mine" >> prod/server/kapacitor.conf; rm prod/server/load/tasks/swap_full.tick');
  await shell.prepare(`sed -i 's/"isReadOnly": false/"isReadOnly": true/' home/connections.json`);
  const before = snapshot(join(shell.home, 'prod'));

  expect(await shell.prepare(`${setup} four.localhost`)).toContain('Renewed the certificate');
  const changed = Object.entries(snapshot(join(shell.home, 'prod'))).filter(([path, time]) => before[path] !== time);
  expect(changed.map(([path]) => path).toSorted()).toEqual([
    'server/cert.pem',
    'server/kapacitor.conf',
    'server/servers.txt',
  ]);
  expect(read(shell, 'prod/server/kapacitor.conf')).toMatch(/"four.localhost:9091"\][^]*# mine/);
  expect(savedConnections(shell)).toMatchObject([{ isReadOnly: true, urls: { 3: 'https://four.localhost:9092' } }]);
});

test("a company's certificate is checked with its chain, and kept", async ({ shell }) => {
  await shell.prepare(setup);
  const make = 'openssl req -x509 -newkey rsa:2048 -nodes -days 400';
  await shell.prepare(`
    set -e; cd prod/server
    ${make} -subj /CN=Root -keyout ../../root.key -out ca.pem
    ${make} -subj /CN=Issuing -CA ca.pem -CAkey ../../root.key -keyout ../../issuing.key -out ../../issuing.pem
    ${make} -subj /CN=members -CA ../../issuing.pem -CAkey ../../issuing.key -keyout key.pem -out cert.pem \\
      -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:one.localhost,DNS:two.localhost,IP:127.0.0.13`);
  expect(await shell.run(setup)).toEqual({ hasFailed: true, output: expect.stringContaining('any intermediate ones') });

  await shell.prepare('cat issuing.pem >> prod/server/cert.pem');
  const before = snapshot(join(shell.home, 'prod'));
  expect(await shell.prepare(setup)).toContain('the CA has changed');
  expect((await shell.run(`${setup} four.localhost`)).output).toContain('cert.pem is not for four.localhost');
  expect(snapshot(join(shell.home, 'prod'))).toEqual(before);
  expect(savedConnections(shell)).toMatchObject([{ ca: read(shell, 'prod/server/ca.pem'), urls: { length: 3 } }]);
});

test('each refusal names its cure, and writes nothing', async ({ shell }) => {
  await shell.prepare('mkdir home mine keys; touch mine/notes keys/ca-key.pem; printf "[slack\\n" > bad.conf');
  const connections = [aConnection({ name: 'theirs' })];
  writeFileSync(join(shell.home, 'home/connections.json'), JSON.stringify({ version: 1, connections }));
  const before = [readdirSync(shell.home), snapshot(shell.home)];

  const refusals = {
    'kapacitor-lab setup prod one One': 'one is named twice',
    'kapacitor-lab setup prod one:9092 two': 'without a port',
    'kapacitor-lab setup ../prod one two': "can't name a cluster",
    'kapacitor-lab setup prod': 'name its servers too',
    'kapacitor-lab setup prod one two': 'INFLUX_URL must be the address at which the servers reach InfluxDB',
    [setup.replace('prod', 'mine')]: 'setup has not written it; choose another name',
    [setup.replace('prod', 'keys')]: 'has a ca-key.pem that belongs to no connection',
    [setup.replace('prod', 'theirs')]: 'there is already a connection named theirs',
    [`${setup} --from bad.conf`]: 'bad.conf: line 1',
    [`INFLUX_PASSWORD=wrong ${setup}`]: "has refused the login; give an admin's login",
    [`KAPACITOR_PASSWORD= ${setup}`]: 'KAPACITOR_PASSWORD must be a new password',
  };
  for (const [command, cure] of Object.entries(refusals))
    expect(await shell.run(command)).toEqual({ hasFailed: true, output: expect.stringContaining(cure) });
  expect([readdirSync(shell.home), snapshot(shell.home)]).toEqual(before);
});

test('a repeat makes the public files plain and readable, and restores .gitignore', async ({ shell }) => {
  await shell.prepare(setup);
  const [ca, key] = ['ca', 'key'].map((name) => read(shell, `prod/server/${name}.pem`));
  writeFileSync(join(shell.home, 'prod/server/ca.pem'), `\uFEFF${ca}`, 'utf16le');
  writeFileSync(join(shell.home, 'prod/server/key.pem'), `\uFEFF${key}`);
  await shell.prepare('chmod 600 prod/server/*.pem; rm prod/.gitignore');

  expect(await shell.prepare(setup)).toContain('Kept the certificate');
  expect(['server/ca.pem', 'server/key.pem', '.gitignore'].map((path) => read(shell, `prod/${path}`))).toEqual([
    ca,
    key,
    '*\n',
  ]);
  expect(await shell.prepare('cd prod/server; stat -c %a ca.pem cert.pem key.pem')).toBe('644\n644\n600\n');
});

test('a late --dbrp is not ignored, and the advice to start again works', async ({ shell }) => {
  await shell.prepare(setup);
  const ca = read(shell, 'prod/server/ca.pem');
  const late = `${setup} --dbrp metrics.autogen`;
  expect(await shell.prepare(late)).toMatch(
    /warning: --dbrp changes nothing.* telegraf.autogen.* delete the folder prod.server/,
  );
  expect((await shell.type(late, {})).exitCode).toBe(1);

  await shell.prepare(`rm -r prod/server; ${late}`);
  expect(read(shell, 'prod/server/load/tasks/disk_full.tick')).toContain('dbrp "metrics"."autogen"');
  expect(read(shell, 'prod/server/ca.pem')).toBe(ca);
  expect(await shell.prepare(late)).not.toContain('warning');

  await shell.prepare('rm -r prod');
  expect((await shell.run(setup)).output).toContain('there is already a connection named prod');
  expect((await shell.type(setup, { '(yes or no): ': 'yes' })).exitCode).toBe(0);
  expect(savedConnections(shell)).toMatchObject([{ ca: read(shell, 'prod/server/ca.pem'), urls: { length: 3 } }]);
});

test("a server's name in place of the cluster's is questioned, and in a script only warned of", async ({ shell }) => {
  const nameless = 'kapacitor-lab setup k-1.localhost k-2.localhost k-3.localhost';
  const { screen, exitCode } = await shell.type(nameless, { '(yes or no): ': '' });
  expect([exitCode, existsSync(join(shell.home, 'k-1.localhost'))]).toEqual([1, false]);
  expect(screen).toContain('gets 2 servers: k-2.localhost, k-3.localhost');
  expect(await shell.prepare(nameless)).toContain('setup prod k-1.localhost k-2.localhost k-3.localhost');
});

test("install.sh waits for apt's lock", async ({ shell }) => {
  await shell.prepare(setup);
  const server = standInServer(join(shell.home, 'one'), 'one.localhost');
  writeFileSync(join(server.dir, 'apt-lock'), '');
  const { status, output } = server.install(join(shell.home, 'prod/server'));
  expect([status, output]).toEqual([0, expect.stringMatching(/waits for .* apt's lock[^]*is running/)]);
});

test('Ctrl C at a question writes nothing', async ({ shell }) => {
  delete shell.variables['PAGERDUTY_KEY'];
  const { screen, exitCode } = await shell.type(setup, { 'routing key: ': '\u0003' });
  expect([exitCode, screen]).toEqual([1, expect.stringContaining('cancelled, so nothing was written')]);
  expect(existsSync(join(shell.home, 'prod'))).toBe(false);
});

test('install.sh installs the folder, and on a member replaces only the certificates', async ({ shell }) => {
  await shell.prepare(`${setup}; rm prod/server/load/tasks/store.tick`);
  const server = standInServer(join(shell.home, 'one'), 'One.localhost');
  const folder = join(shell.home, 'prod/server');

  expect(server.install(folder)).toEqual({ status: 0, output: 'One.localhost is running.\n' });
  await shell.prepare(
    'diff -r prod/server/load one/etc/kapacitor/load; cmp prod/server/users.json one/var/lib/kapacitor/users.json',
  );
  const readable = await shell.prepare('cd one/etc/kapacitor; find . -type f -perm /077 | sort');
  expect(readable).toBe('./ca.pem\n./cert.pem\n');
  expect(read(shell, 'one/systemctl.log')).toBe('enable --now --quiet kapacitor\n');

  await shell.prepare(
    `touch one/var/lib/kapacitor/kapacitor.db; echo "# mine" >> one/etc/kapacitor/kapacitor.conf; ${setup} four.localhost`,
  );
  const before = snapshot(join(server.dir, 'etc'));
  expect(server.install(folder).output).toBe('One.localhost has the certificate. Everything else stays as it was.\n');
  expect(snapshot(join(server.dir, 'etc'))).toEqual({ ...before, 'kapacitor/cert.pem': expect.any(Number) });
  expect(read(shell, 'one/etc/kapacitor/cert.pem')).toBe(read(shell, 'prod/server/cert.pem'));
});

test('install.sh refuses a server that it would spoil, or that could not join', async ({ shell }) => {
  await shell.prepare(setup);
  const folder = join(shell.home, 'prod/server');
  const refusalOf = (variables, file = 'nothing', text = '') => {
    const server = standInServer(join(shell.home, `server-${readdirSync(shell.home).length}`), 'one.localhost');
    mkdirSync(join(server.dir, file, '..'), { recursive: true });
    writeFileSync(join(server.dir, file), text, { mode: 0o755 });

    const { status, output } = server.install(folder, variables);
    expect([status, existsSync(join(server.dir, 'etc'))]).toEqual([1, false]);
    return output;
  };

  expect(refusalOf({ USER_ID: '1000' })).toContain('as root');
  expect(refusalOf({ NAME: 'one' })).toContain('Repeat kapacitor-lab setup with one');
  expect(refusalOf({ ADDRESS: '127.0.1.1' })).toMatch(/leads to a loopback address.*manage_etc_hosts/);
  expect(refusalOf({ ADDRESS: '' })).toContain('has no address');
  expect(refusalOf({}, 'packages/kapacitor', 'installed')).toContain("has InfluxData's Kapacitor");
  expect(refusalOf({}, 'bin/kapacitord')).toContain('has another Kapacitor');
  expect(refusalOf({}, 'var/lib/kapacitor/kapacitor.db')).toContain('the data of an earlier Kapacitor');

  await shell.prepare('rm prod/server/*.deb');
  expect(refusalOf({})).toContain('no package for amd64');

  await shell.prepare('cp -r prod/server later; mv later prod/server/server');
  expect(refusalOf({})).toContain('holds a later copy of itself');
});
