/** Sends a probe's requests, and watches their socket to see which steps they pass. */
import { isIP, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { basePath } from '../../../member/api/paths.ts';
import { err, type Result } from '../../../member/base/errors/result.ts';
import { portOf, withoutBrackets } from '../../../member/base/network/proxy-rule.ts';
import { namingProxy, probeStepNames, proxyOf } from '../../contract/connections.ts';
import type { Detour, ProbeStep, ProbeStepName } from '../../contract/connections.ts';
import { describeError, httpExchange, type Access, type HttpAnswer } from '../../watch/http-call.ts';
import type { ProbeFailure } from './causes.ts';

const waySteps = ['tunnel', 'name', 'route', 'port', 'tls'] as const;

export class ProbeSteps {
  readonly #done = new Map<ProbeStepName, ProbeStep>();
  readonly #url: string;
  readonly #access: Access;
  readonly #detour: Detour;
  readonly #limitMs: number;
  #stepStartMs = performance.now();
  #timer: NodeJS.Timeout | undefined;

  constructor(url: string, access: Access, detour: Detour, limitMs: number) {
    this.#url = url;
    this.#access = access;
    this.#detour = detour;
    this.#limitMs = limitMs;

    const host = withoutBrackets(new URL(url).hostname);
    const proxy = proxyOf(detour);
    if (!url.startsWith('https:')) this.skip('tls', 'not used by this address');

    if (detour === null) {
      this.skip('tunnel', 'direct connection');
      if (isIP(host) !== 0) this.pass('name', host);
    } else {
      // The far end resolves the name and connects. We only learn whether both have succeeded.
      const where = proxy === null ? 'at the other end of the tunnel' : `at the proxy ${proxy}`;
      for (const id of ['name', 'route', 'port'] as const) this.skip(id, where);
    }
  }

  report(failure?: ProbeFailure): ProbeStep[] {
    return probeStepNames.map((id) => {
      if (id === failure?.step) return { id, state: 'failed', detail: failure.text, ms: this.#stepMs() };
      return this.#done.get(id) ?? { id, state: 'untried', detail: '', ms: null };
    });
  }

  skip(id: ProbeStepName, detail: string): void {
    this.#done.set(id, { id, state: 'unused', detail, ms: null });
  }

  /** Notes that a step has succeeded, and gives the next one its own time. */
  pass(id: ProbeStepName, detail: string): void {
    if (this.#done.has(id)) return;
    this.#done.set(id, { id, state: 'ok', detail, ms: this.#stepMs() });
    this.#stepStartMs = performance.now();
    this.#timer?.refresh();
  }

  async get(path: string): Promise<Result<HttpAnswer, ProbeFailure>> {
    const limit = new AbortController();
    // Until a proxy has opened its tunnel, a request has no socket and can't be aborted.
    const silence = new Promise<null>((resolve) => {
      this.#timer = setTimeout(resolve, this.#limitMs, null);
    });
    const exchange = httpExchange(`${this.#url}${basePath}${path}`, {
      ...this.#access,
      signal: limit.signal,
      timeoutMs: this.#limitMs * probeStepNames.length,
      onSocket: (socket) => this.#watch(socket),
    });

    const answer = await Promise.race([exchange, silence]);
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (answer !== null) return answer.ok ? answer : err(this.#failureOf(answer.error));

    limit.abort();
    return err({ step: this.#openStep(), code: 'no-answer', text: `no response within ${this.#limitMs / 1_000} s` });
  }

  #stepMs(): number {
    return Math.round(performance.now() - this.#stepStartMs);
  }

  #openStep(): ProbeStepName {
    return waySteps.find((id) => !this.#done.has(id)) ?? 'kapacitor';
  }

  #watch(socket: Socket): void {
    if (this.#openStep() === 'kapacitor') return;

    const onConnect = (): void => {
      this.pass('tunnel', 'open');
      this.pass('route', 'host responds');
      this.pass('port', String(portOf(new URL(this.#url))));
    };
    socket.once('lookup', (error: Error | null, address: string) => error === null && this.pass('name', address));
    if (socket.connecting) socket.once('connect', onConnect);
    else onConnect();

    if (!(socket instanceof TLSSocket)) return;
    // A socket from a proxy's tunnel has finished its handshake already.
    if (proxyOf(this.#detour) === null) socket.once('secureConnect', () => this.pass('tls', tlsWords(socket)));
    else this.pass('tls', tlsWords(socket));
  }

  #failureOf(error: Error): ProbeFailure {
    const codes = (error instanceof AggregateError ? error.errors : [error]).map(codeOf);
    const text = namingProxy(describeError(error), this.#detour);

    // Even a refusal at one of the name's addresses proves that the host can be reached.
    if (this.#detour === null && codes.includes('ECONNREFUSED')) {
      this.pass('route', 'host responds');
      return { step: 'port', code: 'ECONNREFUSED', text };
    }

    // With TLS 1.3, a server refuses a client's certificate only after the handshake.
    const [code = 'unknown'] = codes;
    return { step: /SSL|TLS|CERT|UNABLE_TO/.test(code) ? 'tls' : this.#openStep(), code, text };
  }
}

const codeOf = (error: unknown): string => (error instanceof Error && 'code' in error ? String(error.code) : 'unknown');

function tlsWords(socket: TLSSocket): string {
  const { issuer } = socket.getPeerCertificate();
  const issuerName = [issuer?.CN, issuer?.O].flat().find((name) => name !== undefined);
  const protocol = socket.getProtocol() ?? 'TLS';
  return issuerName === undefined ? protocol : `${protocol}, certificate by ${issuerName}`;
}
