/** A test client for a member's HTTP API. If a request is rejected, the error includes the request and the response. */
import { until } from '../../io/testing/until.ts';

export interface Answer {
  readonly status: number;
  readonly text: string;
}

export type JsonObject = Readonly<Record<string, unknown>>;

export class MemberApi {
  /** The base URL, ending in `/kapacitor/v1`. */
  readonly url: string;
  readonly #headers: Readonly<Record<string, string>>;

  /** `login` is `NAME:PASSWORD`, for a member that asks for one. */
  constructor(url: string, login?: string) {
    this.url = url;
    this.#headers = login === undefined ? {} : { authorization: `Basic ${btoa(login)}` };
  }

  /**
   * Sends a request and returns the response regardless of its status, for tests that expect an error. An object body
   * is sent as JSON.
   */
  async ask(method: string, path: string, body?: object | string): Promise<Answer> {
    const payload = typeof body === 'object' ? JSON.stringify(body) : body;
    const response = await fetch(this.url + path, { method, headers: this.#headers, body: payload ?? null });
    return { status: response.status, text: await response.text() };
  }

  /** `T` is the response type that the test expects. It is not checked at runtime. */
  async get<T extends object = JsonObject>(path: string): Promise<T> {
    return JSON.parse(await this.#granted('GET', path)) as T;
  }

  /**
   * Returns the response body for a GET, regardless of the status, because tests often request a task's output before
   * the task has started.
   */
  async text(path: string): Promise<string> {
    return (await this.ask('GET', path)).text;
  }

  /** Polls with GET until the response body matches, then returns it. */
  shows(path: string, pattern: RegExp): Promise<string> {
    return until(
      () => this.text(path),
      (text) => pattern.test(text),
    );
  }

  /** Waits until a recording or replay has finished, and returns it. */
  ended(path: string): Promise<JsonObject> {
    return until(
      () => this.get(path),
      ({ status }) => status !== 'running',
    );
  }

  async post(path: string, body?: object): Promise<void> {
    await this.#granted('POST', path, body);
  }

  async patch(path: string, body: object): Promise<void> {
    await this.#granted('PATCH', path, body);
  }

  async delete(path: string): Promise<void> {
    await this.#granted('DELETE', path);
  }

  /** Creates a task. By default, the task is enabled and uses database `d` with retention policy `r`. */
  async define(task: { readonly id: string; readonly script: string } & JsonObject): Promise<void> {
    await this.#granted('POST', '/tasks', { dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled', ...task }, 200);
  }

  /** Writes line protocol, by default to database d with retention policy r. */
  async write(lines: string, parameters: Readonly<Record<string, string>> = {}): Promise<void> {
    const query = new URLSearchParams({ db: 'd', rp: 'r', ...parameters }).toString();
    await this.#granted('POST', `/write?${query}`, lines, 204);
  }

  /**
   * Sends a request and checks that the response status is `wanted`. If `wanted` is omitted, any success status is
   * accepted.
   */
  async #granted(method: string, path: string, body?: object | string, wanted?: number): Promise<string> {
    const { status, text } = await this.ask(method, path, body);
    const isGranted = wanted === undefined ? status >= 200 && status < 300 : status === wanted;
    if (!isGranted) throw new Error(`${method} ${path}: ${status} ${text}`);
    return text;
  }
}
