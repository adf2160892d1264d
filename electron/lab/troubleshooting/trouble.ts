/** Collects diagnostic information, and writes it as a report without secrets. */
import { readdir, stat } from 'node:fs/promises';
import { release } from 'node:os';
import { pingPath } from '../../../member/api/paths.ts';
import type { PastChange } from '../../contract/notices.ts';
import type { TroubleFacts } from '../../contract/requests.ts';
import { readDefinitions } from '../../deploy/server/definitions.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { withoutSecrets } from '../../deploy/secrets.ts';
import { logLevel } from '../../watch/log-level.ts';
import { endpointOf, ownerUrl } from '../lab-context.ts';
import { journalLimitBytes } from '../storage/journal.ts';
import { labFiles } from '../storage/lab-files.ts';
import type { Lab } from '../lab.ts';
import { keptLines } from '../processes/log-file.ts';
import { checkLab } from './checks.ts';
import { reportText, secretRemover, readSecrets } from './report.ts';

type Event = TroubleFacts['events'][number];

const shownEvents = 50;

export async function readTrouble(lab: Lab): Promise<TroubleFacts> {
  const startedAt = performance.now();
  const [checks, events, journalBytes, versions] = await Promise.all([
    checkLab(lab),
    readLastEvents(lab),
    stat(labFiles.journal(lab.plan.dir)).then(
      ({ size }) => size,
      () => 0,
    ),
    fetchVersions(lab),
  ]);

  const data = lab.running?.data.waiting ?? { value: 0, limit: 0 };
  const lines = logLines(lab);
  return {
    tookMs: performance.now() - startedAt,
    checks,
    events,
    queues: [
      { name: 'Journal', value: journalBytes, limit: journalLimitBytes, unit: 'bytes' },
      { name: 'Changes for the window', value: lab.store.waiting, limit: 1_000, unit: 'count' },
      { name: 'Data for members, in seconds', value: data.value, limit: data.limit, unit: 'count' },
      { name: 'Log lines', value: lines.length, limit: keptLines * (lab.plan.members.length + 1), unit: 'count' },
    ],
    versions,
  };
}

/** Errors that members logged, commands that failed, and processes that exited or restarted. */
async function readLastEvents(lab: Lab): Promise<Event[]> {
  const { changes } = await lab.activity.past();
  const exits = exitsAndRestarts(changes);
  const commands = lab.store.state.commands.flatMap(({ at, line, error }): Event[] =>
    error === null ? [] : [{ at, name: 'host', kind: 'error', text: `${line}\n${error}` }],
  );
  const logged = logLines(lab).flatMap(({ at, member, text }): Event[] =>
    logLevel(text) === 'error' ? [{ at, name: member, kind: 'error', text }] : [],
  );
  const remove = await buildSecretRemover(lab);

  return [...exits, ...commands, ...logged]
    .toSorted((a, b) => b.at - a.at)
    .slice(0, shownEvents)
    .map((event) => ({ ...event, text: remove(event.text) }));
}

function exitsAndRestarts(changes: readonly PastChange[]): readonly Event[] {
  const events: Event[] = [];
  const states = new Map<string, string>();
  // The members that have crashed or failed, and have not been started since.
  const broken = new Set<string>();

  for (const { at, change } of changes) {
    if (change.part === 'member-gone') states.delete(change.name);
    if (change.part !== 'member') continue;

    const { name, process, reason, byFault } = change.value;
    const before = states.get(name);
    states.set(name, process);
    const hasChanged = before !== undefined && process !== before;
    const hasExited = hasChanged && !['starting', 'running', 'frozen'].includes(process);
    const hasRestarted = before === 'starting' && process === 'running' && broken.has(name);

    if (hasExited) {
      if (process !== 'stopped') broken.add(name);
      events.push({ at, name, kind: 'exit', text: reason ?? (byFault ? `${process}, as requested` : process) });
    } else if (hasRestarted) {
      broken.delete(name);
      events.push({ at, name, kind: 'start', text: 'started' });
    }
  }
  return events;
}

function logLines(lab: Lab): readonly { readonly at: number; readonly member: string; readonly text: string }[] {
  return [...lab.plan.members.map(({ name }) => name), 'influxd'].flatMap((member) =>
    lab.activity.recentLog(member).map(({ at, text }) => ({ at, member, text })),
  );
}

async function fetchVersions(lab: Lab): Promise<TroubleFacts['versions']> {
  const members = lab.plan.members.map(async (member) => {
    const answer = await endpointOf(lab.plan, member).request(pingPath, { timeoutMs: 1_000 });
    const version = answer.ok ? answer.value.headers['x-kapacitor-version'] : undefined;
    return { name: member.name, version: typeof version === 'string' ? version : 'no response' };
  });
  return [
    { name: 'Kapacitor Lab', version: lab.programs.version },
    { name: 'Node', version: process.versions.node },
    { name: 'System', version: `${process.platform} ${release()} ${process.arch}` },
    ...(await Promise.all(members)),
  ];
}

export async function writeReport(lab: Lab): Promise<string> {
  const [facts, remove] = await Promise.all([readTrouble(lab), buildSecretRemover(lab)]);
  return remove(reportText(lab.store.state, facts, new Date()));
}

/**
 * Returns a function that removes secrets from a string. The secrets are collected from the lab's files and its
 * members' definitions. An unresponsive member's handlers can't be read, so secrets in those handlers are removed only
 * if they are recognizable by their form.
 */
async function buildSecretRemover(lab: Lab): Promise<(text: string) => string> {
  const { plan } = lab;
  const folders = (await readdir(plan.dir, { withFileTypes: true })).filter((entry) => entry.isDirectory());
  const inFiles = await readSecrets([
    labFiles.plan(plan.dir),
    labFiles.control(plan.dir),
    ...folders.map(({ name }) => labFiles.memberConfig(plan.dir, name)),
  ]);

  const members = plan.members.filter(({ name }) =>
    lab.store.state.members.some((member) => member.name === name && member.process === 'running'),
  );
  const inDefinitions = await Promise.all(members.map((member) => fetchSecrets(ownerUrl(plan, member.api))));
  return secretRemover([...inFiles, ...inDefinitions.flat()]);
}

async function fetchSecrets(url: string): Promise<readonly string[]> {
  const api = retryingClient(url);
  const definitions = api.ok ? await readDefinitions(api.value, new AbortController().signal) : api;
  return definitions.ok ? withoutSecrets(definitions.value).secrets : [];
}
