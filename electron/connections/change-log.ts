/** Records who changed what in a remote cluster, as one line of JSON for each request. It contains no secrets. */
import { appendFile } from 'node:fs/promises';
import { hostname, userInfo } from 'node:os';
import { tasksPath, wholeTasksPath } from '../../member/api/paths.ts';
import { errorText } from '../../member/base/errors/error-text.ts';
import { formatVersions } from '../../member/base/files/format-version.ts';
import { isObject } from '../../member/base/values/shape.ts';
import type { ApiClient, Audit, Hidden, SentChange } from '../../member/api/client.ts';
import type { ConnectionSettings, DefinitionName } from '../contract/connections.ts';
import { fetchDefinition } from '../deploy/write/writer.ts';
import { cleanText } from '../deploy/secrets.ts';
import { redactDefinition, isHandler, type Definition } from '../deploy/definition.ts';

interface Target {
  readonly member: string;
  /** The equivalent command line, if the caller has shown one. */
  readonly command?: string;
  /** Gets the cause if a line can't be written. That never stops the change, which may be half made by then. */
  readonly onUnrecorded: (cause: string) => void;
}

/** Makes the audit for one member. It appends each change to `file`, with the definition before and after it. */
export function changeLog(
  file: string,
  { name: cluster, user }: ConnectionSettings,
  { member, command, onUnrecorded }: Target,
): Audit {
  return async (api, change) => {
    const { method, path, hidden } = change;
    const subject = subjectOf(change);
    const before = subject && (await fetchRedacted(api, subject, hidden));

    return async (error) => {
      const after = subject && (await fetchRedacted(api, subject, hidden));
      const definition = subject && { ...subject, before, after };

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
        error: error && cleanText(error),
        ...definition,
      });
      await appendFile(file, `${line}\n`, { mode: 0o600 }).catch((cause: unknown) => onUnrecorded(errorText(cause)));
    };
  };
}

/** The name of the user who is logged in to this computer. */
export function accountName(): string {
  try {
    return userInfo().username;
  } catch {
    // In a container, the user ID may have no account.
    return 'unknown';
  }
}

/** The task, template or handler that a request changes. Null if it changes something else. */
function subjectOf({ path: sent, json }: SentChange): DefinitionName | null {
  const path = sent.replace(wholeTasksPath, tasksPath);
  const [, collection, topic, idInPath] =
    /^(\/tasks|\/templates|\/alerts\/topics\/([^/]+)\/handlers)(?:\/([^/?]+))?$/.exec(path) ?? [];
  const id = idInPath === undefined ? isObject(json) && json['id'] : decodeURIComponent(idInPath);
  if (collection === undefined || typeof id !== 'string') return null;

  if (topic !== undefined) return { kind: 'handler', id, topic: decodeURIComponent(topic) };
  return { kind: collection === tasksPath ? 'task' : 'template', id, topic: null };
}

/** Reads a definition, without its secrets. Null if the member has no such definition. */
async function fetchRedacted(
  api: ApiClient,
  name: DefinitionName,
  hidden?: Hidden,
): Promise<Definition | 'unknown' | null> {
  const read = await fetchDefinition(api, name);
  if (!read.ok) return 'unknown';
  if (read.value === null) return null;

  const isMasked = isHandler(read.value) && hidden !== undefined && hidden.options.length > 0;
  return redactDefinition(isMasked ? { ...read.value, secretOptions: hidden.options } : read.value);
}
