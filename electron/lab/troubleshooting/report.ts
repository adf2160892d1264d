/** Builds the text of a lab's troubleshooting report and removes secrets from it. */
import { readFile } from 'node:fs/promises';
import { secretsInText } from '../../../member/base/secrets/secret-spans.ts';
import type { TroubleFacts } from '../../contract/requests.ts';
import type { HostState } from '../../contract/state.ts';
import { cleanText } from '../../deploy/secrets.ts';

export function reportText(state: HostState, facts: TroubleFacts, now: Date): string {
  const { lab, members, processes, faults, topics, commands } = state;
  const sections = {
    Versions: facts.versions.map(({ name, version }) => `${name}: ${version}`),
    Lab: labLines(lab, state.data),
    Processes: processes.map(processLine),
    Members: members.map(memberLine),
    'Active faults': faults.map(({ kind, members: names }) => `${kind} ${names.join(' ')}`),
    Topics: topics.map(({ topic, level, pending }) => `${topic}: ${level}, ${pending} pending`),
    Checks: facts.checks.map(({ name, isFine, text }) => `${isFine ? 'fine   ' : 'PROBLEM'} ${name}: ${text}`),
    Queues: facts.queues.map(
      ({ name, value, limit, unit }) => `${name}: ${value} of ${limit}${unit === 'bytes' ? ' bytes' : ''}`,
    ),
    'Recent errors and exits': facts.events.map(({ at, name, text }) => `${time(at)} ${name}: ${text}`),
    'Recent commands': commands.slice(-50).map(({ at, line, outcome }) => `${time(at)} ${outcome}: ${line}`),
  };

  return [
    `Kapacitor Lab report, ${now.toISOString()}`,
    'Secrets were removed. Please review this report before you share it.',
    '',
    ...Object.entries(sections).map(([title, lines]) => sectionText(title, lines)),
  ].join('\n');
}

const time = (at: number): string => new Date(at).toISOString();

function sectionText(title: string, lines: readonly string[]): string {
  const shown = lines.length === 0 ? ['none'] : lines;
  const indented = shown.map((line) => `  ${line.replaceAll('\n', '\n    ')}`);
  return [title, ...indented, ''].join('\n');
}

function labLines({ plan, status, error }: HostState['lab'], data: HostState['data']): readonly string[] {
  const lines = [
    `${plan.name}, ${status}, ${plan.members.length} members, redundancy ${plan.redundancy}, delay per member ${plan.delayPerMemberMs} ms`,
    `data: ${data.kind}, ${data.state}, ${data.pointsPerSecond} points/s`,
  ];
  return error === null ? lines : [...lines, `error: ${error.message}`];
}

function processLine({ name, pid, state, since, cpu, memoryBytes }: HostState['processes'][number]): string {
  const percent = cpu === null ? '?' : (cpu * 100).toFixed(1);
  const megabytes = memoryBytes === null ? '?' : Math.round(memoryBytes / (1 << 20));
  return `${name}: ${state} since ${time(since)}, pid ${pid ?? 'none'}, ${percent} % CPU, ${megabytes} MB`;
}

function memberLine({ name, id, clusterState, gossip, rpc, views }: HostState['members'][number]): string {
  const believes = views.map(({ member, status }) => `${member} ${status}`).join(', ');
  return `${name} (${id ?? 'no ID'}): ${clusterState ?? 'unknown'}, gossip ${gossip}, RPC ${rpc}; believes: ${believes}`;
}

const shortestSecretLength = 4;

/** Returns a function that removes these secrets from any text, along with anything else that looks like a secret. */
export function secretRemover(secrets: readonly string[]): (text: string) => string {
  // Replace longer secrets first, because one may contain another. Ignore very short ones, which could be part of any
  // word.
  const wanted = [...new Set(secrets.flatMap(spellings))]
    .filter((secret) => secret.length >= shortestSecretLength)
    .toSorted((a, b) => b.length - a.length);

  return (text) => {
    const withoutKnown = wanted.reduce((rest, secret) => rest.replaceAll(secret, 'removed'), text);
    return cleanText(withoutKnown);
  };
}

/** Returns all secret values found in these TOML and JSON files. */
export async function readSecrets(files: readonly string[]): Promise<readonly string[]> {
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8').catch(() => '')));
  // Of a login, only the password is secret.
  return texts
    .flatMap(secretsInText)
    .map(({ text, by }) => (by === 'login' ? text.slice(text.indexOf(':') + 1, -1) : text));
}

/**
 * The forms in which the secret might appear: as found, with backslash escapes decoded, URL-decoded and URL-encoded.
 */
function spellings(secret: string): string[] {
  const tryDecoding = (decode: () => unknown): string => {
    try {
      return String(decode());
    } catch {
      return secret;
    }
  };

  const plain = tryDecoding(() => JSON.parse(`"${secret}"`));
  return [secret, plain, tryDecoding(() => decodeURIComponent(secret)), encodeURIComponent(plain)];
}
