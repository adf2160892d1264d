/** Collects what the record of changes says about one request, while the request is being answered. */
import { isObject } from '../base/values/shape.ts';
import { jsonObject } from '../io/documents/json-object.ts';
import type { AuditEntry, AuditLog } from '../io/log/audit-log.ts';
import type { Query } from '../io/network/query.ts';
import { forwardedAddress, plainAddress } from '../io/network/sender-address.ts';
import { writePaths } from '../io/network/write-target.ts';
import type { Reply } from './exchange.ts';
import type { Route } from './router.ts';

/** The only fields of a request whose values are recorded. They name things, and none can hold a secret. */
const namingFields = [
  ['id', 'name', 'topic', 'handler', 'event', 'task', 'tasks', 'recording', 'kind'],
  ['status', 'type', 'permissions', 'level', 'rpc', 'members', 'author'],
].flat();
const largestBodyBytes = 2 ** 20;

export function isRecorded({ method, pattern, isRecorded: isMarked = false }: Route): boolean {
  return isMarked || (!['GET', 'HEAD', 'OPTIONS'].includes(method) && !writePaths.has(pattern));
}

export class RequestRecord {
  readonly #audit: AuditLog | undefined;
  readonly #remoteAddress: string;
  readonly #header: (name: string) => string | undefined;
  #action: string | undefined;
  #details: Record<string, string> = {};
  #user = { user: '', isKnown: false };
  #hasBegunWork = false;

  constructor(audit: AuditLog | undefined, remoteAddress: string, header: (name: string) => string | undefined) {
    this.#audit = audit;
    this.#remoteAddress = remoteAddress;
    this.#header = header;
  }

  /** Only a request that has an action gets a line. */
  setAction(action: string, details: Readonly<Record<string, string>> = {}): void {
    this.#action = action;
    this.#details = { ...details };
  }

  /** `isKnown` is false if the name is only what the caller has claimed. */
  setUser(user: string, isKnown = true): void {
    this.#user = { user, isKnown };
  }

  /** Call this once the caller has been let in. From then on, an error of the member may leave something changed. */
  admitted(query: Query): void {
    this.#hasBegunWork = true;
    if (this.#action !== undefined) this.#name(Object.fromEntries(namingFields.map((name) => [name, query.get(name)])));
  }

  noteBody(body: Buffer): Buffer {
    if (this.#action === undefined || body.length > largestBodyBytes) return body;
    const json = jsonObject(body.toString());
    if (!json.ok) return body;
    this.#name(json.value);
    const { set } = json.value;
    this.#details['fields'] = Object.keys(isObject(set) ? set : json.value).join();
    return body;
  }

  /** Takes the ID that the member has chosen, such as that of a new silence. */
  noteReply(reply: Reply): void {
    if (this.#action === undefined) return;
    const json = reply.kind === 'text' && reply.text.length < largestBodyBytes ? jsonObject(reply.text) : undefined;
    const value = reply.kind === 'json' ? reply.value : json?.ok && json.value;
    if (isObject(value)) this.#name({ id: value['id'] });
  }

  /** Writes the line. Later calls do nothing. */
  finish(status: number): void {
    const action = this.#action;
    if (action === undefined) return;
    this.#action = undefined;
    const failure: AuditEntry['result'] = status >= 500 && this.#hasBegunWork ? 'failed' : 'refused';
    this.#audit?.record({
      ...this.#user,
      from: plainAddress(this.#remoteAddress),
      forwardedFor: forwardedAddress(this.#header),
      action,
      details: this.#details,
      status,
      result: status < 400 ? 'done' : failure,
    });
  }

  #name(fields: Readonly<Record<string, unknown>>): void {
    for (const name of namingFields) {
      const text = [fields[name]]
        .flat()
        .filter((one) => typeof one === 'string')
        .join();
      // The line has a `status` of its own.
      if (text !== '') this.#details[name === 'status' ? 'new-status' : name] = text;
    }
  }
}
