import { mkdtempSync, mkdirSync, rmSync, writeFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { spawn } from 'node:child_process';
import { afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import { WatchdogLink } from './watchdog-link.ts';
import { portHolder } from '../provisioning/port-holder.ts';
import { isPortFree } from '../provisioning/port-probe.ts';
import { processLetter, processStart } from './process-start.ts';
import { Supervisor, type ProcessEvent, type ProcessSpec } from './supervisor.ts';
import { bundled } from '../testing/bundle.ts';
import { until } from '../../../member/io/testing/until.ts';

let memberFile = '';
let watchdogFile = '';
let holderFile = '';
beforeAll(async () => {
  [memberFile, watchdogFile, holderFile] = (await Promise.all(
    ['electron/lab/testing/fake-member.ts', 'electron/watchdog.ts', 'electron/lab/testing/supervisor-process.ts'].map(
      bundled,
    ),
  )) as [string, string, string];
});

let dir = '';
let watchdog: WatchdogLink;
let supervisor: Supervisor;
let events: ProcessEvent[] = [];
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'supervisor-test-'));
  events = [];
  watchdog = new WatchdogLink(watchdogFile, () => undefined);
  supervisor = new Supervisor(watchdog, (event) => events.push(event));
});
afterEach(async () => {
  supervisor.killAll();
  await watchdog.close();
  supervisor.closeLogs();
  rmSync(dir, { recursive: true, force: true });
});

async function memberSpec(name = 'kapacitor-1', words?: readonly string[]): Promise<ProcessSpec> {
  const [api, rpc, gossip] = await freePorts(3);
  mkdirSync(join(dir, name), { recursive: true });
  const config = join(dir, name, 'kapacitor.conf');
  writeFileSync(
    config,
    [
      `data_dir = "${dir}/${name}/data"`,
      `[http]\nbind-address = "127.0.0.1:${api}"`,
      `[rpc]\nbind-address = "127.0.0.1:${rpc}"`,
      `[cluster]\nbind-address = "127.0.0.1:${gossip}"`,
      '[alert]\nredundancy = 2\ndelay-per-member = "2s"',
    ].join('\n'),
  );
  return {
    name,
    file: process.execPath,
    words: words ?? [memberFile, '-config', config],
    cwd: dir,
    environment: childEnvironment(),
    hasChannel: true,
    isServing: () => Promise.resolve(false),
    logFile: join(dir, name, 'kapacitord.log'),
  };
}

const states = (): string[] => events.flatMap((event) => (event.kind === 'process' ? [event.info.state] : []));

describe('supervisor', () => {
  test('a member starts, says where it listens, and stops cleanly; its log is kept', async () => {
    const spec = await memberSpec();
    // Starting a member twice, as with a double click, must start only one process.
    const both = await Promise.all([supervisor.start(spec), supervisor.start(spec)]);
    const again = await supervisor.start(spec);
    expect([...both, again].map(({ ok }) => ok)).toEqual([true, true, true]);
    expect(events.filter(({ kind }) => kind === 'listening')).toHaveLength(1);
    expect(await supervisor.stop('kapacitor-1', { byFault: true })).toEqual({ ok: true, value: undefined });
    expect(states()).toEqual(['starting', 'running', 'stopped']);
    expect(supervisor.info('kapacitor-1')).toMatchObject({ pid: null, byFault: true, reason: null });
    supervisor.closeLogs();
    expect(readFileSync(spec.logFile, 'utf8')).toContain('clean stop');
  });

  test('crash and freeze act on the real process, and a deliberate crash is told apart from an unexpected one', async () => {
    await supervisor.start(await memberSpec());
    const pid = present(supervisor.info('kapacitor-1')?.pid, 'pid');
    supervisor.freeze('kapacitor-1');
    await until(() => processLetter(pid) === 'T');
    supervisor.thaw('kapacitor-1');
    await until(() => processLetter(pid) !== 'T');
    supervisor.freeze('kapacitor-1');
    await supervisor.crash('kapacitor-1');
    expect(supervisor.info('kapacitor-1')).toMatchObject({ state: 'crashed', byFault: true });
    await supervisor.start(await memberSpec());
    process.kill(present(supervisor.info('kapacitor-1')?.pid, 'pid'), 'SIGKILL');
    await until(() => supervisor.info('kapacitor-1')?.state === 'crashed');
    expect(supervisor.info('kapacitor-1')).toMatchObject({ byFault: false, reason: 'killed by SIGKILL from outside' });
  });

  test('a frozen member stops as cleanly as a running one', async () => {
    await supervisor.start(await memberSpec());
    supervisor.freeze('kapacitor-1');
    await supervisor.stop('kapacitor-1');
    expect(supervisor.info('kapacitor-1')).toMatchObject({ state: 'stopped', byFault: false });
  });

  test('a member that cannot start is marked as failed, with its own error message', async () => {
    const spec = await memberSpec();
    const port = Number(
      /http\]\nbind-address = "127.0.0.1:(\d+)/.exec(readFileSync(present(spec.words[2], 'config'), 'utf8'))?.[1],
    );
    const blocker = createServer().listen(port, '127.0.0.1');
    await until(() => blocker.listening);
    expect(await supervisor.start(spec)).toEqual({
      ok: false,
      error: expect.stringMatching(/EADDRINUSE.*exit status 1/),
    });
    expect(supervisor.info('kapacitor-1')?.state).toBe('failed');
    await new Promise((resolve) => blocker.close(resolve));
  });

  test('a program that does not exist is marked as failed', async () => {
    const result = await supervisor.start({ ...(await memberSpec()), file: '/no/such/kapacitord' });
    expect(result).toEqual({ ok: false, error: expect.stringContaining('ENOENT') });
  });

  test('a process without a channel counts as running once it serves requests', async () => {
    let asked = 0;
    const spec = {
      ...(await memberSpec('engine', ['-e', 'setInterval(() => {}, 1000)'])),
      hasChannel: false,
      isServing: () => Promise.resolve(++asked > 2),
    };
    expect(await supervisor.start(spec)).toEqual({ ok: true, value: undefined });
    expect(asked).toBe(3);
    await supervisor.stop('engine');
    expect(supervisor.info('engine')?.state).toBe('stopped');
  });
});

/**
 * True once the watchdog has installed its SIGHUP handler, which shows that it has finished
 * initializing. Checking SIGINT or SIGTERM wouldn't work, because Node catches them from the start.
 */
function catchesHangup(pid: number): boolean {
  const [, caught = '0'] = /^SigCgt:\s*([0-9a-f]+)$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return (BigInt(`0x${caught}`) & 1n) === 1n;
}

describe('watchdog', () => {
  test('2 s after the supervisor is killed nothing is left, including frozen children', async () => {
    const holder = spawn(process.execPath, [holderFile, watchdogFile], { stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    holder.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    await until(() => output.endsWith('\n'));
    const pids = output.trim().split(' ').map(Number);
    expect(pids).toHaveLength(3);
    const starts = pids.map(processStart);
    await until(() => catchesHangup(present(pids[2], 'watchdog')));
    holder.kill('SIGKILL');
    await until(
      () => pids.every((pid, i) => processStart(pid) !== starts[i] || processLetter(pid) === 'Z'),
      Boolean,
      20_000,
    );
  });

  test('a dead watchdog is replaced, and the new one knows the children', async () => {
    await supervisor.start(await memberSpec());
    const pid = present(supervisor.info('kapacitor-1')?.pid, 'pid');
    const first = present(watchdog.pid, 'watchdog');
    process.kill(first, 'SIGKILL');
    await until(() => watchdog.pid !== undefined && watchdog.pid !== first);
    supervisor.freeze('kapacitor-1');
    await watchdog.close();
    await until(() => supervisor.info('kapacitor-1')?.pid === null);
    expect(processLetter(pid)).toMatch(/^Z?$/);
  });
});

describe('ports', () => {
  test.skipIf(process.platform !== 'linux')('detects a busy port and names its holder', async () => {
    const [port = 0] = await freePorts(1);
    const server = createServer().listen(port, '127.0.0.1');
    await until(() => server.listening);
    expect(await isPortFree({ port, udp: false })).toBe(false);
    expect(await portHolder({ port, udp: false })).toMatch(new RegExp(`\\(pid ${process.pid}\\)$`));
    await new Promise((resolve) => server.close(resolve));
    expect(await isPortFree({ port, udp: true })).toBe(true);
    expect(await portHolder({ port, udp: true })).toBe('unknown process');
  });
});

test('waits for a process that is slow to start, and gives up only after five minutes', async () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const silent = { ...(await memberSpec('kapacitor-1', ['-e', 'setInterval(() => {}, 1000)'])), hasChannel: false };
  const minutes = [1, 4, 6];
  const isServing = async (): Promise<boolean> => {
    now.mockReturnValue(minutes.shift() * 60_000);
    return false;
  };
  expect(await supervisor.start({ ...silent, isServing })).toEqual({
    ok: false,
    error: 'it did not listen within 5 minutes',
  });
  expect(minutes).toEqual([]);
});
