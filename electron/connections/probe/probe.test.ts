import { createPrivateKey } from 'node:crypto';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecure } from 'node:https';
import { type AddressInfo, connect, createServer as createListener, type Server, Socket } from 'node:net';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ProbeReport, ProbeStepName } from '../../contract/connections.ts';
import { answerLookups } from '../testing/held-lookup.ts';
import { testAuthority } from '../testing/certificates.contract.ts';
import { aConnection } from '../../contract/testing/states.ts';
import { refusal } from '../../../member/http/origin-check.ts';
import { explainFailure } from './causes.ts';
import { probe, type ProbeOptions } from './probe.ts';

const authority = testAuthority('Example CA');
const good = authority.sign('localhost');
const open: { readonly server: Server; readonly sockets: Set<Socket> }[] = [];

afterEach(() => {
  for (const { server, sockets } of open.splice(0)) {
    server.close();
    for (const socket of sockets) socket.destroy();
  }
});

async function listening(server: Server): Promise<number> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket: Socket) => sockets.add(socket));
  open.push({ server, sockets });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

/** Responds like a member with `auth-enabled`: anyone may ping, but only one user may read. */
const member: RequestListener = (request, response) => {
  response.setHeader('X-Kapacitor-Version', '1.5.4');
  const login = Buffer.from((request.headers.authorization ?? '').replace('Basic ', ''), 'base64').toString();
  if (request.url === '/kapacitor/v1/ping') return void response.writeHead(204).end();
  const status = login === 'viewer:right' ? 200 : login === 'nobody:right' ? 403 : 401;
  response.writeHead(status).end(JSON.stringify(status === 200 ? { tasks: [] } : { error: 'unauthorized' }));
};

const viewer = { login: 'password', user: 'viewer', ca: authority.ca } as const;

async function probed(url: string, part: Partial<ProbeOptions> = {}): Promise<ProbeReport> {
  return probe({
    url,
    settings: aConnection(viewer),
    secrets: { password: 'right' },
    detour: null,
    stepLimitMs: 20_000,
    ...part,
  });
}

function failedStep({ steps }: ProbeReport): ProbeStepName | undefined {
  return steps.find(({ state }) => state === 'failed')?.id;
}

const system = (code: string): Error => Object.assign(new Error(`connect ${code}`), { code });

describe('a probe', () => {
  it('passes every step for a member behind TLS and a login', async () => {
    const port = await listening(createSecure(good, member));
    const report = await probed(`https://localhost:${port}`);
    expect(report.steps.map(({ id, state }) => `${id} ${state}`)).toEqual([
      'tunnel unused',
      'name ok',
      'route ok',
      'port ok',
      'tls ok',
      'login ok',
      'kapacitor ok',
    ]);
    expect(report).toMatchObject({ version: '1.5.4', cause: null });
    expect(report.steps[4]?.detail).toContain('Example CA');
  });

  it.each([
    ['ENOTFOUND', 'could not be resolved'],
    ['EAI_AGAIN', 'DNS server is not responding'],
  ])('explains a lookup that fails with %s', async (code, cause) => {
    answerLookups(() => Promise.reject(system(code)));
    const report = await probed('http://kapacitor-1.invalid:9092');
    expect([failedStep(report), report.cause]).toEqual(['name', expect.stringContaining(cause)]);
  });

  it.each([
    ['there is no route', (socket: Socket) => socket.destroy(system('EHOSTUNREACH'))],
    ['packets are dropped', () => undefined],
  ])('blames the route if %s', async (_what, end) => {
    const dial = vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket) {
      setImmediate(end, this);
      return Object.assign(this, { connecting: true });
    });
    onTestFinished(() => dial.mockRestore());

    const report = await probed('http://127.0.0.1:9092', { stepLimitMs: 400 });
    expect([failedStep(report), report.cause]).toEqual(['route', expect.stringContaining("can't be reached")]);
  });

  it('tries all addresses of a name', async () => {
    const port = await listening(createServer(member));
    answerLookups(async () => ['::1', '127.0.0.1']);
    expect(await probed(`http://both.invalid:${port}`)).toMatchObject({ cause: null, version: '1.5.4' });
  });

  it('names what is wrong with a client certificate', async () => {
    const port = await listening(createSecure({ ...good, ca: authority.ca, requestCert: true }, member));
    const own = authority.sign('client');
    const locked = createPrivateKey(own.key).export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes256',
      passphrase: 'x',
    });
    const causeWith = async (certificate, clientKey) => {
      const settings = aConnection({ ...viewer, certificate });
      return (await probed(`https://localhost:${port}`, { settings, secrets: { password: 'right', clientKey } })).cause;
    };

    expect(await causeWith(own.cert, own.key)).toBeNull();
    expect(await causeWith(null, null)).toContain('requires a client certificate');
    expect(await causeWith(own.cert, null)).toContain('has no key');
    expect(await causeWith(own.cert, locked)).toContain('passphrase');
    expect(await causeWith(own.cert, good.key)).toContain('does not belong');
  });

  it('names the Local Network permission only on macOS', () => {
    const failure = { step: 'route', code: 'EHOSTUNREACH', text: '' } as const;
    const causeOn = (os: NodeJS.Platform) => explainFailure(failure, new URL('http://10.9.8.7:9092'), null, os);
    expect(causeOn('darwin')).toContain('Privacy & Security, Local Network');
    expect(causeOn('linux')).not.toContain('Local Network');
  });

  it('distinguishes a refused connection from an unreachable host', async () => {
    const server = createListener();
    const port = await listening(server);
    await new Promise((resolve) => server.close(resolve));
    const report = await probed(`http://127.0.0.1:${port}`);
    expect([failedStep(report), report.cause]).toEqual(['port', expect.stringContaining('nothing is listening')]);
  });

  it.each([
    [
      'an unknown authority',
      good,
      { ca: testAuthority('Another CA').ca },
      'authority that this computer does not know',
    ],
    ['no authority', good, { ca: null }, 'authority that this computer does not know'],
    ['an expired certificate', authority.sign('localhost', 2_020), {}, 'has expired'],
    ['a certificate for another name', authority.sign('other.example.com'), {}, 'another name'],
  ])('names the step and the cause: %s', async (_what, signed, settings, cause) => {
    const port = await listening(createSecure(signed, member));
    const report = await probed(`https://localhost:${port}`, { settings: aConnection({ ...viewer, ...settings }) });
    expect([failedStep(report), report.cause]).toEqual(['tls', expect.stringContaining(cause)]);
  });

  it('notices http on a TLS port, and TLS on an http port', async () => {
    const [plain, secure] = [await listening(createServer(member)), await listening(createSecure(good, member))];
    const wrong = await Promise.all([probed(`https://localhost:${plain}`), probed(`http://localhost:${secure}`)]);
    expect(wrong.map(({ cause }) => cause)).toEqual([
      expect.stringContaining('with http:// instead'),
      expect.stringContaining('https://'),
    ]);
  });

  it.each([
    ['viewer', 'wrong', 'refused the login'],
    ['nobody', 'right', 'not allowed to read'],
  ])('checks the login of %s with a %s password', async (user, password, cause) => {
    const port = await listening(createServer(member));
    const settings = aConnection({ ...viewer, user });
    const report = await probed(`http://localhost:${port}`, { settings, secrets: { password } });
    expect([failedStep(report), report.cause]).toEqual(['login', expect.stringContaining(cause)]);
    expect(JSON.stringify(report)).not.toContain(password === 'wrong' ? 'wrong' : 'right"');
  });

  it.each([
    [{ login: 'none' }, { host: 'lb' }, /does not accept the name lb, .*allowed-origins/],
    [viewer, { host: 'lb' }, /does not accept the name lb, .*allowed-origins/],
    [viewer, { origin: 'https://lb' }, /does not accept the name https:..lb, .*allowed-origins/],
    [{ login: 'none' }, { site: 'cross-site' }, /^The member refuses to list its tasks/],
  ])('does not blame the permissions of %j if the member refuses %j', async (login, arrival, cause) => {
    const error = refusal({ allowedOrigins: [], hosts: [] }, { path: '/kapacitor/v1/tasks', ...arrival });
    const port = await listening(
      createServer((_request, response) => response.writeHead(403).end(JSON.stringify({ error }))),
    );
    const report = await probed(`http://localhost:${port}`, { settings: aConnection(login) });
    expect(report.cause).toMatch(cause);
  });

  it.each([{ login: 'none' }, viewer])('asks for a login, and blames none, if %j has no secret', async (login) => {
    const port = await listening(createServer(member));
    const report = await probed(`http://localhost:${port}`, { settings: aConnection(login), secrets: {} });
    expect([failedStep(report), report.cause]).toEqual(['login', expect.stringContaining('asks for a login')]);
  });

  it('recognises another program', async () => {
    const port = await listening(createServer((_request, response) => response.writeHead(404).end('nginx')));
    const report = await probed(`http://localhost:${port}`);
    expect([failedStep(report), report.cause]).toEqual(['kapacitor', expect.stringContaining('Another program')]);
  });

  it.each(['http', 'https'])('does not wait for a member that accepts and never answers: %s', async (protocol) => {
    const port = await listening(createListener(() => undefined));
    const report = await probed(`${protocol}://localhost:${port}`, { stepLimitMs: 2_000 });
    expect(report.cause).toContain('does not respond');
  });

  it('reaches a member through a tunnel, and checks its certificate for its own name', async () => {
    const port = await listening(createSecure(authority.sign('kapacitor-1.internal'), member));
    const tunnel = await listening(
      createListener((near) => {
        const far = connect(port, '127.0.0.1');
        near.pipe(far).pipe(near);
        for (const socket of [near, far]) socket.on('error', () => socket.destroy());
      }),
    );
    const detour = { host: '127.0.0.1', port: tunnel };
    const report = await probed('https://kapacitor-1.internal:9092', { detour });
    expect(report).toMatchObject({ cause: null, version: '1.5.4' });
  });
});
