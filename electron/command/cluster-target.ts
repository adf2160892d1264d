/** Turns `--to` and the environment into the settings and secrets of a connection. */
import { readFileSync } from 'node:fs';
import { errorText } from '../../member/base/error-text.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { connectionName, type ConnectionSecrets, type ConnectionSettings } from '../contract/connections.ts';
import { readAddress, type Address } from '../connections/address.ts';
import { openBook } from './connection-commands.ts';
import type { PlanCommand } from './plan-arguments.ts';
import { ask } from './questions.ts';

export interface Target {
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
}

type Environment = Readonly<Record<string, string | undefined>>;
type Given = Pick<PlanCommand, 'to' | 'skipVerify' | 'isConfirmed'>;

/** What the environment sets wins over what is saved. A login in an address wins over both. */
export async function targetOf(given: Given, environment: Environment, home: string): Promise<Result<Target, string>> {
  const [first = '', ...others] = given.to;
  const isSaved = others.length === 0 && connectionName.safeParse(first).success;
  const found = isSaved ? await savedTarget(first, home) : addressedTarget(given.to, environment);
  const target = found.ok ? withEnvironment(found.value, environment, isSaved) : found;
  if (!target.ok) return target;
  const settings = { ...target.value.settings, skipVerify: target.value.settings.skipVerify || given.skipVerify };
  const { secrets } = target.value;
  const { login, user, name, certificate } = settings;
  if (certificate !== null && typeof secrets.clientKey !== 'string')
    return err('the client certificate has no key; set KAPACITOR_CLIENT_KEY');
  if (login === 'none' || typeof secrets[login] === 'string') return ok({ settings, secrets });
  if (given.isConfirmed || !process.stdin.isTTY)
    return err(`${name} needs a ${login}; set KAPACITOR_${login.toUpperCase()}`);
  const answer = await ask(login === 'token' ? `Token for ${name}: ` : `Password of ${user} for ${name}: `, true);
  return ok({ settings, secrets: { ...secrets, [login]: answer } });
}

async function savedTarget(name: string, home: string): Promise<Result<Target, string>> {
  const opened = await openBook(name, home);
  if (!opened.ok) return err(`${opened.error}. For an address, write http://${name}:9092`);
  return ok({ settings: opened.value.settings, secrets: await opened.value.book.secretsOf(name) });
}

/** As in KAPACITOR_URL, a whole URL without a port means the scheme's own port. */
function addressOf(text: string): Result<Address, string> {
  const read = readAddress(text);
  if (!read.ok || !/^https?:\/\//i.test(text) || !URL.canParse(text)) return read;
  return ok({ ...read.value, url: read.value.url.replace(/\/\/[^/]*/, `//${new URL(text).host}`) });
}

function addressedTarget(texts: readonly string[], environment: Environment): Result<Target, string> {
  const addresses: Address[] = [];
  for (const text of texts) {
    const address = addressOf(text);
    if (!address.ok) return err(`--to: ${address.error}`);
    addresses.push(address.value);
  }
  const urls = [...new Set(addresses.map(({ url }) => url))];
  const logins = addresses.filter(({ user }) => user !== null);
  const usual = addressOf(environment['KAPACITOR_URL'] ?? '');
  const { user = null, password = null } = logins[0] ?? (usual.ok && urls.includes(usual.value.url) ? usual.value : {});
  if (logins.some((other) => other.user !== user || other.password !== password))
    return err('the addresses in --to have different logins; all members must accept the same one');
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
  return ok({ settings, secrets: { password } });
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
