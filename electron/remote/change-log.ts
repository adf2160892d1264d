/** Records who changed what in a remote cluster, as one line of JSON for each request. It contains no secrets. */
import { appendFile } from 'node:fs/promises';
import { hostname, userInfo } from 'node:os';
import { wholeTasksPath } from '../../member/api/paths.ts';
import { formatVersions } from '../../member/base/format-version.ts';
import { isObject } from '../../member/base/shape.ts';
import type { ConnectionSettings, DefinitionName } from '../contract/connections.ts';
import { handlerSchema, taskSchema, templateSchema } from '../deploy/server/definitions.ts';
import type { Audit, KapacitorApi, SentChange } from '../deploy/server/kapacitor-api.ts';
import { cleanText } from '../deploy/secrets.ts';
import { cleaned, type Definition } from '../deploy/definition.ts';

interface Target {
  readonly member: string;
  /** The equivalent command line, if the caller has shown one. */
  readonly command?: string;
  readonly mask?: Mask;
}

/** Hides the secrets that can't be told by their names. */
export interface Mask {
  readonly optionsOf: (name: DefinitionName) => readonly string[];
  readonly text: (text: string) => string;
}

export function changeLog(
  file: string,
  { name: cluster, user }: ConnectionSettings,
  { member, command, mask }: Target,
): Audit {
  return async (api, change) => {
    const { method, path } = change;
    const subject = subjectOf(change);
    const before = subject && (await definitionAt(api, subject, mask));
    return async (error) => {
      const definition = subject && { ...subject.name, before, after: await definitionAt(api, subject, mask) };
      const line = JSON.stringify({
        version: formatVersions.changeLog,
        at: new Date().toISOString(),
        by: `${accountName()}@${hostname()}`,
        login: user,
        cluster,
        member,
        method,
        path,
        command: command && cleanText(command),
        error: error && cleanText(mask?.text(error) ?? error),
        ...definition,
      });
      await appendFile(file, `${line}\n`, { mode: 0o600 });
    };
  };
}

export function accountName(): string {
  try {
    return userInfo().username;
  } catch {
    // In a container, the user ID may have no account.
    return 'unknown';
  }
}

interface Subject {
  readonly name: DefinitionName;
  readonly path: string;
}

/** The task, template or handler that a request changes. Null if it changes something else. */
function subjectOf({ path: sent, json }: SentChange): Subject | null {
  const path = sent.replace(wholeTasksPath, '/tasks');
  const [, collection, topic, inPath] =
    /^(\/tasks|\/templates|\/alerts\/topics\/([^/]+)\/handlers)(?:\/([^/?]+))?$/.exec(path) ?? [];
  const id = inPath === undefined ? isObject(json) && json['id'] : decodeURIComponent(inPath);
  if (collection === undefined || typeof id !== 'string') return null;
  const kind = topic !== undefined ? 'handler' : collection === '/tasks' ? 'task' : 'template';
  const name = { kind, id, topic: topic === undefined ? null : decodeURIComponent(topic) } as const;
  return { name, path: `${collection}/${encodeURIComponent(id)}` };
}

/** Null if the member has no such definition. */
async function definitionAt(
  api: KapacitorApi,
  { name, path }: Subject,
  mask?: Mask,
): Promise<Definition | 'unknown' | null> {
  const answer = await api.call('GET', path, { query: { 'script-format': 'raw' } });
  if (answer.ok && answer.value.status === 404) return null;
  const json = answer.ok && answer.value.body.ok ? answer.value.body.value : null;
  const { topic } = name;
  const masked = mask && { secretOptions: mask.optionsOf(name) };
  const read =
    topic === null
      ? (name.kind === 'task' ? taskSchema : templateSchema).safeParse(json)
      : handlerSchema.transform((handler) => ({ ...handler, topic, ...masked })).safeParse(json);
  return read.success ? cleaned(read.data) : 'unknown';
}
