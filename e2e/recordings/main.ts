/**
 * Replays the Kapacitor 1.5.4 recordings against the built member and its CLI. Fails if fewer recordings pass than
 * before. README.md describes the arguments.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../fixtures/lab-process.ts';
import { importRecordings, readLoose } from './import.ts';
import { groupNames, readGroup, writeGroup, type Group } from './packs.ts';
import { playAll, playerOf, type Result } from './play-all.ts';
import type { Servers } from './play/servers.ts';

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    report: { type: 'string' },
    update: { type: 'boolean' },
    import: { type: 'string' },
    with: { type: 'string' },
    record: { type: 'boolean' },
    url: { type: 'string' },
    influx: { type: 'string' },
    'auth-url': { type: 'string' },
    secret: { type: 'string', default: '' },
    kapacitor: { type: 'string', default: 'kapacitor' },
    kapacitord: { type: 'string', default: 'kapacitord' },
    'kafka-port': { type: 'string' },
  },
});

/** How many recordings in each group passed previously. These counts must never decrease. */
const ratchetFile = join(root, '.tools/conformance-ratchet.json');

/** Returns all recordings by group: those packed in the repository, plus any in the folder given with `--with`. */
function allRecordings(): ReadonlyMap<string, Group> {
  const groups = new Map(groupNames().map((name) => [name, readGroup(name)]));
  if (options.with === undefined) return groups;
  for (const [name, loose] of readLoose(options.with)) groups.set(name, { ...groups.get(name), ...loose });
  return groups;
}

/** Selects the recordings whose name begins with one of `names`. */
function select(groups: ReadonlyMap<string, Group>): ReadonlyMap<string, Group> {
  if (names.length === 0) return groups;
  const isNamed = (group: string, name: string): boolean => names.some((start) => `${group}/${name}`.startsWith(start));
  const chosen = [...groups].map(
    ([group, all]) =>
      [group, Object.fromEntries(Object.entries(all).filter(([name]) => isNamed(group, name)))] as const,
  );
  const selected = new Map(chosen.filter(([, recordings]) => Object.keys(recordings).length > 0));
  if (selected.size === 0) throw new Error(`no recording begins with ${names.join(' or ')}`);
  return selected;
}

function givenServers(): Servers | null {
  const { url, influx = null, 'auth-url': auth, secret, kapacitor, kapacitord, 'kafka-port': kafkaPort } = options;
  if (url === undefined) return null;
  return {
    url,
    influx,
    auth: auth === undefined ? null : { url: auth, secret },
    kapacitor: kapacitor.split(' '),
    kapacitord: kapacitord.split(' '),
    ...(kafkaPort === undefined ? {} : { kafkaPort: Number(kafkaPort) }),
  };
}

async function record(groups: ReadonlyMap<string, Group>): Promise<void> {
  const servers = givenServers();
  if (servers === null) throw new Error('--record needs the --url of the server to record');
  for (const [group, recordings] of groups) {
    for (const [name, recording] of Object.entries(recordings)) {
      writeGroup(group, { ...readGroup(group), [name]: await playerOf(group).record(recording, servers) });
      console.log(`recorded ${group}/${name}`);
    }
  }
}

async function check(groups: ReadonlyMap<string, Group>, all: ReadonlyMap<string, Group>): Promise<void> {
  const results = await playAll(groups, givenServers());
  const ratchet: Record<string, number> = JSON.parse(readFileSync(ratchetFile, 'utf8'));
  const broken: string[] = [];
  for (const [group, recordings] of groups) {
    const of = (outcome: Result['outcome']) =>
      results.filter((result) => result.group === group && result.outcome === outcome);
    const passed = of('passed').length;
    const isWhole = Object.keys(recordings).length === Object.keys(all.get(group) ?? {}).length;
    // Recordings that could not be played don't count as failures.
    const held = (isWhole ? (ratchet[group] ?? 0) : Object.keys(recordings).length) - of('skipped').length;
    if (passed < held) broken.push(`${group}: ${passed} recordings pass, and ${held} did before`);
    if (passed < held || names.length > 0)
      for (const { name, why } of of('failed')) console.log(`  ${group}/${name}: ${why}`);
    if (!isWhole || passed <= (ratchet[group] ?? 0)) continue;
    console.log(
      `${group} rose from ${ratchet[group] ?? 0} to ${passed}${options.update === true ? '' : '; --update writes it down'}`,
    );
    ratchet[group] = passed;
  }
  if (options.update === true)
    writeFileSync(
      ratchetFile,
      `${JSON.stringify(Object.fromEntries(Object.entries(ratchet).toSorted(([a], [b]) => (a < b ? -1 : 1))), null, 2)}\n`,
    );
  const count = (outcome: Result['outcome']): number => results.filter((result) => result.outcome === outcome).length;
  if (options.report !== undefined)
    writeFileSync(
      options.report,
      JSON.stringify({ passed: count('passed'), skipped: count('skipped'), broken, results }),
    );
  for (const line of broken) console.log(`failed: ${line}`);
  process.exitCode = broken.length > 0 ? 1 : 0;
}

// The recordings were made in this time zone. Member processes inherit the setting.
process.env['TZ'] = 'UTC';
if (options.import !== undefined) console.log(`${importRecordings(options.import)} recordings are new or have changed`);
else {
  const all = allRecordings();
  const groups = select(all);
  await (options.record === true ? record(groups) : check(groups, all));
}
