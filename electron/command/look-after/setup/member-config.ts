/** The `kapacitor.conf` that all servers get. Has no side effects. */
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { withTomlChange } from '../../../../member/base/config/toml-text.ts';
import {
  loadConfig,
  printElement,
  type LoadedConfig,
  type SectionElement,
  type SectionName,
} from '../../../../member/config/config.ts';
import { hostOf } from './server-names.ts';

/** One `[section]` or `[[section]]`, with the options that the file names. */
export interface Block {
  readonly section: SectionName;
  readonly options: SectionElement;
}

export interface ConfigParts {
  readonly servers: readonly string[];
  readonly joinSecret: string;
  /** InfluxDB and the services. */
  readonly blocks: readonly Block[];
  /** The value of `default-retention-policy`, or empty. */
  readonly defaultPolicy: string;
  /** The value of `[http] shared-secret`, or empty. */
  readonly sharedSecret: string;
}

/** JSON's strings are TOML's too, except that TOML forbids a plain DEL. */
const quoted = (text: string): string => JSON.stringify(text).replaceAll('\u007f', String.raw`\u007f`);
const quotedList = (texts: readonly string[]): string => `[${texts.map(quoted).join(', ')}]`;
const joinAddress = (server: string): string => `${server}:9091`;

export function configText({ servers, joinSecret, blocks, defaultPolicy, sharedSecret }: ConfigParts): string {
  const policyLine = defaultPolicy === '' ? '' : `\ndefault-retention-policy = ${quoted(defaultPolicy)}`;
  const secretLine = sharedSecret === '' ? '' : `\n  shared-secret = ${quoted(sharedSecret)}`;

  const common = `# Every server has the same file, because kapacitor.service sets the hostname.
data_dir = "/var/lib/kapacitor"${policyLine}

[http]
  https-enabled = true
  https-certificate = "/etc/kapacitor/cert.pem"
  https-private-key = "/etc/kapacitor/key.pem"
  auth-enabled = true
  # No line for each request. Changes are logged anyway.
  log-enabled = false${secretLine}

[cluster]
  # What you save on one member reaches all, and a handler in a script pages once.
  share-tasks = true
  share-services = true

[rpc]
  # Whoever knows it can add members.
  join-secret = ${quoted(joinSecret)}
  join-addresses = ${quotedList(servers.map(joinAddress))}

[alert]
  # How many members can deliver each alert, and how long each waits for the one before it.
  redundancy = 3
  delay-per-member = "10s"

[load]
  enabled = true
  dir = "/etc/kapacitor/load"

[storage]
  boltdb = "/var/lib/kapacitor/kapacitor.db"

[replay]
  dir = "/var/lib/kapacitor/replay"

[logging]
  file = "/var/log/kapacitor/kapacitor.log"
  level = "INFO"`;

  const printed = blocks.map(({ section, options }) => printElement(section, options));
  return `${[common, ...printed].join('\n\n')}\n`;
}

/** Reads a configuration as a member would, but without this computer's variables. */
export function parseConfig(
  text: string,
  environment: Readonly<Record<string, string>> = {},
): Result<LoadedConfig, string> {
  return loadConfig({ file: text, dataDirWithoutFile: '/var/lib/kapacitor', environment, flags: {} });
}

/** Checks a configuration, and makes its `join-addresses` follow a change of the servers. All other edits stay. */
export function withServers(
  text: string,
  { before, now }: Readonly<Record<'before' | 'now', readonly string[]>>,
): Result<string, string> {
  const loaded = parseConfig(text);
  if (!loaded.ok) return loaded;

  const addresses = loaded.value.config.rpc['join-addresses'];
  const removed = before.filter((server) => !now.includes(server));
  const kept = addresses.filter((address) => !removed.includes(hostOf(address)));
  const added = now.filter((server) => !before.includes(server) && !kept.map(hostOf).includes(server));
  if (added.length === 0 && kept.length === addresses.length) return ok(text);

  const value = quotedList([...kept, ...added.map(joinAddress)]);
  const changed = withTomlChange(text, { path: 'rpc.join-addresses', value });
  const reloaded = parseConfig(changed);
  return reloaded.ok ? ok(changed) : err(`with the new join-addresses, it would be invalid: ${reloaded.error}`);
}
