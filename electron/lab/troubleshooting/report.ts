/** Builds the text of a lab's troubleshooting report and removes secrets from it. */
import { readFile } from 'node:fs/promises';
import { secretNames } from '../../../member/base/secret-names.ts';
import type { TroubleFacts } from '../../contract/requests.ts';
import type { HostState } from '../../contract/state.ts';
import { cleanText } from '../../deploy/secrets.ts';

export function reportText(state: HostState, facts: TroubleFacts, now: Date): string {
  const { lab, members, processes, faults, topics, data, commands } = state;
  const { plan } = lab;
  const section = (title: string, lines: readonly string[]): string =>
    [title, ...(lines.length === 0 ? ['none'] : lines).map((line) => `  ${line.replaceAll('\n', '\n    ')}`), ''].join(
      '\n',
    );
  const time = (at: number): string => new Date(at).toISOString();
  return [
    `Kapacitor Lab report, ${now.toISOString()}`,
    'Secrets were removed. Please review this report before you share it.',
    '',
    section(
      'Versions',
      facts.versions.map(({ name, version }) => `${name}: ${version}`),
    ),
    section('Lab', [
      `${plan.name}, ${lab.status}, ${plan.members.length} members, redundancy ${plan.redundancy}, delay per member ${plan.delayPerMemberMs} ms`,
      `data: ${data.kind}, ${data.state}, ${data.pointsPerSecond} points/s`,
      ...(lab.error === null ? [] : [`error: ${lab.error.message}`]),
    ]),
    section(
      'Processes',
      processes.map(({ name, pid, state: process, since, cpu, memoryBytes }) => {
        const load = `${cpu === null ? '?' : (cpu * 100).toFixed(1)} % CPU, ${memoryBytes === null ? '?' : Math.round(memoryBytes / (1 << 20))} MB`;
        return `${name}: ${process} since ${time(since)}, pid ${pid ?? 'none'}, ${load}`;
      }),
    ),
    section(
      'Members',
      members.map(({ name, id, clusterState, gossip, rpc, views }) => {
        const believes = views.map(({ member, status }) => `${member} ${status}`).join(', ');
        return `${name} (${id ?? 'no ID'}): ${clusterState ?? 'unknown'}, gossip ${gossip}, RPC ${rpc}; believes: ${believes}`;
      }),
    ),
    section(
      'Active faults',
      faults.map(({ kind, members: names }) => `${kind} ${names.join(' ')}`),
    ),
    section(
      'Topics',
      topics.map(({ topic, level, pending }) => `${topic}: ${level}, ${pending} pending`),
    ),
    section(
      'Checks',
      facts.checks.map(({ name, isFine, text }) => `${isFine ? 'fine   ' : 'PROBLEM'} ${name}: ${text}`),
    ),
    section(
      'Queues',
      facts.queues.map(
        ({ name, value, limit, unit }) => `${name}: ${value} of ${limit}${unit === 'bytes' ? ' bytes' : ''}`,
      ),
    ),
    section(
      'Recent errors and exits',
      facts.events.map(({ at, name, text }) => `${time(at)} ${name}: ${text}`),
    ),
    section(
      'Recent commands',
      commands.slice(-50).map(({ at, line, outcome }) => `${time(at)} ${outcome}: ${line}`),
    ),
  ].join('\n');
}

const secretValue = new RegExp(String.raw`(${secretNames})"?\s*[:=]\s*"((?:[^"\\]|\\.)+)"`, 'gi');
const login = /\/\/([^/\s"@:]*):([^/\s"@]+)@/g;
const shortest = 4;

/** Returns a function that removes these secrets from any text, along with anything else that looks like a secret. */
export function secretRemover(secrets: readonly string[]): (text: string) => string {
  // Replace longer secrets first, because one may contain another. Ignore very short ones, which could be part of any
  // word.
  const wanted = [...new Set(secrets.flatMap(spellings))]
    .filter((secret) => secret.length >= shortest)
    .toSorted((a, b) => b.length - a.length);
  return (text) =>
    cleanText(wanted.reduce((rest, secret) => rest.replaceAll(secret, 'removed'), text)).replace(
      secretValue,
      (whole: string, _name: string, value: string) => whole.replace(value, 'removed'),
    );
}

/** Returns all secret values found in these TOML and JSON files. */
export async function secretsIn(files: readonly string[]): Promise<readonly string[]> {
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8').catch(() => '')));
  return texts.flatMap((text) => [
    ...Array.from(text.matchAll(secretValue), ([, , value = '']) => value),
    ...Array.from(text.matchAll(login), ([, , password = '']) => password),
  ]);
}

/**
 * The forms in which the secret might appear: as found, with backslash escapes decoded, URL-decoded and URL-encoded.
 */
function spellings(secret: string): string[] {
  const read = (decode: () => unknown): string => {
    try {
      return String(decode());
    } catch {
      return secret;
    }
  };
  const plain = read(() => JSON.parse(`"${secret}"`));
  return [secret, plain, read(() => decodeURIComponent(secret)), encodeURIComponent(plain)];
}
