/** Tests against a real sshd on loopback (Debian: openssh-server). Skipped if there is none. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, get, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import type { TunnelSettings } from '../../contract/connections.ts';
import { accessTo } from '../access.ts';
import { aConnection } from '../../contract/testing/states.ts';
import { hasSshd, someSshd, type SomeSshd } from '../testing/some-sshd.ts';
import { SshTunnel } from './ssh-tunnel.ts';

describe.skipIf(!hasSshd)('a tunnel through a real sshd', () => {
  let server: SomeSshd;
  let member: Server;
  let settings: TunnelSettings;
  const file = (name: string): string => server.file(name);

  beforeAll(async () => {
    server = await someSshd();
    ({ settings } = server);
    member = createServer((request, response) => response.end(`hello ${request.headers.host}`));
    await new Promise<void>((resolve) => member.listen(0, '127.0.0.1', resolve));
  });

  afterAll(() => {
    server.stop();
    member.close();
  });

  it('shows the key of an unknown host, and opens once the user has confirmed it', async () => {
    const refused = await SshTunnel.open(settings, null, file('known'));
    expect(refused).toMatchObject({ ok: false, error: { cause: expect.stringContaining('fingerprint') } });
    const hostKey = present(refused.ok ? undefined : refused.error.hostKey, 'no key was shown');
    const printed = execFileSync('ssh-keygen', ['-lf', file('host.pub')]).toString();
    expect(printed).toContain(hostKey);

    const wrong = await SshTunnel.open({ ...settings, hostKey: 'SHA256:another' }, null, file('known'));
    expect(wrong.ok).toBe(false);
    const opened = await SshTunnel.open({ ...settings, hostKey }, null, file('known'));
    expect(opened.ok).toBe(true);
    if (opened.ok) opened.value.close();
    // The host is now in ssh's known hosts.
    const again = await SshTunnel.open(settings, null, file('known'));
    expect(again.ok).toBe(true);
    if (again.ok) again.value.close();
  });

  it('leaves the port, the user and the key of an alias to the SSH configuration', async () => {
    const { port, user, keyFile } = settings;
    const alias = [`HostName 127.0.0.1`, `Port ${port}`, `User ${user}`, `IdentityFile ${keyFile}`];
    writeFileSync(file('aliases'), ['Host bastion', ...alias, 'StrictHostKeyChecking accept-new'].join('\n'));
    // ssh finds its configuration through the user database, so only an option can replace it.
    mkdirSync(file('bin'));
    writeFileSync(file('bin/ssh'), `#!/bin/sh\nexec /usr/bin/ssh -F ${file('aliases')} "$@"\n`, { mode: 0o755 });
    vi.stubEnv('PATH', `${file('bin')}:${process.env['PATH']}`);
    onTestFinished(() => void vi.unstubAllEnvs());

    const typed = { host: 'bastion', port: null, user: null, keyFile: null, hostKey: null };
    const opened = await SshTunnel.open(typed, null, file('known-alias'));
    expect(opened).toMatchObject({ ok: true });
    opened.value.close();
  });

  it('reaches members by their own addresses, and unlocks a key with its passphrase', async () => {
    const opened = await SshTunnel.open({ ...settings, keyFile: file('locked') }, 'open sesame', file('known'));
    const tunnel = present(opened.ok ? opened.value : undefined, 'the tunnel did not open');
    expect(environments()).not.toContain('open sesame');
    const { port } = member.address() as AddressInfo;
    const entrance = await tunnel.entranceTo('localhost', port);
    const detour = present(entrance.ok ? entrance.value : undefined, 'there is no entrance');
    const url = 'http://kapacitor-1.internal:9092';
    const { agent } = accessTo(url, aConnection(), {}, detour);
    expect(await bodyOf(url, agent)).toBe('hello kapacitor-1.internal:9092');
    agent.destroy();
    tunnel.close();
    await tunnel.ended;
  });

  it('says why a login is refused', async () => {
    const opened = await SshTunnel.open({ ...settings, keyFile: file('locked') }, 'wrong', file('known'));
    expect(opened).toMatchObject({ ok: false, error: { cause: expect.stringContaining('refused the login') } });
    expect(JSON.stringify(opened)).not.toContain('wrong');
  });
});

/**
 * The environment variables of all processes that this user can inspect, as with `ps`. Empty except on Linux, the only
 * system that exposes them as files.
 */
function environments(): string {
  if (process.platform !== 'linux') return '';
  const read = (pid: string): string => {
    try {
      return readFileSync(`/proc/${pid}/environ`, 'utf8');
    } catch {
      // The process has exited or belongs to another user.
      return '';
    }
  };
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(read)
    .join('\n');
}

function bodyOf(url: string, agent: NonNullable<Parameters<typeof get>[1]['agent']>): Promise<string> {
  return new Promise((resolve, reject) => {
    const asked = get(url, { agent }, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => (body += text));
      response.on('end', () => resolve(body));
    });
    asked.on('error', reject);
  });
}
