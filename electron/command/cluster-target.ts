/** Turns the cluster that a command names into the settings and secrets of a connection. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Address } from '../connections/address.ts';
import { ConnectionBook } from '../connections/connection-book.ts';
import { desktopSecrets } from '../connections/secrets/desktop-secrets.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../contract/connections.ts';
import { addressOf, type NamedCluster } from './cluster-argument.ts';
import { ask } from './questions.ts';

export interface Target {
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
}

type Environment = Readonly<Record<string, string | undefined>>;

interface Given {
  readonly cluster: NamedCluster;
  readonly skipVerify: boolean;
  readonly isConfirmed: boolean;
}

interface Opened {
  readonly book: ConnectionBook;
  readonly settings: ConnectionSettings;
}

/** What the environment sets wins over what is saved. A login in an address wins over both. */
export async function targetOf(given: Given, environment: Environment, home: string): Promise<Result<Target, string>> {
  const { cluster } = given;
  const isSaved = 'connection' in cluster;
  const found = isSaved
    ? await savedTarget(await openBook(cluster, home))
    : ok(addressedTarget(cluster.addresses, environment));
  const target = found.ok ? withEnvironment(found.value, environment, isSaved) : found;
  if (!target.ok) return target;
  const { settings, secrets } = withSkipVerify(target.value, given.skipVerify);
  const { login, user, name, certificate } = settings;
  if (certificate !== null && typeof secrets.clientKey !== 'string')
    return err('the client certificate has no key; set KAPACITOR_CLIENT_KEY');
  if (login === 'none' || typeof secrets[login] === 'string') return ok({ settings, secrets });
  if (given.isConfirmed || !process.stdin.isTTY)
    return err(`${name} needs a ${login}; set KAPACITOR_${login.toUpperCase()}`);
  const answer = await ask(login === 'token' ? `Token for ${name}: ` : `Password of ${user} for ${name}: `, true);
  return ok({ settings, secrets: { ...secrets, [login]: answer } });
}

/** Uses only the login in the address, or that of the connection. The one in the environment may be another cluster's. */
export async function ownTargetOf(
  cluster: NamedCluster,
  skipVerify: boolean,
  home: string,
): Promise<Result<Target, string>> {
  const found =
    'connection' in cluster
      ? await savedTarget(await openConnection(cluster, home))
      : ok(addressedTarget(cluster.addresses, {}));
  return found.ok ? ok(withSkipVerify(found.value, skipVerify)) : found;
}

function withSkipVerify({ settings, secrets }: Target, skipVerify: boolean): Target {
  return { settings: { ...settings, skipVerify: settings.skipVerify || skipVerify }, secrets };
}

async function savedTarget(opened: Result<Opened, string>): Promise<Result<Target, string>> {
  if (!opened.ok) return opened;
  const { book, settings } = opened.value;
  return ok({ settings, secrets: await book.secretsOf(settings.name) });
}

/** Opens a saved connection. Prompts for the password or token if it is not in the key store. */
export async function openConnection(cluster: NamedCluster, home: string): Promise<Result<Opened, string>> {
  const typed = new Map<string, string>();
  const opened = await openBook(cluster, home, typed);
  if (!opened.ok) return opened;
  const { name, login, user, certificate } = opened.value.settings;
  const secrets = await opened.value.book.secretsOf(name);
  if (certificate !== null && typeof secrets.clientKey !== 'string')
    return err(`the client certificate key for ${name} is not in this computer's key store`);
  if (login !== 'none' && typeof secrets[login] !== 'string') {
    const answer = await ask(login === 'token' ? `Token for ${name}: ` : `Password of ${user} for ${name}: `, true);
    typed.set(name, JSON.stringify({ ...secrets, [login]: answer }));
  }
  return opened;
}

/** `typed` has the secrets that the user types later, which are not saved. */
async function openBook(
  cluster: NamedCluster,
  home: string,
  typed = new Map<string, string>(),
): Promise<Result<Opened, string>> {
  const store = (await desktopSecrets()) ?? memorySecrets();
  const book = await ConnectionBook.open(join(home, 'connections.json'), {
    ...store,
    get: async (key) => typed.get(key) ?? (await store.get(key)),
  });
  if (book.trouble !== null) return err(book.trouble);
  const settings = savedIn(book, cluster);
  return settings.ok ? ok({ book, settings: book.withFound(settings.value, settings.value.name) }) : settings;
}

/** Addresses stand for the only connection that has them all. */
function savedIn(book: ConnectionBook, cluster: NamedCluster): Result<ConnectionSettings, string> {
  const choice = (all: readonly ConnectionSettings[]): string =>
    all.length === 0 ? 'add one in the window' : `choose from ${all.map(({ name }) => name).join(', ')}`;
  if ('connection' in cluster) {
    const { connection } = cluster;
    const settings = book.find(connection);
    return settings === undefined
      ? err(
          `there is no connection ${connection}; ${choice(book.all)}. For an address, write http://${connection}:9092`,
        )
      : ok(settings);
  }
  if (cluster.addresses.some(({ user }) => user !== null))
    return err('this command uses the login of a saved connection; write the address without one');
  const fitting = book.all.filter(({ urls }) => cluster.addresses.every(({ url }) => urls.includes(url)));
  const [settings, other] = fitting;
  if (other !== undefined) return err(`several connections have this address; ${choice(fitting)}`);
  return settings === undefined
    ? err(`this command needs a saved connection, and none has this address; ${choice(book.all)}`)
    : ok(settings);
}

function addressedTarget(addresses: readonly Address[], environment: Environment): Target {
  const urls = [...new Set(addresses.map(({ url }) => url))];
  const login = addresses.find(({ user }) => user !== null);
  const usual = addressOf(environment['KAPACITOR_URL'] ?? '');
  const { user = null, password = null } = login ?? (usual.ok && urls.includes(usual.value.url) ? usual.value : {});
  const settings: ConnectionSettings = {
    name: urls.join(', '),
    hue: 1,
    urls,
    login: user === null ? 'none' : 'password',
    user,
    ca: null,
    certificate: null,
    skipVerify: false,
    tunnel: null,
    isReadOnly: false,
    isProduction: false,
    notifies: false,
  };
  return { settings, secrets: { password } };
}

function withEnvironment(
  { settings, secrets }: Target,
  environment: Environment,
  isSaved: boolean,
): Result<Target, string> {
  // CI systems set a secret that does not exist to an empty text.
  const valueOf = (name: string): string | null => environment[`KAPACITOR_${name}`] || null;
  const pems: (string | null)[] = [];
  for (const name of ['CA_CERT', 'CLIENT_CERT', 'CLIENT_KEY']) {
    const pem = pemOf(valueOf(name));
    if (!pem.ok) return err(`KAPACITOR_${name} must be PEM text, or name a file with it: ${pem.error}`);
    pems.push(pem.value);
  }
  const [ca, certificate, clientKey] = pems;
  const own = !isSaved && settings.user !== null;
  const user = own ? settings.user : (valueOf('USERNAME') ?? settings.user);
  const password = (own ? secrets.password : null) ?? valueOf('PASSWORD') ?? secrets.password ?? null;
  const token = own ? null : valueOf('TOKEN');
  if (token === null && user === null && valueOf('PASSWORD') !== null && settings.login === 'none')
    return err('KAPACITOR_PASSWORD is set, but KAPACITOR_USERNAME is not');
  const login = token !== null ? 'token' : valueOf('USERNAME') === null ? settings.login : 'password';
  return ok({
    settings: { ...settings, login, user, ca: ca ?? settings.ca, certificate: certificate ?? settings.certificate },
    secrets: { ...secrets, password, token: token ?? secrets.token, clientKey: clientKey ?? secrets.clientKey },
  });
}

function pemOf(value: string | null): Result<string | null, string> {
  const isPem = (text: string): boolean => text.includes('-----BEGIN ');
  if (value === null || isPem(value)) return ok(value);
  try {
    const text = readFileSync(value, 'utf8');
    return isPem(text) ? ok(text) : err('the file has no line that begins with -----BEGIN');
  } catch (error) {
    // The message repeats the value, which may be a key in another format.
    return err(errorText(error).replaceAll(value, '…'));
  }
}
