/**
 * Replays the Kapacitor 1.5.4 recordings against the built member and its CLI. Fails if any of them
 * differs. README.md describes the arguments.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { amend, unused } from './amend.ts';
import { importRecordings, readLoose } from './import.ts';
import { intendedDifferences } from './intended-differences.ts';
import { groupNames, readGroup, writeGroup, type Group } from './packs.ts';
import { isQuick, playAll, playerOf } from './play-all.ts';
import type { Servers } from './play/servers.ts';

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    report: { type: 'string' },
    part: { type: 'string' },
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

/** Returns all recordings by group: those packed in the repository, plus any in the folder given with `--with`. */
function allRecordings(): ReadonlyMap<string, Group> {
  const groups = new Map(groupNames().map((name) => [name, readGroup(name)]));
  if (options.with === undefined) return groups;
  for (const [name, loose] of readLoose(options.with)) groups.set(name, { ...groups.get(name), ...loose });
  return groups;
}

/** Selects the recordings whose name begins with one of `names`, and that belong to the part given with `--part`. */
function select(groups: ReadonlyMap<string, Group>): ReadonlyMap<string, Group> {
  const { part } = options;
  const isChosen = (group: string, name: string, recording: unknown): boolean =>
    (names.length === 0 || names.some((start) => `${group}/${name}`.startsWith(start))) &&
    (part === undefined || part === (isQuick(group, recording) ? 'quick' : 'system'));
  const chosen = [...groups].map(
    ([group, all]) =>
      [group, Object.fromEntries(Object.entries(all).filter((entry) => isChosen(group, ...entry)))] as const,
  );
  const selected = new Map(chosen.filter(([, recordings]) => Object.keys(recordings).length > 0));
  if (selected.size === 0) throw new Error(`no recording matches ${process.argv.slice(2).join(' ')}`);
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

async function check(all: ReadonlyMap<string, Group>): Promise<void> {
  const [idle] = unused(all, intendedDifferences);
  if (idle !== undefined)
    throw new Error(`The intended difference in ${idle.field} changes no recording. Correct or remove it.`);
  const servers = givenServers();
  // A server given with --url may be the original, so it is compared with the unchanged recordings.
  const differences = servers === null ? intendedDifferences : [];
  const groups = [...select(all)].map(([group, recordings]) => [group, amend(group, recordings, differences)] as const);
  const results = await playAll(new Map(groups), servers);
  if (options.report !== undefined) writeFileSync(options.report, JSON.stringify(results));
  const failed = results.filter(({ outcome }) => outcome === 'failed');
  for (const { group, name, why } of failed) console.log(`failed: ${group}/${name}: ${why}`);
  process.exitCode = failed.length > 0 ? 1 : 0;
}

// The recordings were made in this time zone. Member processes inherit the setting.
process.env['TZ'] = 'UTC';
if (options.import !== undefined) console.log(`${importRecordings(options.import)} recordings are new or have changed`);
else if (options.record === true) await record(select(allRecordings()));
else await check(allRecordings());
