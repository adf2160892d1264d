/** Lets pipelines and handlers send HTTP POST requests and access InfluxDB, using the current configuration. */
import { possibleKeysIn } from '../../base/secrets/hide-secrets.ts';
import fs from 'node:fs';
import { timerMs } from '../../base/time/duration.ts';
import { hideSent } from '../../base/secrets/hide-sent.ts';
import { decodeText } from '../../base/files/text-decoding.ts';
import { readLimitedFile } from '../../base/files/text-file.ts';
import { postFunctions, compileTemplate } from '../../template/template.ts';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { MemberConfig } from '../../config/config.ts';
import type { Inbox } from '../../handlers/environment.ts';
import type { HttpPort, InfluxFailure, InfluxPort } from '../../pipeline/environment.ts';
import { basicAuthorization } from '../network/basic-auth.ts';
import { createInfluxClient, type InfluxClient, type InfluxSettings } from '../influx/influx-client.ts';
import { influxAuthorization } from '../influx/influx-login.ts';
import type { HttpSender } from './http-sender.ts';
import { sslOptions } from './read-tls.ts';
import { sendTcp } from './tcp-sender.ts';
import { globalUrl, isThisComputer } from './this-computer.ts';

const brokerLimitMs = 5_000;

/** An `[[httppost]]` element with its template files loaded. */
export interface Endpoint {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly alertTemplate: string;
  readonly rowTemplate: string;
}

/**
 * Looks up an endpoint by name, or returns undefined. It is called on each use, so that configuration changes take
 * effect immediately.
 */
export function endpointOf(config: MemberConfig, name: string): Endpoint | undefined {
  const element = config.httppost.find((candidate) => candidate.endpoint === name);
  return element && readEndpoint(element);
}

/** Reads the element's template files too. */
export function readEndpoint(element: MemberConfig['httppost'][number]): Endpoint {
  const { username, password } = element['basic-auth'];
  const authorization =
    typeof username === 'string' && username !== ''
      ? { Authorization: basicAuthorization(username, typeof password === 'string' ? password : '') }
      : {};
  return {
    url: element.url,
    headers: { ...authorization, ...texts(element.headers) },
    alertTemplate:
      element['alert-template'] === '' ? fileText(element['alert-template-file']) : element['alert-template'],
    rowTemplate: element['row-template'] === '' ? fileText(element['row-template-file']) : element['row-template'],
  };
}

/** Converts configured header values (strings, numbers and booleans) to text. */
export function texts(map: Readonly<Record<string, unknown>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(map).map(([key, value]) => [key, typeof value === 'string' ? value : JSON.stringify(value)]),
  );
}

/** The endpoints that have been found valid, and that name no file, which could change. */
const validEndpoints = new WeakSet<MemberConfig['httppost'][number]>();

/** Returns an error if one of an endpoint's templates is unreadable or invalid. */
export function endpointProblem(config: MemberConfig): string | undefined {
  for (const element of config.httppost) {
    if (validEndpoints.has(element)) continue;

    for (const name of ['url', 'alert-template', 'row-template'] as const) {
      const path = name === 'url' ? '' : element[`${name}-file`];
      const place = `[[httppost]] ${JSON.stringify(element.endpoint)} ${path === '' ? name : `${name}-file`}`;
      try {
        const text = path === '' ? element[name] : readTemplate(path);
        const template = compileTemplate(text, { name: 'body', html: false, functions: postFunctions });
        if (!template.ok) return `${place}: ${template.error}`;
      } catch (error) {
        return `${place}: ${errorText(error)}`;
      }
    }

    if (element['alert-template-file'] === '' && element['row-template-file'] === '') validEndpoints.add(element);
  }
  return undefined;
}

/** Keeps the line ends, because the receiver gets the text as it is. */
function readTemplate(path: string): string {
  return decodeText(readLimitedFile(fs, path)).text;
}

/** Reads a template file. Returns an empty string if the file is missing or unreadable. */
function fileText(path: string): string {
  if (path === '') return '';
  try {
    return readTemplate(path);
  } catch {
    return '';
  }
}

/**
 * Returns the lab's inbox if outgoing requests are redirected there, otherwise null. If the inbox's `isHere` is null,
 * all requests are redirected. If it is set, only requests to other computers are redirected.
 */
export function inboxOf({ alert }: MemberConfig): Inbox | null {
  if (alert['redirect-to'] === '') return null;
  return { url: alert['redirect-to'], isHere: alert['redirect-only-outside'] ? isThisComputer : null };
}

function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname : url;
}

export function createHttpPort(sender: HttpSender, config: () => MemberConfig, memberId: () => string): HttpPort {
  return {
    endpoint(name) {
      const endpoint = endpointOf(config(), name);
      // If the lab redirects all alerts to its inbox, the endpoint does not have to be configured.
      if (endpoint === undefined) return inboxOf(config())?.isHere === null ? { rowTemplate: '' } : undefined;
      return { url: endpoint.url, rowTemplate: endpoint.rowTemplate };
    },
    post(request, done) {
      const inbox = inboxOf(config());
      const endpoint = request.target.kind === 'endpoint' ? endpointOf(config(), request.target.name) : undefined;
      const target =
        request.target.kind === 'url' ? request.target.url : endpoint && (request.target.url ?? endpoint.url);
      const isCaught = inbox !== null && (target === undefined || inbox.isHere?.(hostOf(target)) !== true);
      const url = isCaught ? `${inbox.url}/posts` : target;
      if (url === undefined) {
        queueMicrotask(() => done({ kind: 'failed', reason: 'the endpoint is no longer configured' }));
        return;
      }
      const headers = {
        'Content-Type': 'application/json',
        ...endpoint?.headers,
        ...request.headers,
        'X-Kapacitor-Member': memberId(),
      };
      const timeoutMs = request.timeoutNs === 0n ? null : timerMs(request.timeoutNs);
      const masked = (text: string): string =>
        hideSent(text, { url, headers: Object.entries(headers) }, possibleKeysIn(url));
      sender.send({ method: 'POST', url, headers, body: request.body, timeoutMs }, (outcome) =>
        done(
          outcome.kind === 'failed'
            ? { ...outcome, reason: masked(outcome.reason) }
            : { ...outcome, body: masked(outcome.body) },
        ),
      );
    },
  };
}

function influxSettings(element: MemberConfig['influxdb'][number], { http }: MemberConfig): InfluxSettings {
  return {
    urls: element.urls,
    authorization: () => influxAuthorization(element, http['shared-secret'], Date.now()),
    compressesWrites: element.compression === 'gzip',
    timeoutMs: element.timeout === 0n ? null : timerMs(element.timeout),
    tls: sslOptions(element),
  };
}

/** Returns an error if a certificate for an enabled `[[influxdb]]` element can't be read. */
export function influxProblem(config: MemberConfig, sender: HttpSender): string | undefined {
  for (const element of config.influxdb) {
    const client = element.enabled ? createInfluxClient(influxSettings(element, config), sender) : undefined;
    if (client?.ok === false) return `${element.name}: ${client.error}`;
  }
  return undefined;
}

/** Returns an error if a newly enabled MQTT broker, or one with a new URL, does not respond. */
export async function mqttProblem(before: MemberConfig, after: MemberConfig): Promise<string | undefined> {
  // If a lab redirects all requests to its inbox, as it does for imported tasks, the real broker must not be contacted.
  if (inboxOf(before)?.isHere === null) return undefined;
  for (const { enabled, name, url } of after.mqtt) {
    if (!enabled || before.mqtt.some((held) => held.enabled && held.name === name && held.url === url)) continue;
    const address = URL.canParse(url) ? new URL(url).host : url;
    const reached = await sendTcp({ address, text: '', timeoutMs: brokerLimitMs });
    if (!reached.ok) return `MQTT broker ${JSON.stringify(name)}: ${reached.error.reason}`;
  }
  return undefined;
}

export interface InfluxClusters {
  readonly port: InfluxPort;
  /** The client for a configured InfluxDB cluster. An empty name means the default cluster. */
  client(name: string): Result<InfluxClient, string>;
  /** True if the member's lab stands in for InfluxDB, because none is enabled. */
  isLabOnly(): boolean;
  /** Recreates the clients from the current configuration. */
  reset(): void;
}

function labSettings(url: string, { http }: MemberConfig): InfluxSettings {
  const authorization = () => basicAuthorization('lab', http['owner-secret']);
  return {
    urls: [url],
    authorization,
    compressesWrites: false,
    timeoutMs: null,
    tls: { ca: '', cert: '', key: '', isInsecure: false },
  };
}

/** `labUrl` is undefined for a member that no lab has started. */
export function createInfluxClusters(sender: HttpSender, config: () => MemberConfig, labUrl?: string): InfluxClusters {
  const lab = labUrl === undefined ? undefined : createInfluxClient(labSettings(labUrl, config()), sender);
  const isLabOnly = (): boolean => lab !== undefined && !config().influxdb.some(({ enabled }) => enabled);
  const clients = new Map<string, Result<InfluxClient, string>>();
  const elementOf = (name: string): MemberConfig['influxdb'][number] | undefined => {
    const enabled = config().influxdb.filter((element) => element.enabled);
    if (name !== '') return enabled.find((element) => element.name === name);
    return enabled.find((element) => element.default) ?? (enabled.length === 1 ? enabled[0] : undefined);
  };
  const client = (name: string): Result<InfluxClient, string> => {
    if (lab !== undefined && isLabOnly()) return lab;
    const element = elementOf(name);
    if (element === undefined)
      return err(name === '' ? 'no default InfluxDB cluster is configured' : `no such InfluxDB config ${name}`);
    let held = clients.get(element.name);
    if (held === undefined) {
      held = createInfluxClient(influxSettings(element, config()), sender);
      clients.set(element.name, held);
    }
    return held;
  };
  const refused = (message: string): InfluxFailure => ({ message, isTransient: false });
  return {
    client,
    isLabOnly,
    reset: () => clients.clear(),
    port: {
      serverOf: (cluster) => elementOf(cluster)?.urls.map(globalUrl).sort().join(),
      check(cluster) {
        const found = client(cluster);
        return found.ok ? ok(undefined) : found;
      },
      hasTimeout: (cluster) => (elementOf(cluster)?.timeout ?? 0n) !== 0n,
      isAway(cluster) {
        const found = client(cluster);
        return found.ok && found.value.isAway();
      },
      write(request, done) {
        const found = client(request.cluster);
        if (!found.ok) return queueMicrotask(() => done(refused(found.error)));
        const parameters: Record<string, string> = { db: request.database };
        if (request.retentionPolicy !== '') parameters['rp'] = request.retentionPolicy;
        if (request.consistency !== '') parameters['consistency'] = request.consistency;
        if (request.precision !== '') parameters['precision'] = request.precision;
        // The lab stands in for every cluster, and must know whether this one would send the points back.
        if (isLabOnly()) parameters['cluster'] = request.cluster;
        found.value.write(parameters, request.lines, done);
      },
      select(cluster, statement, receiver) {
        const found = client(cluster);
        if (found.ok) return found.value.select(statement, receiver);
        queueMicrotask(() => receiver.done(found.error));
        return () => undefined;
      },
      execute(cluster, statement, done) {
        const found = client(cluster);
        if (found.ok) found.value.execute(statement, done);
        else queueMicrotask(() => done(refused(found.error)));
      },
    },
  };
}
