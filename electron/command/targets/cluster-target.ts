/** Turns the cluster that a command names into the settings and secrets of a connection. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readAddress, type Address } from '../../connections/address.ts';
import { ConnectionRegistry } from '../../connections/connection-registry.ts';
import { desktopSecrets } from '../../connections/secrets/desktop-secrets.ts';
import { memorySecrets } from '../../connections/secrets/memory-secrets.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../../contract/connections.ts';
import type { NamedCluster } from '../arguments/cluster-argument.ts';
import type { Variables } from '../arguments/options.ts';
import { ask } from '../output/questions.ts';

/** Everything that is needed to connect to a cluster. */
export interface ClusterTarget {
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
}

interface TargetOrder {
  readonly cluster: NamedCluster;
  readonly skipVerify: boolean;
  /** True with `--yes`, which forbids a prompt for the password. */
  readonly isConfirmed: boolean;
}

interface OpenedConnection {
  readonly book: ConnectionRegistry;
  readonly settings: ConnectionSettings;
}

/**
 * Finds a cluster's settings and login, and prompts for a missing password or token. What the environment sets wins over
 * what is saved. A login in an address wins over both.
 */
export async function resolveTarget(
  order: TargetOrder,
  environment: Variables,
  home: string,
): Promise<Result<ClusterTarget, string>> {
  const target = await loadWithEnvironment(order.cluster, environment, home);
  if (!target.ok) return target;

  const { settings, secrets } = withSkipVerify(target.value, order.skipVerify);
  const { login, name, certificate } = settings;
  if (certificate !== null && typeof secrets.clientKey !== 'string')
    return err('the client certificate has no key; set KAPACITOR_CLIENT_KEY');
  if (login === 'none' || typeof secrets[login] === 'string') return ok({ settings, secrets });

  if (order.isConfirmed || !process.stdin.isTTY)
    return err(`${name} needs a ${login}; set KAPACITOR_${login.toUpperCase()}`);

  const secret = await askForSecret(settings);
  return ok({ settings, secrets: { ...secrets, [login]: secret } });
}

async function loadWithEnvironment(
  cluster: NamedCluster,
  environment: Variables,
  home: string,
): Promise<Result<ClusterTarget, string>> {
  if ('addresses' in cluster)
    return withEnvironment(addressedTarget(cluster.addresses, environment), environment, false);

  const opened = await loadConnection(cluster, home);
  if (!opened.ok) return opened;

  const saved = await loadSecrets(opened.value);
  return withEnvironment(saved, environment, true);
}

function askForSecret({ login, name, user }: ConnectionSettings): Promise<string> {
  const question = login === 'token' ? `Token for ${name}: ` : `Password of ${user} for ${name}: `;
  return ask(question, true);
}

/** Finds a cluster's settings, with only the login in its address or connection. The environment's may be another cluster's. */
export async function resolveOwnTarget(
  cluster: NamedCluster,
  skipVerify: boolean,
  home: string,
): Promise<Result<ClusterTarget, string>> {
  if ('addresses' in cluster) return ok(withSkipVerify(addressedTarget(cluster.addresses, {}), skipVerify));

  const opened = await openConnection(cluster, home);
  if (!opened.ok) return opened;

  const saved = await loadSecrets(opened.value);
  return ok(withSkipVerify(saved, skipVerify));
}

/**
 * Like `resolveOwnTarget`, for a command that names two clusters. The login in `environment` only fills what the address
 * or the connection lacks, so give it only for the cluster that may get it.
 */
export async function resolveOneOfTwo(
  { cluster, skipVerify, isConfirmed }: TargetOrder,
  environment: Variables,
  home: string,
): Promise<Result<ClusterTarget, string>> {
  if ('addresses' in cluster) {
    const addresses = cluster.addresses.some(({ user }) => user !== null)
      ? cluster.addresses.map((address) => (address.user === null ? address : withLogin(address, environment)))
      : cluster.addresses.map((address) => withLogin(address, environment));
    return resolveOwnTarget({ addresses }, skipVerify, home);
  }

  const opened = await loadConnection(cluster, home);
  if (!opened.ok) return opened;

  const { settings, secrets } = withSkipVerify(await loadSecrets(opened.value), skipVerify);
  const { login, name, certificate } = settings;
  if (certificate !== null && typeof secrets.clientKey !== 'string') return err(lacksClientKey(name));
  if (login === 'none' || typeof secrets[login] === 'string') return ok({ settings, secrets });

  const variable = `KAPACITOR_${login.toUpperCase()}`;
  const given = environment[variable] || null;
  if (given === null && isConfirmed)
    return err(
      `${name} needs a ${login}, and --yes asks for none; set ${variable} for --to, or give an address with its login`,
    );

  return ok({ settings, secrets: { ...secrets, [login]: given ?? (await askForSecret(settings)) } });
}

/** Completes an address's login from the variables. A password without any user is left out. */
export function withLogin(address: Address, environment: Variables): Address {
  const password = environment['KAPACITOR_PASSWORD'] || null;
  const user = address.user ?? (environment['KAPACITOR_USERNAME'] || null);
  return address.password || password === null || user === null ? address : { ...address, user, password };
}

const lacksClientKey = (name: string): string =>
  `the client certificate key for ${name} is not in this computer's key store`;

function withSkipVerify({ settings, secrets }: ClusterTarget, skipVerify: boolean): ClusterTarget {
  return { settings: { ...settings, skipVerify: settings.skipVerify || skipVerify }, secrets };
}

async function loadSecrets({ book, settings }: OpenedConnection): Promise<ClusterTarget> {
  const secrets = await book.loadSecrets(settings.name);
  return { settings, secrets };
}

/** Opens a saved connection. Prompts for the password or token if it is not in the key store. */
export async function openConnection(cluster: NamedCluster, home: string): Promise<Result<OpenedConnection, string>> {
  const typed = new Map<string, string>();
  const opened = await loadConnection(cluster, home, typed);
  if (!opened.ok) return opened;

  const { name, login, certificate } = opened.value.settings;
  const secrets = await opened.value.book.loadSecrets(name);
  if (certificate !== null && typeof secrets.clientKey !== 'string') return err(lacksClientKey(name));

  if (login !== 'none' && typeof secrets[login] !== 'string') {
    const answer = await askForSecret(opened.value.settings);
    typed.set(name, JSON.stringify({ ...secrets, [login]: answer }));
  }
  return opened;
}

/** Loads the saved connections, and finds the cluster's. `typed` gets the secrets that the user types later, unsaved. */
async function loadConnection(
  cluster: NamedCluster,
  home: string,
  typed = new Map<string, string>(),
): Promise<Result<OpenedConnection, string>> {
  const store = (await desktopSecrets()) ?? memorySecrets();
  const book = await ConnectionRegistry.open(join(home, 'connections.json'), {
    ...store,
    get: async (key) => typed.get(key) ?? (await store.get(key)),
  });
  if (book.trouble !== null) return err(book.trouble);

  const settings = findSaved(book, cluster);
  if (!settings.ok) return settings;
  return ok({ book, settings: book.withFound(settings.value, settings.value.name) });
}

/** Finds a saved connection by its name, or the only one that has all of the addresses. */
function findSaved(book: ConnectionRegistry, cluster: NamedCluster): Result<ConnectionSettings, string> {
  if ('connection' in cluster) {
    const { connection } = cluster;
    const settings = book.find(connection);
    if (settings !== undefined) return ok(settings);
    return err(
      `there is no connection ${connection}; ${choiceHint(book.all)}. For an address, write http://${connection}:9092`,
    );
  }

  if (cluster.addresses.some(({ user }) => user !== null))
    return err('this command uses the login of a saved connection; write the address without one');

  const fitting = book.all.filter(({ urls }) => cluster.addresses.every(({ url }) => urls.includes(url)));
  const [settings, other] = fitting;
  if (other !== undefined) return err(`several connections have this address; ${choiceHint(fitting)}`);
  if (settings === undefined)
    return err(`this command needs a saved connection, and none has this address; ${choiceHint(book.all)}`);
  return ok(settings);
}

function choiceHint(connections: readonly ConnectionSettings[]): string {
  const names = connections.map(({ name }) => name);
  return names.length === 0 ? 'add one in the window' : `choose from ${names.join(', ')}`;
}

/** Makes up a connection for addresses. It takes the login in KAPACITOR_URL only if that names one of them. */
function addressedTarget(addresses: readonly Address[], environment: Variables): ClusterTarget {
  const urls = [...new Set(addresses.map(({ url }) => url))];
  const login = addresses.find(({ user }) => user !== null);
  const fromVariable = readAddress(environment['KAPACITOR_URL'] ?? '');
  const fallbackLogin = fromVariable.ok && urls.includes(fromVariable.value.url) ? fromVariable.value : undefined;
  const { user = null, password = null } = login ?? fallbackLogin ?? {};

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
    usesProxy: true,
  };
  return { settings, secrets: { password } };
}

/** Lays the login and the certificates from the `KAPACITOR_…` variables over a target. */
function withEnvironment(
  { settings, secrets }: ClusterTarget,
  environment: Variables,
  isSaved: boolean,
): Result<ClusterTarget, string> {
  // CI systems set a secret that does not exist to an empty text.
  const variable = (name: string): string | null => environment[`KAPACITOR_${name}`] || null;

  const pems: (string | null)[] = [];
  for (const name of ['CA_CERT', 'CLIENT_CERT', 'CLIENT_KEY']) {
    const pem = readPem(variable(name));
    if (!pem.ok) return err(`KAPACITOR_${name} must be PEM text, or name a file with it: ${pem.error}`);
    pems.push(pem.value);
  }
  const [ca, certificate, clientKey] = pems;

  const hasAddressLogin = !isSaved && settings.user !== null;
  const user = hasAddressLogin ? settings.user : (variable('USERNAME') ?? settings.user);
  const password = (hasAddressLogin ? secrets.password : null) ?? variable('PASSWORD') ?? secrets.password ?? null;
  const token = hasAddressLogin ? null : variable('TOKEN');
  if (token === null && user === null && variable('PASSWORD') !== null && settings.login === 'none')
    return err('KAPACITOR_PASSWORD is set, but KAPACITOR_USERNAME is not');

  let { login } = settings;
  if (token !== null) login = 'token';
  else if (variable('USERNAME') !== null) login = 'password';

  return ok({
    settings: { ...settings, login, user, ca: ca ?? settings.ca, certificate: certificate ?? settings.certificate },
    secrets: { ...secrets, password, token: token ?? secrets.token, clientKey: clientKey ?? secrets.clientKey },
  });
}

/** Returns PEM text as it is, and reads any other value as the name of a file. */
function readPem(value: string | null): Result<string | null, string> {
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
