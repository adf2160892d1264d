/** Classifies InfluxDB subscriptions for one lab: those that its members need, and those that are safe to drop. */
import { readdir, readFile } from 'node:fs/promises';
import { basePath, pingPath } from '../../../member/api/paths.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { decodeFile } from '../../../member/base/files/text-decoding.ts';
import type { RequestInput, RequestOutput } from '../../contract/requests.ts';
import { httpCall } from '../../watch/http-call.ts';
import { shellWord } from '../../contract/shell-word.ts';
import { apiOf } from '../lab-context.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { labFiles } from '../storage/lab-files.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import type { Plan } from '../provisioning/plan.ts';
import { isSameAddress, judgeSubscriptions, type Surroundings } from './subscription-states.ts';
import {
  createStatement,
  dropStatement,
  listSubscriptions,
  fetchSentCounts,
  sentKey,
  withoutLogin,
  type FullSubscription,
} from '../../watch/subscriptions.ts';
import { dropEach } from './unsubscribe.ts';

const probeMs = 3_000;

export async function readSubscriptions(
  lab: Lab,
  url: string | null,
): Promise<Result<RequestOutput<'data.subscriptions'>, LabError>> {
  const influx = influxAddress(lab, url);
  if (!influx.ok) return influx;

  const startedAt = performance.now();
  const version = await fetchVersion(influx.value);
  if (!version.ok) return failure('unreachable', version.error);

  const tookMs = performance.now() - startedAt;
  const listed = await listSubscriptions(influx.value);
  if (!listed.ok) return failure('refused', listed.error);

  const [surroundings, counts] = await Promise.all([
    fetchSurroundings(lab, listed.value),
    fetchSentCounts(influx.value),
  ]);

  const judged = judgeSubscriptions(listed.value, surroundings);
  const subscriptions = listed.value.flatMap((subscription, index) => {
    const { database, retentionPolicy, name, destinations } = subscription;
    const verdict = judged[index];
    if (verdict === undefined) return [];

    const details = {
      dropStatement: dropStatement(subscription),
      createStatement: createStatement(subscription),
      sent: counts.get(sentKey(subscription)) ?? null,
    };
    return [{ database, retentionPolicy, name, destinations: destinations.map(withoutLogin), ...verdict, ...details }];
  });
  return ok({ at: withoutLogin(influx.value), version: version.value, tookMs, subscriptions });
}

export async function dropSubscriptions(
  lab: Lab,
  { url, subscriptions }: RequestInput<'data.dropSubscriptions'>,
): Promise<Result<number, LabError>> {
  const influx = influxAddress(lab, url);
  if (!influx.ok) return influx;

  const { hostname, port, protocol } = new URL(influx.value);
  const words = ['influx', '-host', shellWord(hostname)];
  if (port !== '') words.push('-port', port);
  if (protocol === 'https:') words.push('-ssl');

  return dropEach(lab, influx.value, subscriptions, words.join(' '));
}

function influxAddress(lab: Lab, url: string | null): Result<string, LabError> {
  const influx = url ?? influxUrl(lab.plan);
  if (influx === null) return failure('wrong-state', 'this lab has no InfluxDB; type the address of one');
  if (/^https?:\/\/[^/]/.test(influx) && URL.canParse(influx)) return ok(influx.replace(/\/$/, ''));
  return failure('invalid-input', 'The address must be a URL such as http://127.0.0.1:8086.');
}

/**
 * Returns the InfluxDB version. On failure, the error says whether the host name, port, login or version is at fault.
 */
async function fetchVersion(influx: string): Promise<Result<string, string>> {
  const answer = await httpCall(`${influx}/ping`, { timeoutMs: probeMs });
  const at = withoutLogin(influx);
  if (!answer.ok) return err(`${explainNetworkError(answer.error)} (${at}: ${answer.error})`);

  const version = answer.value.headers['x-influxdb-version'];
  if (typeof version !== 'string') return err(`${at} responded, but it is not an InfluxDB server.`);

  // InfluxDB 2 and later have no subscriptions.
  return /^v?[2-9]/.test(version) ? err(`${at} is InfluxDB ${version}. Only 1.x has subscriptions.`) : ok(version);
}

function explainNetworkError(error: string): string {
  if (/ENOTFOUND|EAI_AGAIN/.test(error)) return 'The hostname could not be resolved.';
  if (error.includes('ECONNREFUSED')) return 'Nothing is listening on this port.';
  if (/certificate|SSL|TLS/i.test(error)) return 'The secure connection failed.';
  return 'The address is not responding.';
}

async function fetchSurroundings(lab: Lab, subscriptions: readonly FullSubscription[]): Promise<Surroundings> {
  const shown = lab.store.state.members;
  const members = lab.plan.members.map((member) => {
    const state = shown.find(({ name }) => name === member.name);
    return { name: member.name, id: state?.id ?? null, api: apiOf(member), isRunning: state?.process === 'running' };
  });

  const isMember = (destination: string): boolean => members.some(({ api }) => isSameAddress(api, destination));
  const destinations = new Set(subscriptions.flatMap((subscription) => subscription.destinations));
  const foreign = [...destinations].filter((destination) => destination.startsWith('http') && !isMember(destination));
  const probes = await Promise.all(foreign.map(async (address) => [address, await probeDestination(address)] as const));

  return { members, removed: await findRemovedMembers(lab.plan), probes: new Map(probes) };
}

/** Finds removed members through their folders, which stay in the lab and contain their old addresses. */
async function findRemovedMembers({ dir, members }: Plan): Promise<Surroundings['removed']> {
  const entries = await readdir(dir, { withFileTypes: true });
  const names = entries
    .filter((entry) => entry.isDirectory() && !members.some(({ name }) => name === entry.name))
    .map(({ name }) => name);

  const removed = names.map(async (name) => {
    const text = await readFile(labFiles.memberConfig(dir, name)).then(
      (bytes) => decodeFile(bytes).text,
      () => '',
    );

    const address = /^\[http\]\s+bind-address = "([^"]+)"/m.exec(text)?.[1];
    return address === undefined ? [] : [{ name, api: `http://${address}` }];
  });
  return (await Promise.all(removed)).flat();
}

/** Returns null if anything responds at this address, otherwise the reason for the failure. */
async function probeDestination(destination: string): Promise<string | null> {
  const answer = await httpCall(`${destination}${basePath}${pingPath}`, { timeoutMs: probeMs });
  return answer.ok ? null : answer.error;
}
