/** The connection that `setup` saves. It holds no password, and keeps whatever the user has changed in the app. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { ConnectionRegistry } from '../../../connections/connection-registry.ts';
import { desktopSecrets } from '../../../connections/secrets/desktop-secrets.ts';
import { memorySecrets } from '../../../connections/secrets/memory-secrets.ts';
import { loginUrlsOf, type ConnectionSettings } from '../../../contract/connections.ts';
import { hostOf } from './server-names.ts';
import { adminName, type SavedFolder } from './setup-folder.ts';

/** Whether a connection leads to the cluster that a folder describes. */
export function belongsTo(connection: ConnectionSettings, { servers, pems }: SavedFolder): boolean {
  return (connection.ca !== null && connection.ca === pems.ca) || leadsTo(connection, servers);
}

/** Whether a connection has the address of one of these servers. */
export function leadsTo({ urls }: ConnectionSettings, servers: readonly string[]): boolean {
  return urls.some((url) => servers.includes(hostOf(url)));
}

export const nameIsTaken = (name: string): string =>
  `there is already a connection named ${name}. Run this beside its folder, choose another name, or remove the connection in the app`;

/** Opens the saved connections. Fails if a lab has this name. */
export async function openRegistry(name: string, home: string): Promise<Result<ConnectionRegistry, string>> {
  const secrets = (await desktopSecrets()) ?? memorySecrets();
  const registry = await ConnectionRegistry.open(join(home, 'connections.json'), secrets);
  if (registry.trouble !== null) return err(registry.trouble);

  const saved = registry.find(name);
  if (saved === undefined && existsSync(join(home, name)))
    return err(
      `${join(home, name)} exists, so ${name} is a lab's name; choose another name, or run this in another folder`,
    );
  return ok(registry);
}

interface WantedConnection {
  readonly name: string;
  readonly ca: string;
  readonly servers: readonly string[];
  /** The servers that the folder has listed until now. */
  readonly formerServers: readonly string[];
}

/** Saves the connection, unless it is up to date. Returns whether it has changed. */
export async function saveConnection(
  registry: ConnectionRegistry,
  wanted: WantedConnection,
): Promise<Result<boolean, string>> {
  const saved = registry.all.find(({ name }) => name === wanted.name);
  const settings = saved === undefined ? newConnection(wanted, registry.all) : updatedConnection(saved, wanted);
  if (isDeepStrictEqual(settings, saved)) return ok(false);

  const stored = await registry.save(settings, {}, saved?.name).catch((error: unknown) => err(errorText(error)));
  return stored.ok ? ok(true) : err(`the connection ${wanted.name} can't be saved: ${stored.error}`);
}

const apiUrl = (server: string): string => `https://${server}:9092`;

function newConnection(
  { name, ca, servers }: WantedConnection,
  others: readonly ConnectionSettings[],
): ConnectionSettings {
  const freeHue = [4, 5, 6, 3, 2, 1].find((hue) => others.every((other) => other.hue !== hue));
  return {
    name,
    hue: freeHue ?? 4,
    urls: servers.map(apiUrl),
    login: 'password',
    user: adminName,
    ca,
    certificate: null,
    skipVerify: false,
    tunnel: null,
    isReadOnly: false,
    isProduction: true,
    notifies: false,
  };
}

function updatedConnection(
  saved: ConnectionSettings,
  { ca, servers, formerServers }: WantedConnection,
): ConnectionSettings {
  const removed = formerServers.filter((server) => !servers.includes(server));
  const kept = saved.urls.filter((url) => !removed.includes(hostOf(url)));
  const added = servers.filter((server) => !kept.map(hostOf).includes(server)).map(apiUrl);

  const settings = { ...saved, ca, urls: [...kept, ...added] };
  return saved.loginUrls === undefined ? settings : { ...settings, loginUrls: [...loginUrlsOf(settings), ...added] };
}
