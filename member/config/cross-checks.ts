/**
 * Validation rules that involve several options. Each returns null, or a one-line error that names the options and says
 * what is allowed. As in Kapacitor 1.5.4, there are three groups. The first checks a single element, such as one
 * `[[influxdb]]` block. The second checks all elements of a section together. Both run on every change. The third runs
 * only when the file is read.
 */
import { formatGoDuration } from '../base/time/duration.ts';
import { isEmpty } from '../base/config/config-fields.ts';
import { elementsOf, sections, type MemberConfig } from './schema.ts';
import { udfFunctions } from './udf-functions.ts';

type ConfigCheck = (config: MemberConfig) => string | null;

/**
 * Checks each element (such as one `[[httppost]]` block) on its own. On failure, the API rejects the change with status
 * 400.
 */
export const elementProblem = firstOf(neededOptions, httppost, unnamedWorkspace, dns, kubernetes);
/**
 * Checks all of a section's elements together, such as all `[[influxdb]]` blocks. On failure, the API rejects the
 * change with status 500.
 */
export const listProblem = firstOf(influxdb, uniqueEndpoints, mqtt);
/**
 * These checks run only when the file is read. For example, a section in the file must not mix named and unnamed
 * elements, but changes made through the API may mix them.
 */
export const fileProblem = firstOf(license, joining, auth, pageProxy, load, deadman, udf, namedElements, workspaces);

function firstOf(...checks: readonly ConfigCheck[]): ConfigCheck {
  return (config) => {
    for (const check of checks) {
      const problem = check(config);
      if (problem !== null) return problem;
    }
    return null;
  };
}

/** Reports a required option that is missing from an enabled section or `[[list]]` block. */
function neededOptions(config: MemberConfig): string | null {
  for (const [name, { fields, repeats, elementKey }] of Object.entries(sections)) {
    const needed = Object.entries(fields).filter(([, field]) => field.needed);
    for (const element of elementsOf(config, name).filter(({ enabled }) => enabled === true)) {
      const missing = needed.find(([key]) => isEmpty(element[key]));
      const place = repeats ? `[[${name}]] ${JSON.stringify(element[elementKey ?? ''])}` : `[${name}]`;
      if (missing !== undefined) return `${place} ${missing[0]}: must be set when enabled`;
    }
  }
  return null;
}

function httppost({ httppost }: MemberConfig): string | null {
  for (const element of httppost) {
    for (const kind of ['alert-template', 'row-template'] as const) {
      const file = element[`${kind}-file`];
      const place = `[[httppost]] ${JSON.stringify(element.endpoint)} ${kind}-file`;
      if (file !== '' && element[kind] !== '') return `${place}: must be empty when ${kind} is set`;
      if (file !== '' && !file.startsWith('/')) return `${place} = ${JSON.stringify(file)}: must be an absolute path`;
    }
  }
  return null;
}

/** The sections whose elements are named by their `workspace` option, such as `[[slack]]`. */
const workspaceSections = Object.entries(sections).flatMap(([name, { elementKey }]) =>
  elementKey === 'workspace' ? [name] : [],
);

function workspaces(config: MemberConfig, isChecked: (workspace: unknown) => boolean = () => true): string | null {
  for (const section of workspaceSections) {
    for (const element of elementsOf(config, section)) {
      const { workspace, global } = element;
      if (!isChecked(workspace)) continue;
      const place = `[[${section}]] ${JSON.stringify(workspace)}`;
      if (global === true && element['default'] !== true)
        return `${place} global: must be false unless it is the default`;
      if (element['state-changes-only'] === true && global !== true)
        return `${place} state-changes-only: must be false unless it is global`;
    }
  }
  return null;
}

/** For changes made through the API, 1.5.4 checks only an element whose `workspace` option is empty. */
function unnamedWorkspace(config: MemberConfig): string | null {
  return workspaces(config, (name) => name === '');
}

function dns({ dns }: MemberConfig): string | null {
  const portless = dns.find(({ type, port }) => type.toUpperCase() !== 'SRV' && port === 0);
  if (portless === undefined) return null;
  return `[[dns]] ${JSON.stringify(portless.id)} port: must be set for records of type ${portless.type}`;
}

function kubernetes({ kubernetes }: MemberConfig): string | null {
  for (const element of kubernetes.filter(({ enabled }) => enabled)) {
    const name = `[[kubernetes]] ${JSON.stringify(element.id)}`;
    if (!element['in-cluster']) {
      if (element['api-servers'].length === 0) return `${name} api-servers = []: must be a list of at least one URL`;
      continue;
    }
    for (const key of ['api-servers', 'token', 'ca-path', 'namespace'] as const)
      if (element[key].length > 0) return `${name} ${key}: must be empty when in-cluster = true`;
  }
  return null;
}

function influxdb({ influxdb }: MemberConfig): string | null {
  const twice = repeated(influxdb.map(({ name }) => name));
  if (twice !== undefined) return `[[influxdb]] name = ${JSON.stringify(twice)}: must be unique, but it is used twice`;
  const enabled = influxdb.filter((element) => element.enabled);
  const defaults = enabled.filter((element) => element.default);
  if (defaults.length > 1)
    return `[[influxdb]] default: must be true for exactly one enabled element, but it is true for ${defaults.length}`;
  if (enabled.length > 1 && defaults.length === 0)
    return '[[influxdb]] default: must be true for exactly one element when several are enabled';
  return null;
}

function uniqueEndpoints({ httppost }: MemberConfig): string | null {
  const twice = repeated(httppost.map(({ endpoint }) => endpoint));
  return twice === undefined
    ? null
    : `[[httppost]] endpoint = ${JSON.stringify(twice)}: must be unique, but it is used twice`;
}

function mqtt({ mqtt }: MemberConfig): string | null {
  const defaults = mqtt.filter((element) => element.default).length;
  if (defaults > 1) return `[[mqtt]] default: must be true for one element only, but it is true for ${defaults}`;
  return mqtt.length > 1 && defaults === 0
    ? '[[mqtt]] default: must be true for one element when there are several'
    : null;
}

function license({ enterprise }: MemberConfig): string | null {
  if (enterprise['license-key'] === '' || enterprise['license-path'] === '') return null;
  return '[enterprise] license-key and license-path are both set: only one of the two is allowed';
}

function joining({ rpc }: MemberConfig): string | null {
  if (rpc['join-addresses'].length === 0 || rpc['join-secret'] !== '') return null;
  return '[rpc] join-secret: must be set with join-addresses, or anybody could join the cluster';
}

/** Only one authentication method may be configured. Otherwise it would be unclear which one applies. */
function auth({ auth }: MemberConfig): string | null {
  const sources = [
    auth['accept-any-user'] ? 'accept-any-user' : '',
    auth['meta-addr'] === '' || !auth.enabled ? '' : 'meta-addr',
    auth['users-file'] === '' ? '' : 'users-file',
  ].filter((key) => key !== '');
  return sources.length < 2 ? null : `[auth] ${sources.join(' and ')} are set: only one of them is allowed`;
}

function pageProxy({ http }: MemberConfig): string | null {
  const { 'page-proxy-header': header, 'page-proxy-secret': secret } = http;
  if (header === '') return secret === '' ? null : '[http] page-proxy-header: must be set when page-proxy-secret is';
  if (secret.length >= 32) return null;
  return '[http] page-proxy-secret: must be a random text of at least 32 characters when page-proxy-header is set';
}

function load({ load: { enabled, dir } }: MemberConfig): string | null {
  if (!enabled || dir.startsWith('/') || /^[A-Za-z]:[\\/]/.test(dir)) return null;
  return `[load] dir = ${JSON.stringify(dir)}: must be an absolute path when enabled`;
}

/**
 * A global deadman is added to every task, so an invalid interval would break them all. It is therefore checked at
 * startup.
 */
function deadman({ deadman: { global, interval } }: MemberConfig): string | null {
  if (!global || interval > 0n) return null;
  return `[deadman] interval = "${formatGoDuration(interval)}": must be longer than 0s when global`;
}

function udf(config: MemberConfig): string | null {
  const functions = udfFunctions(config);
  return functions.ok ? null : functions.error;
}

function namedElements(config: MemberConfig): string | null {
  const { kubernetes } = config;
  if (kubernetes.length > 1 && kubernetes.some(({ id }) => id === ''))
    return '[[kubernetes]] id = "": must be set for each element when there are several';
  for (const section of workspaceSections) {
    const elements = elementsOf(config, section);
    if (elements.length < 2) continue;
    if (elements.some(({ workspace }) => workspace === ''))
      return `[[${section}]] workspace = "": must be set for each element when there are several`;
    if (elements.every((element) => element['default'] !== true))
      return `[[${section}]] default: must be true for one element when there are several`;
  }
  return null;
}

function repeated(names: readonly string[]): string | undefined {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) return name;
    seen.add(name);
  }
  return undefined;
}
