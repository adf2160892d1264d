/** Tests against a real nginx (Debian: nginx-light), as a reverse proxy and as HTTP_PROXY. Skipped if there is none. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { Connection } from '../../member/cli/client/connection.ts';
import { aConnection } from '../contract/testing/states.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { StateStore } from '../watch/state-store.ts';
import { RemoteCluster } from './remote-cluster.ts';
import { testAuthority } from './testing/certificates.contract.ts';
import { answerLookups } from './testing/held-lookup.ts';
import { someMember, type SomeMember } from './testing/some-member.ts';
import { freePort, reachable } from './testing/some-sshd.ts';

const program = '/usr/sbin/nginx';

describe.skipIf(!existsSync(program))('a member behind nginx', () => {
  const authority = testAuthority('Example CA');
  const ports = { reverse: 0, secure: 0, forward: 0, closed: 0 };
  let folder = '';
  let member: SomeMember;
  let nginx: ChildProcess;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'kl-nginx-'));
    member = await someMember('a', null);
    for (const name of Object.keys(ports)) ports[name] = await freePort();

    const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path tmp;`);
    const config = `daemon off; master_process off; pid pid; events {}
      http {
        access_log off; ${temporary.join(' ')}
        server {
          listen 127.0.0.1:${ports.reverse};
          if ($http_user_agent = "") { return 403; }
          location /prefix/ { proxy_pass ${member.url}/; }
          location /closing/ { keepalive_timeout 0; proxy_pass ${member.url}/; }
          location /hiding/ { proxy_hide_header X-Kapacitor-Version; proxy_pass ${member.url}/; }
          location /narrow/ { proxy_pass ${member.url}/; }
          location /narrow/kapacitor/v1/ping { return 403; }
          location /moved/ { return 301 https://elsewhere.invalid/kapacitor/v1/ping?token=secret; }
          location /down/ { proxy_pass http://127.0.0.1:${ports.closed}/; }
        }
        server {
          listen 127.0.0.1:${ports.secure} ssl;
          ssl_certificate cert; ssl_certificate_key key; ssl_client_certificate ca; ssl_verify_client on;
          location / { proxy_pass ${member.url}; }
        }
        server { listen 127.0.0.1:${ports.forward} default_server; return 502; }
        server {
          listen 127.0.0.1:${ports.forward}; server_name member.invalid;
          if ($http_proxy_authorization != "Basic ${btoa('me:hunter22')}") { return 407; }
          location / { proxy_pass ${member.url}; }
        }
      }`;
    const files = { ...authority.sign('localhost'), ca: authority.ca, config };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

    nginx = spawn(program, ['-p', folder, '-c', join(folder, 'config'), '-e', 'errors'], { stdio: 'inherit' });
    await reachable(ports.forward);
  });

  afterEach(() => vi.unstubAllEnvs());
  afterAll(async () => {
    nginx.kill();
    await Promise.all([once(nginx, 'exit'), member.stop()]);
    rmSync(folder, { recursive: true });
  });

  /** Null if the connection works, and otherwise the cause that it gives. */
  async function causeAt(url: string, part = {}, secrets = {}): Promise<string | null> {
    const settings = aConnection({ urls: [url], ...part });
    const store = new StateStore(connectionHost(settings));
    const cluster = new RemoteCluster({ settings, secrets, store, stepLimitMs: 20_000, onNoticed: () => undefined });
    expect(await store.until(() => cluster.isKnown, 20_000)).toBe(true);
    cluster.close();
    return store.state.members[0].reason;
  }

  const listWithCommand = (url: string) =>
    new Connection({ url, skipVerify: false, userAgent: 'KapacitorClient' }).json('GET', '/tasks').catch(String);
  const reverse = (path: string): string => `http://127.0.0.1:${ports.reverse}/${path}`;

  function setProxy(proxy = `me:hunter22@127.0.0.1:${ports.forward}`, exceptions = 'other.invalid'): void {
    for (const name of ['HTTP_PROXY', 'HTTPS_PROXY']) vi.stubEnv(name, proxy);
    vi.stubEnv('NO_PROXY', exceptions);
    answerLookups(() => Promise.reject(Object.assign(new Error('ENOTFOUND'), { code: 'ENOTFOUND' })));
  }

  it.each(['prefix', 'closing', 'hiding', 'narrow'])('is reached wherever kapacitor reaches it: %s', async (path) => {
    expect(await listWithCommand(reverse(path))).toEqual({ tasks: [] });
    expect(await causeAt(reverse(path))).toBeNull();
  });

  it('gets the real cause of a refusal', async () => {
    expect(await causeAt(reverse('moved'))).toContain('redirects to https://elsewhere.invalid. ');
    expect(await listWithCommand(reverse('moved'))).toMatch(/redirects to https:..elsewhere.invalid[\w/]*$/);
    expect(await causeAt(reverse('down'))).toContain('reverse proxy responds with status 502');
    expect(await causeAt(`http://127.0.0.1:${ports.secure}`)).toContain('expects TLS');
  });

  it('is reached with a client certificate, and asks for one otherwise', async () => {
    const [url, { ca }, { cert, key }] = [`https://localhost:${ports.secure}`, authority, authority.sign('client')];
    expect(await causeAt(url, { ca, certificate: cert }, { clientKey: key })).toBeNull();
    expect(await causeAt(url, { ca })).toContain('requires a client certificate');
  });

  it('is reached through HTTP_PROXY by a command, but never by a saved connection', async () => {
    setProxy();
    const url = 'http://member.invalid:9092';
    expect(await listWithCommand(url)).toEqual({ tasks: [] });
    expect(await causeAt(url, { usesProxy: true })).toBeNull();
    expect(await causeAt(url)).toContain('could not be resolved');
  });

  it('is reached directly on loopback, and if NO_PROXY lists it', async () => {
    setProxy(undefined, '.invalid');
    expect(await listWithCommand(member.url)).toEqual({ tasks: [] });
    expect(await causeAt(member.url, { usesProxy: true })).toBeNull();
    expect(await listWithCommand('http://member.invalid')).toMatch(/invalid: ENOTFOUND$/);
    expect(await causeAt('http://member.invalid', { usesProxy: true })).toContain('could not be resolved');
  });

  it.each([
    ['has no way to it', 'http://unknown.invalid', 'forward'],
    ['refuses the login', 'http://member.invalid', 'forward'],
    ['opens no tunnel', 'https://member.invalid', 'forward'],
    ['is down', 'http://member.invalid', 'closed'],
  ])('names a proxy that %s, without its password', async (_what, url, port) => {
    setProxy(`me:swordfish@127.0.0.1:${ports[port]}`);
    for (const error of [await listWithCommand(url), await causeAt(url, { usesProxy: true })]) {
      expect(error).toContain(`proxy 127.0.0.1:${ports[port]}`);
      expect(error).toContain('NO_PROXY');
      expect(error).not.toContain('swordfish');
    }
  });
});
