/** Tests a member running as a system service: signals, files, and notifications to the service manager. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

test('SIGHUP reopens the log file after logrotate has moved it', async () => {
  const folder = await members.folder();
  const log = join(folder.dir, 'member.log');
  const member = await members.start(folder, ['-log-file', log]);
  await until(() => readFileSync(log, 'utf8').includes('listening on'));
  renameSync(log, `${log}.1`);
  member.process.kill('SIGHUP');
  await until(() => existsSync(log) && readFileSync(log, 'utf8').includes('reload requested'));
  expect(readFileSync(`${log}.1`, 'utf8')).toMatch(/listening on.*\n$/);
  expect(await member.end('SIGTERM')).toBe(0);
  expect(readFileSync(log, 'utf8')).toContain('msg=stopped');
});

test('SIGUSR1 only reopens the log file: it reloads nothing, and opens no debugger', async () => {
  const folder = await members.folder();
  const log = join(folder.dir, 'member.log');
  const member = await members.start(folder, ['-log-file', log]);
  await until(() => readFileSync(log, 'utf8').includes('listening on'));
  renameSync(log, `${log}.1`);
  member.process.kill('SIGUSR1');
  await until(() => existsSync(log) && readFileSync(log, 'utf8').includes('log file reopened'));
  expect(await member.end('SIGTERM')).toBe(0);
  expect(readFileSync(log, 'utf8')).not.toContain('reload requested');
  expect(member.log()).not.toContain('Debugger');
});

test('SIGQUIT ends a member at once, with a line in its log and without a pid file', async () => {
  const folder = await members.folder();
  const [log, pidFile] = [join(folder.dir, 'member.log'), join(folder.dir, 'pid')];
  const member = await members.start(folder, ['-log-file', log, '-pidfile', pidFile]);
  expect([await member.end('SIGQUIT'), existsSync(pidFile)]).toEqual([2, false]);
  expect(readFileSync(log, 'utf8')).toContain('signal=SIGQUIT');
});

test("a second start says that the address is in use, also in the log, and keeps the first one's pid file", async () => {
  const folder = await members.folder();
  const [log, pidFile] = [join(folder.dir, 'member.log'), join(folder.dir, 'pid')];
  const files = ['-log-file', log, '-pidfile', pidFile];
  const member = await members.start(folder, files);
  const reason = `listen tcp 127.0.0.1:${folder.ports.api}: bind: address already in use`;
  const second = members.run('-config', folder.config, ...files);
  expect([second.status, second.stderr]).toEqual([1, `run: ${reason}\n`]);
  expect(readFileSync(log, 'utf8')).toContain(`lvl=error msg="cannot start" err="${reason}"`);
  expect(readFileSync(pidFile, 'utf8')).toBe(`${member.process.pid}`);
});

test.each(['Asia/Kolkata', ':/usr/share/zoneinfo/Asia/Kolkata', '<+0530>-5:30'])(
  'times in the log follow TZ=%s',
  async (TZ) => {
    const member = await members.start(await members.folder(), [], { TZ });
    expect(member.log()).toMatch(/^ts=\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}\+05:30 lvl=info msg=starting/);
  },
);

test.each([
  [['-h'], 'Usage: kapacitord [command]'],
  [['run', '--help'], 'Usage: kapacitord run'],
])('kapacitord %j prints the usage', (args, usage) => {
  expect(members.run(...args)).toMatchObject({ status: 0, stderr: expect.stringContaining(usage) });
});

const canNotify = spawnSync('systemd-notify', ['--version']).status === 0;
const receiver = `
import os, socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print('ready', flush=True)
while True: print(s.recv(4096).decode(), flush=True)
`;

test.runIf(canNotify)('tells systemd that the member is ready, and later that it is still alive', async () => {
  const folder = await members.folder();
  const socket = join(folder.dir, 'notify');
  const systemd = spawn('/usr/bin/python3', ['-c', receiver, socket], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void systemd.kill());
  let heard = '';
  systemd.stdout.on('data', (chunk) => (heard += String(chunk)));
  await until(() => heard.includes('ready'));
  await members.start(folder, [], { NOTIFY_SOCKET: socket, WATCHDOG_USEC: '200000' });
  await until(() => heard.includes('READY=1'));
  expect(
    await until(
      () => heard,
      (text) => text.includes('WATCHDOG=1'),
    ),
  ).toContain('READY=1');
});

test.each(['kapacitor.conf', 'container.conf'])('%s, provided for servers, is a valid configuration', (name) => {
  const folder = join(import.meta.dirname, '../../../resources/server');
  expect(members.run('config', '-config', join(folder, name))).toMatchObject({ status: 0, stderr: '' });
});
