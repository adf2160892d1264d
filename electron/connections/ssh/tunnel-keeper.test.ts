import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { err } from '../../../member/base/errors/result.ts';
import { StateStore } from '../../watch/state-store.ts';
import type { TunnelSettings } from '../../contract/connections.ts';
import { aConnection } from '../../contract/testing/states.ts';
import { connectionHost } from '../../host/gateways/connection-gateway.ts';
import { RemoteCluster } from '../remote-cluster.ts';
import { someMember, type SomeMember } from '../testing/some-member.ts';
import { hasPasswordSshd, hasSshd, someSshd } from '../testing/some-sshd.ts';
import { sshFailure } from './ssh-failure.ts';
import { SshTunnel } from './ssh-tunnel.ts';
import { TunnelKeeper } from './tunnel-keeper.ts';

const nowhere: TunnelSettings = { host: '127.0.0.1', port: 1, user: null, keyFile: null, hostKey: null };

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function keep(settings: TunnelSettings): TunnelKeeper {
  const keeper = new TunnelKeeper(settings, null, () => undefined);
  onTestFinished(() => keeper.close());
  return keeper;
}

it.each([
  ['Connection refused', [0, 2, 6, 14, 30, 62, 122, 182]],
  ['Permission denied (password).', [0]],
  ['Host key verification failed.', [0]],
])('after "%s", tries to connect at seconds %j', async (text, expected) => {
  vi.useFakeTimers({ now: 0 });
  const seconds: number[] = [];
  vi.spyOn(SshTunnel, 'open').mockImplementation(async () => {
    seconds.push(Date.now() / 1_000);
    return err(sshFailure(text));
  });
  keep(nowhere);
  await vi.advanceTimersByTimeAsync(200_000);
  expect(seconds).toEqual(expected);
});

it('says that tunnels are not supported on Windows', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  expect(await keep(nowhere).entranceTo('http://localhost:9092')).toMatchObject({
    error: { cause: expect.stringContaining('Windows') },
  });
});

/**
 * Starts an sshd, and makes SSH tunnels trust its host key through a temporary known-hosts file. The user's own file is
 * not touched.
 */
async function knownSshd(login: 'key' | 'password' = 'key') {
  const sshd = await someSshd(login);
  onTestFinished(sshd.stop);
  writeFileSync(sshd.file('known'), `* ${readFileSync(sshd.file('host.pub'), 'utf8')}`);
  const open = SshTunnel.open.bind(SshTunnel);
  const tunnels: SshTunnel[] = [];
  vi.spyOn(SshTunnel, 'open').mockImplementation(async (settings, password) => {
    const opened = await open(settings, password, sshd.file('known'));
    if (opened.ok) tunnels.push(opened.value);
    return opened;
  });
  return { ...sshd, tunnels };
}

async function connectThrough(tunnel: TunnelSettings, tunnelPassword: string | null = null) {
  const member: SomeMember = await someMember('a', () => [member]);
  onTestFinished(member.stop);
  const settings = aConnection({ urls: [member.url], tunnel });
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({
    settings,
    secrets: { tunnelPassword },
    store,
    onNoticed: () => undefined,
  });
  onTestFinished(() => cluster.close());
  await cluster.probeNow();
  return { cluster, store, reached: () => cluster.reached(() => undefined).reached.length };
}

describe.skipIf(!hasSshd)('a connection through a real sshd', () => {
  it('says that the tunnel has dropped, and reconnects', async () => {
    const { settings, tunnels } = await knownSshd();
    const { cluster, store, reached } = await connectThrough(settings);
    tunnels[0]?.close();
    expect(await store.until(({ connection }) => connection?.tunnel !== null, 10_000)).toBe(true);
    expect(await store.until(({ connection }) => connection?.tunnel === null && reached() === 1, 15_000)).toBe(true);

    // This time the tunnel reopens before the member is reported as unreachable.
    await cluster.probeNow();
    tunnels[1]?.close();
    await tunnels[1]?.ended;
    await cluster.probeNow();
    expect(await store.until(() => reached() === 1, 10_000)).toBe(true);
  });

  it('logs in on "Probe again" once the agent has the key', async () => {
    const { settings, file } = await knownSshd();
    const agent = spawn('ssh-agent', ['-D', '-a', file('agent')]);
    onTestFinished(() => void agent.kill());
    await once(agent.stdout, 'data');
    vi.stubEnv('SSH_AUTH_SOCK', file('agent'));
    const { cluster, store, reached } = await connectThrough({ ...settings, keyFile: null });
    expect(store.state.connection?.reach[0]?.report?.steps).toMatchObject([
      { id: 'tunnel', detail: expect.stringContaining('Permission denied') },
    ]);
    execFileSync('ssh-add', ['-q', file('user')]);
    await cluster.probeNow();
    expect(reached()).toBe(1);
  });

  it.skipIf(!hasPasswordSshd)('logs in with the right password only (needs libnss-wrapper)', async () => {
    const { settings } = await knownSshd('password');
    const { store } = await connectThrough(settings, 'wrong');
    expect(store.state.connection?.tunnel?.cause).toContain('refused the login');
    expect((await connectThrough(settings, 'jump 22')).reached()).toBe(1);
  });

  it('reports a failed forward, and tries it again', async () => {
    const keeper = keep((await knownSshd()).settings);
    const first = await keeper.entranceTo('http://localhost:1');
    if (!first.ok) throw new Error(first.error.text);
    const control = join(dirname(first.value.socketPath), 'control');
    renameSync(control, `${control}-away`);
    expect(await keeper.entranceTo('http://localhost:2')).toMatchObject({
      error: { text: expect.stringContaining('Control socket') },
    });
    renameSync(`${control}-away`, control);
    expect(await keeper.entranceTo('http://localhost:2')).toMatchObject({ ok: true });
  });
});
