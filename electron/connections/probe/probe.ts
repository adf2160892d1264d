/**
 * Tries to reach a member step by step, and reports which step fails and why. The steps are name lookup, route, port,
 * TLS, login and Kapacitor's response. Sends only GET requests. Each step has its own timeout, so the probe finishes
 * within ten seconds.
 */
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { basePath, pingPath } from '../../../member/api/paths.ts';
import { isProtectedModeText } from '../../../member/api/protected-mode.ts';
import { listTasks } from '../../../member/api/routes/tasks.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import type {
  ConnectionSecrets,
  ConnectionSettings,
  ProbeReport,
  ProbeStep,
  ProbeStepName,
  Detour,
} from '../../contract/connections.ts';
import { probeStepNames } from '../../contract/connections.ts';
import { httpExchange } from '../../watch/http-call.ts';
import { loginHeaders, tlsOptions } from '../access.ts';
import { explainFailure } from './causes.ts';
import { connectThroughDetour, type ProbeNetwork } from './probe-network.ts';

export interface ProbeOptions {
  readonly url: string;
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
  readonly detour: Detour;
  readonly network: ProbeNetwork;
  readonly stepLimitMs?: number | undefined;
}

/** Why a step failed. `code` is the system's error code, or one of our own. */
export interface ProbeError {
  readonly code: string;
  readonly text: string;
}

/** Ends a probe at the step that has failed. */
export class ProbeFailure extends Error implements ProbeError {
  readonly code: string;
  readonly text: string;
  constructor(code: string, text: string) {
    super(text);
    this.code = code;
    this.text = text;
  }
}

const listOneTask = listTasks({ limit: 1, fields: ['link'] });
const usualStepLimitMs = 2_300;

/** Probes one address. The report's `cause` is null if every step has succeeded. */
export async function probe(options: ProbeOptions): Promise<ProbeReport> {
  const { url } = options;
  const { hostname, port, protocol } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, '');
  const portNumber = Number(port) || (protocol === 'https:' ? 443 : 80);

  const runner = new ProbeSteps(options.stepLimitMs ?? usualStepLimitMs);
  let version: string | null = null;
  let socket: Socket | null = null;
  let failure: ProbeError | null = null;
  try {
    socket = await openSocket(runner, options, host, portNumber);
    if (protocol === 'https:') {
      const plain = socket;
      socket = await runner.step(
        'tls',
        () => startTls(plain, host, options),
        ({ text }) => text,
      );
    } else {
      runner.skip('tls', 'not used by this address');
    }
    version = await runner.greet(socket, options);
  } catch (error) {
    if (!(error instanceof ProbeFailure)) throw error;
    failure = error;
  } finally {
    socket?.destroy();
  }

  const steps = runner.report();
  const failed = steps.find(({ state }) => state === 'failed');
  const cause =
    failure === null || failed === undefined
      ? null
      : explainFailure(failed.id, failure, { host, port: portNumber, protocol });
  const report: ProbeReport = { url, at: Date.now(), steps, cause, version };
  if (failure?.code === 'protected') return { ...report, isProtected: true };
  return lacksSecret(options) ? { ...report, lacksSecret: true } : report;
}

function lacksSecret({ settings: { login }, secrets }: ProbeOptions): boolean {
  return login !== 'none' && typeof secrets[login] !== 'string';
}

async function openSocket(runner: ProbeSteps, options: ProbeOptions, host: string, port: number): Promise<Socket> {
  const { detour, network } = options;
  if (detour !== null) {
    // The far end of the tunnel resolves the host name and connects. We only learn whether both succeeded, so they are
    // reported as one step.
    const socket = await runner.step(
      'tunnel',
      (signal) => connectThroughDetour(detour, signal),
      () => 'open',
    );
    for (const id of ['name', 'route', 'port'] as const) runner.skip(id, 'at the other end of the tunnel');
    return socket;
  }

  runner.skip('tunnel', 'direct connection');
  const address = await runner.step(
    'name',
    () => network.resolve(host),
    (resolved) => resolved,
  );

  // A single connection attempt checks both the route and the port: even a refusal proves that the host can be reached.
  return runner.connect((signal) => network.connect(address, port, signal), port);
}

interface TlsSocket extends Socket {
  readonly text: string;
}

function startTls(socket: Socket, host: string, { settings, secrets }: ProbeOptions): Promise<TlsSocket> {
  return new Promise((resolve, reject) => {
    const isAddress = /^[\d.]+$|:/.test(host);
    const tls = connectTls({
      ...tlsOptions({ ...settings, clientKey: secrets.clientKey }),
      socket,
      host,
      ...(isAddress ? {} : { servername: host }),
    });

    tls.once('secureConnect', () => {
      tls.off('error', reject);
      const { issuer } = tls.getPeerCertificate();
      const issuerName = [issuer?.CN, issuer?.O].flat().find((name) => name !== undefined);
      let text = tls.getProtocol() ?? 'TLS';
      if (issuerName !== undefined) text += `, certificate by ${issuerName}`;
      resolve(Object.assign(tls, { text }));
    });
    tls.once('error', reject);
    tls.once('close', () => reject(new ProbeFailure('ECONNRESET', 'the connection was closed')));
  });
}

interface Greeting {
  readonly status: number;
  readonly version: string | null;
  readonly body: string;
}

/** Runs the probe's steps and records their results. Throws `ProbeFailure` at the first step that fails. */
class ProbeSteps {
  private readonly done = new Map<ProbeStepName, ProbeStep>();
  private readonly limitMs: number;

  constructor(limitMs: number) {
    this.limitMs = limitMs;
  }

  report(): ProbeStep[] {
    return probeStepNames.map((id) => this.done.get(id) ?? { id, state: 'untried', detail: '', ms: null });
  }

  skip(id: ProbeStepName, detail: string): void {
    this.done.set(id, { id, state: 'unused', detail, ms: null });
  }

  async step<T>(
    id: ProbeStepName,
    work: (signal: AbortSignal) => Promise<T>,
    detailOf: (result: T) => string,
  ): Promise<T> {
    const { result, ms } = await this.timed(work);
    if (result instanceof ProbeFailure) throw this.recordFailure(id, result, ms);
    this.done.set(id, { id, state: 'ok', detail: detailOf(result), ms });
    return result;
  }

  async connect(work: (signal: AbortSignal) => Promise<Socket>, port: number): Promise<Socket> {
    const { result, ms } = await this.timed(work);
    if (result instanceof ProbeFailure && result.code !== 'ECONNREFUSED') throw this.recordFailure('route', result, ms);
    this.done.set('route', { id: 'route', state: 'ok', detail: 'host responds', ms });

    if (result instanceof ProbeFailure) throw this.recordFailure('port', result, ms);
    this.done.set('port', { id: 'port', state: 'ok', detail: String(port), ms });
    return result;
  }

  /** Pings the member, which needs no login, and then lists its tasks to test the login. Returns the version. */
  async greet(socket: Socket, options: ProbeOptions): Promise<string> {
    const ping = await this.timed(() => sendGet(socket, options, pingPath));
    if (ping.result instanceof ProbeFailure) throw this.recordFailure('kapacitor', ping.result, ping.ms);

    const { login, user } = options.settings;
    const refusalOf = (answer: { readonly status: number; readonly body: string }): ProbeFailure => {
      if (isProtectedModeText(answer.body)) return new ProbeFailure('protected', answer.body);

      const lacksLogin = (login === 'none' || lacksSecret(options)) && answer.status === 401;
      return new ProbeFailure(lacksLogin ? 'no-login' : String(answer.status), answer.body);
    };

    const { version, status, body } = ping.result;
    if (status === 401) throw this.recordFailure('login', refusalOf(ping.result), ping.ms);
    if (version === null) {
      const text = `${status} ${body}`.trim().slice(0, 200);
      throw this.recordFailure('kapacitor', new ProbeFailure('not-kapacitor', text), ping.ms);
    }

    const list = await this.timed(() => sendGet(socket, options, listOneTask.path));
    if (list.result instanceof ProbeFailure) throw this.recordFailure('kapacitor', list.result, list.ms);
    if (list.result.status === 401 || list.result.status === 403)
      throw this.recordFailure('login', refusalOf(list.result), list.ms);

    if (login === 'none') this.skip('login', 'not needed');
    else this.done.set('login', { id: 'login', state: 'ok', detail: user ?? 'token', ms: list.ms });
    this.done.set('kapacitor', { id: 'kapacitor', state: 'ok', detail: version, ms: ping.ms });
    return version;
  }

  private recordFailure(id: ProbeStepName, failure: ProbeFailure, ms: number): ProbeFailure {
    this.done.set(id, { id, state: 'failed', detail: failure.text, ms });
    return failure;
  }

  private async timed<T>(
    work: (signal: AbortSignal) => Promise<T>,
  ): Promise<{ readonly result: T | ProbeFailure; readonly ms: number }> {
    const limit = new AbortController();
    const startedAt = performance.now();

    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<ProbeFailure>((resolve) => {
      timer = setTimeout(() => {
        resolve(new ProbeFailure('no-answer', `no response within ${this.limitMs / 1_000} s`));
        limit.abort();
      }, this.limitMs);
    });

    const result = await Promise.race([timeout, work(limit.signal).catch(toProbeFailure)]);
    clearTimeout(timer);
    return { result, ms: Math.round(performance.now() - startedAt) };
  }
}

function toProbeFailure(error: unknown): ProbeFailure {
  if (error instanceof ProbeFailure) return error;
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown';
  return new ProbeFailure(code, errorText(error));
}

async function sendGet(socket: Socket, { url, settings, secrets }: ProbeOptions, path: string): Promise<Greeting> {
  const { host, pathname } = new URL(url);
  const headers = { host, connection: 'keep-alive', ...loginHeaders(settings, secrets) };
  const answer = await httpExchange(`http://${host}${pathname.replace(/\/$/, '')}${basePath}${path}`, {
    socket,
    headers,
  });
  if (!answer.ok) throw answer.error;

  const { status, body } = answer.value;
  const version = answer.value.headers['x-kapacitor-version'];
  return { status, version: typeof version === 'string' ? version : null, body: body.slice(0, 10_000).trim() };
}
