/**
 * The sideload sources that are fetched over HTTP: a URL, or the name of an `[[httppost]]` endpoint. Each is fetched
 * once, shared by all nodes that name it, and fetched again on a reload. A failed reload keeps the previous values.
 */
import { maskedText } from '../../base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { SideloadFiles, SideloadPort } from '../../pipeline/ports/node-ports.ts';
import type { HttpSender } from '../senders/http-sender.ts';
import type { Endpoint } from '../senders/outgoing-ports.ts';
import { readFiles } from './read-values.ts';

type Target = Pick<Endpoint, 'url' | 'headers'>;

export interface WebAccess {
  readonly sender: Pick<HttpSender, 'exchange'>;
  readonly endpoint: (name: string) => Target | undefined;
}

export interface WebSources extends SideloadPort {
  /** Fetches all open sources again, and returns the errors. */
  reload(): Promise<readonly string[]>;
}

interface Shared {
  files: SideloadFiles | undefined;
  /** One entry for each node that has the source open. */
  readonly users: Set<{ readonly loaded: (outcome: Result<void, string>) => void }>;
}

const timeoutMs = 10_000;

export function isWebSource(source: string): boolean {
  return /^https?:/i.test(source) || !source.includes(':');
}

export function createWebSources({ sender, endpoint }: WebAccess): WebSources {
  const open = new Map<string, Shared>();
  const targetOf = (source: string): Result<Target, string> => {
    const target = source.includes(':') ? { url: source, headers: {} } : endpoint(source);
    if (target !== undefined) return ok(target);
    return err(`sideload source ${JSON.stringify(source)} is neither a URL nor the name of an [[httppost]] endpoint`);
  };
  const forget = (source: string, shared: Shared): void => {
    if (open.get(source) === shared) open.delete(source);
  };
  const load = async (source: string, shared: Shared): Promise<readonly string[]> => {
    const target = targetOf(source);
    const files = target.ok ? await fetchFiles(sender, target.value) : target;
    const isFirst = shared.files === undefined;
    if (files.ok) shared.files = files.value;
    else if (isFirst) forget(source, shared);
    const outcome = files.ok
      ? ok(undefined)
      : err(`failed to fetch sideload data from ${maskedText(source)}: ${files.error}`);
    if (isFirst) for (const { loaded } of shared.users) loaded(outcome);
    return outcome.ok ? [] : [outcome.error];
  };
  return {
    open(source, loaded) {
      const target = targetOf(source);
      if (!target.ok) return target;
      const shared = open.get(source) ?? { files: undefined, users: new Set() };
      if (!open.has(source)) void load(source, shared);
      open.set(source, shared);
      const user = { loaded };
      shared.users.add(user);
      return ok({
        files: () => shared.files,
        close() {
          shared.users.delete(user);
          if (shared.users.size === 0) forget(source, shared);
        },
      });
    },
    reload: async () => (await Promise.all([...open].map(([source, shared]) => load(source, shared)))).flat(),
  };
}

async function fetchFiles(
  sender: WebAccess['sender'],
  { url, headers }: Target,
): Promise<Result<SideloadFiles, string>> {
  const outcome = await sender.exchange({ method: 'GET', url, headers, body: '', timeoutMs });
  if (outcome.kind === 'failed') return err(outcome.reason);
  return outcome.status === 200 ? readFiles(outcome.body) : err(`the server answered with status ${outcome.status}`);
}
