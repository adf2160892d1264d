/** A real sshd on loopback, with its own keys, for tunnel tests. On Debian, it is in the openssh-server package. */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { machine, tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { TunnelSettings } from '../../contract/connections.ts';

const sshd = '/usr/sbin/sshd';
export const hasSshd = existsSync(sshd);
/** A library that gives a process its own user database. On Debian, it is in the libnss-wrapper package. */
const nssWrapper = `/usr/lib/${machine()}-linux-gnu/libnss_wrapper.so`;
export const hasPasswordSshd = hasSshd && existsSync(nssWrapper);
const passwordHash = '$5$kapacitor$irCH9whVQkEWnR4ftibiXS33KxzuuB1gylP.1v2f8N8';

export interface SomeSshd {
  /** The login settings. `hostKey` is null, as if the user had not yet accepted the server's host key. */
  readonly settings: TunnelSettings;
  /**
   * Returns the path of one of the server's files. The file named `locked` is a key with the passphrase `open sesame`.
   */
  readonly file: (name: string) => string;
  /** A host name that only this server resolves, and programs with this environment. It needs `hasPasswordSshd`. */
  readonly behind: { readonly hostname: string; readonly environment: Readonly<Record<string, string>> };
  readonly stop: () => void;
}

/** If `login` is `'password'`, the server accepts only a made-up user with the password `jump 22`. */
export async function someSshd(login: 'key' | 'password' = 'key'): Promise<SomeSshd> {
  const folder = mkdtempSync(join(tmpdir(), 'kl-sshd-'));
  const file = (name: string): string => join(folder, name);
  const newKey = (name: string, passphrase = ''): void =>
    void execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', passphrase, '-f', file(name)]);
  newKey('host');
  newKey('user');
  newKey('locked', 'open sesame');
  const keys = ['user.pub', 'locked.pub'].map((name) => execFileSync('cat', [file(name)]).toString());
  writeFileSync(file('authorized'), keys.join(''), { mode: 0o600 });
  const port = await freePort();
  const config = [
    `Port ${port}`,
    'ListenAddress 127.0.0.1',
    `HostKey ${file('host')}`,
    `AuthorizedKeysFile ${file('authorized')}`,
    `PidFile ${file('pid')}`,
    'StrictModes no',
    login === 'key' ? 'PasswordAuthentication no' : 'PubkeyAuthentication no',
    'KbdInteractiveAuthentication no',
    'PermitRootLogin yes',
  ];
  writeFileSync(file('config'), `${config.join('\n')}\n`);
  const { uid, gid, username } = userInfo();
  // This folder is normally created by Debian's ssh service. Only an sshd that runs as root needs it.
  if (uid === 0) mkdirSync('/run/sshd', { recursive: true });
  writeFileSync(
    file('passwd'),
    `jumper:${passwordHash}:${uid}:${gid}::${folder}:/bin/sh\nsshd:*:65534:65534::/:/bin/false\n`,
  );
  const users = { LD_PRELOAD: nssWrapper, NSS_WRAPPER_PASSWD: file('passwd'), NSS_WRAPPER_GROUP: '/etc/group' };
  const behind = {
    hostname: 'member.invalid',
    environment: hasPasswordSshd ? { LD_PRELOAD: nssWrapper, NSS_WRAPPER_HOSTS: file('hosts') } : {},
  };
  writeFileSync(file('hosts'), `127.0.0.1 ${behind.hostname} localhost\n`);
  const account = login === 'key' ? { user: username, keyFile: file('user') } : { user: 'jumper', keyFile: null };
  const server = spawn(sshd, ['-D', '-e', '-f', file('config')], {
    stdio: 'ignore',
    env: login === 'key' ? { ...process.env, ...behind.environment } : users,
  });
  await reachable(port);
  return {
    settings: { host: '127.0.0.1', port, ...account, hostKey: null },
    file,
    behind,
    stop() {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}

export async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  // The cast is safe, because the server is listening on TCP.
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Resolves once the port accepts connections. Retries after each refused attempt. */
export function reachable(port: number): Promise<void> {
  return new Promise((resolve) => {
    const attempt = (): void => {
      const socket = connect(port, '127.0.0.1');
      socket.once('connect', () => resolve(void socket.destroy()));
      socket.once('error', () => setImmediate(attempt));
    };
    attempt();
  });
}
