/** The saved connections. Their secrets are kept separately in a `SecretStore`, under the connection's name. */
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { errorText } from '../../member/base/error-text.ts';
import { formatVersions, newerFile } from '../../member/base/format-version.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { lookAlikeWarnings, parseJson, withWarnings } from '../../member/base/text-checks.ts';
import { connectionSecrets, connectionSettings, influxLogin } from '../contract/connections.ts';
import type { ConnectionSecrets, ConnectionSettings, FoundMember, InfluxLogin } from '../contract/connections.ts';
import { savedText } from '../system/saved-file.ts';
import { writeWhole } from '../system/write-whole.ts';
import { FoundMembers } from './found-members.ts';
import type { SecretStore } from './secrets/secret-store.ts';

const bookSchema = z.object({
  version: z.literal([1, formatVersions.connections]),
  connections: z.array(connectionSettings.omit({ found: true })),
});

/** An entry of its own, because earlier releases drop secrets that have an unknown part. No connection's name has a slash. */
const influxKey = (name: string): string => `${name}/influxdb`;

export class ConnectionBook {
  private readonly file: string;
  private readonly secrets: SecretStore;
  private readonly found: FoundMembers;
  private connections: readonly ConnectionSettings[];
  /** Why the file is invalid, or null. An invalid file is treated as empty and never overwritten. */
  readonly trouble: string | null;

  private constructor(file: string, secrets: SecretStore, read: Result<readonly ConnectionSettings[], string>) {
    this.file = file;
    this.secrets = secrets;
    this.found = new FoundMembers(join(dirname(file), 'found-members.json'));
    this.connections = read.ok ? read.value : [];
    this.trouble = read.ok ? null : `${file}: ${read.error}`;
  }

  static async open(file: string, secrets: SecretStore): Promise<ConnectionBook> {
    try {
      const text = savedText(file);
      return new ConnectionBook(file, secrets, text === null ? ok([]) : readConnections(text));
    } catch (error) {
      return new ConnectionBook(file, secrets, err(errorText(error)));
    }
  }

  /** Where secrets are stored: `system` or `memory`. */
  get secretsKind(): SecretStore['kind'] {
    return this.secrets.kind;
  }

  get all(): readonly ConnectionSettings[] {
    return this.connections;
  }

  /** Unlike `all`, this includes the members that were found. */
  find(name: string): ConnectionSettings | undefined {
    const settings = this.connections.find((connection) => connection.name === name);
    return settings && this.withFound(settings, name);
  }

  /** Adds the members that the connection `saved` has found, unless `settings` has other addresses. */
  withFound(settings: ConnectionSettings, saved: string | null): ConnectionSettings {
    const found = saved === null ? [] : this.found.of({ ...settings, name: saved });
    return found.length === 0 ? withoutFound(settings) : { ...settings, found };
  }

  remember(settings: ConnectionSettings, found: readonly FoundMember[]): Promise<void> {
    return this.found.set(settings, found);
  }

  async secretsOf(name: string): Promise<ConnectionSecrets> {
    const text = await this.secrets.get(name);
    const json = parseJson(text ?? '{}');
    return (json.ok ? connectionSecrets.safeParse(json.value).data : undefined) ?? {};
  }

  async influxLoginOf(name: string): Promise<InfluxLogin | null> {
    const json = parseJson((await this.secrets.get(influxKey(name))) ?? 'null');
    return (json.ok ? influxLogin.safeParse(json.value).data : undefined) ?? null;
  }

  keepInfluxLogin(name: string, login: InfluxLogin | null): Promise<Result<void, string>> {
    return this.secrets.set(influxKey(name), login && JSON.stringify(login));
  }

  /**
   * Adds a connection, or replaces the one whose name is passed as `before`. If the name changes, the secrets are kept
   * under the new name.
   */
  async save(
    settings: ConnectionSettings,
    changed: ConnectionSecrets,
    before: string | null = null,
  ): Promise<Result<void, string>> {
    if (this.trouble !== null) return err(this.trouble);
    if (settings.name !== before && this.find(settings.name) !== undefined)
      return err(`there is already a connection named ${settings.name}; choose another name`);
    const secrets = { ...(before === null ? {} : await this.secretsOf(before)), ...changed };
    const kept = Object.fromEntries(Object.entries(secrets).filter(([, secret]) => typeof secret === 'string'));
    const hasSecrets = Object.keys(kept).length > 0;
    const stored = await this.secrets.set(settings.name, hasSecrets ? JSON.stringify(kept) : null);
    if (!stored.ok) return stored;
    if (before !== settings.name) {
      // A new connection must not inherit what an earlier release has left behind under its name.
      const moved = await this.keepInfluxLogin(
        settings.name,
        before === null ? null : await this.influxLoginOf(before),
      );
      if (!moved.ok) return moved;
    }
    const place = this.connections.findIndex(({ name }) => name === before);
    const { found = [], ...saved } = this.withFound(settings, before);
    await this.write(place === -1 ? [...this.connections, saved] : this.connections.with(place, saved));
    await this.found.set(saved, found, before ?? saved.name);
    return before === null || before === settings.name ? ok(undefined) : this.forget(before);
  }

  async remove(name: string): Promise<Result<void, string>> {
    if (this.trouble !== null) return err(this.trouble);
    const removed = this.find(name);
    if (removed !== undefined) await this.found.set(removed, []);
    await this.write(this.connections.filter((connection) => connection.name !== name));
    return this.forget(name);
  }

  private async forget(name: string): Promise<Result<void, string>> {
    const [own, influx] = [await this.secrets.set(name, null), await this.keepInfluxLogin(name, null)];
    return own.ok ? influx : own;
  }

  /**
   * Exports the named connections as the text of a shareable file, without secrets. Notifications are a per-user
   * preference, so they are turned off in the export.
   */
  export(names: readonly string[]): string {
    const chosen = this.connections.filter(({ name }) => names.includes(name));
    return bookText(chosen.map((connection) => ({ ...connection, notifies: false })));
  }

  private async write(connections: readonly ConnectionSettings[]): Promise<void> {
    await mkdir(dirname(this.file), { recursive: true, mode: 0o700 });
    await writeWhole(this.file, bookText(connections));
    this.connections = connections;
  }
}

const withoutFound = ({ found: _found, ...settings }: ConnectionSettings): ConnectionSettings => settings;

/** Parses the text of a file of exported connections. */
export function readConnections(text: string): Result<readonly ConnectionSettings[], string> {
  const json = parseJson(text);
  if (!json.ok) return err(`not a list of connections: ${withWarnings(json.error, lookAlikeWarnings(text, 'json'))}`);
  const newer = newerFile('connections', json.value);
  if (newer !== undefined) return err(newer);
  const read = bookSchema.safeParse(json.value);
  if (read.success) return ok(read.data.connections);
  const [issue] = read.error.issues;
  const place = issue?.path.map(String).join('.') ?? '';
  return err(`not a list of connections: ${place === '' ? '' : `${place}: `}${issue?.message ?? ''}`);
}

/** Only `loginUrls` needs version 2. Without it, colleagues with an earlier release can still import the file. */
function bookText(connections: readonly ConnectionSettings[]): string {
  const version = connections.some(({ loginUrls }) => loginUrls !== undefined) ? formatVersions.connections : 1;
  return `${JSON.stringify({ version, connections }, null, 2)}\n`;
}
