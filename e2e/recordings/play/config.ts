/**
 * Starts `kapacitord` with recorded configuration files. Checks whether it starts, which errors it reports, and which
 * values it loads.
 */
import { parse } from '@iarna/toml';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isObject } from '../../../member/base/values/shape.ts';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import { tempFolder } from '../../fixtures/temp-folder.ts';
import { comesTrue } from './comes-true.ts';
import { difference } from './difference.ts';
import { exchange } from './exchange.ts';
import { openInbox } from './inbox.ts';
import { blankAll, fill, fillAll, type Names } from './placeholders.ts';
import { run } from './program.ts';
import type { Player, Servers } from './servers.ts';

interface ConfigRecording {
  readonly note: string;
  /** The configuration file. Settings required for startup are added if missing (see `basics`). */
  readonly toml: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly expect?: Expectation;
}

interface Expectation {
  readonly starts: boolean;
  /** If startup fails, standard error must contain this text, which names the invalid setting. */
  readonly stderrHas?: string;
  /**
   * A subset of the values that `kapacitord config` is expected to print. A null value means that the option is missing
   * or empty.
   */
  readonly config?: unknown;
}

interface Seen {
  readonly starts: boolean;
  readonly stderr: string;
  readonly config: unknown;
  readonly names: Names;
}

export const configPlayer: Player<ConfigRecording> = {
  needs: () => [],

  async check(recording, servers) {
    const { starts, stderr, config, names } = await play(recording, servers);
    const want = fillAll(recording.expect ?? { starts: true }, names);
    if (want.starts !== starts)
      return starts ? 'it starts, and should refuse' : `it does not start: ${stderr.slice(-300)}`;
    return missingWord(want, stderr) ?? difference(chosen(want.config, want.config), chosen(want.config, config));
  },

  async record(recording, servers) {
    const { starts, stderr, config, names } = await play(recording, servers);
    const { stderrHas, config: wanted } = recording.expect ?? {};
    if (starts)
      return {
        ...recording,
        expect: wanted === undefined ? { starts } : { starts, config: blankAll(chosen(wanted, config), names) },
      };
    const missing = missingWord(recording.expect, stderr);
    if (missing !== null) throw new Error(missing);
    return { ...recording, expect: stderrHas === undefined ? { starts } : { starts, stderrHas } };
  },
};

function missingWord({ starts = false, stderrHas = '' }: Partial<Expectation> = {}, stderr: string): string | null {
  const isNamed = starts || stderr.toLowerCase().includes(stderrHas.toLowerCase());
  return isNamed ? null : `standard error does not name ${stderrHas}: ${stderr.slice(-300)}`;
}

/** Reduces `got` to the keys that `wanted` has, recursively. Missing and empty values become null. */
function chosen(wanted: unknown, got: unknown): unknown {
  if (isObject(wanted) && Object.keys(wanted).length > 0) {
    const valueOf = (key: string): unknown => (isObject(got) ? got[key] : undefined);
    return Object.fromEntries(Object.keys(wanted).map((key) => [key, chosen(wanted[key], valueOf(key))]));
  }
  if (got === undefined || got === null || (typeof got === 'object' && Object.keys(got).length === 0)) return null;
  if (Array.isArray(wanted) && wanted.some(isObject) && Array.isArray(got))
    return got.map((item, index) => chosen(wanted[index] ?? wanted[0], item));
  return got;
}

/** Added to configurations that lack these sections, so that each run uses its own folder and ports. */
const basics = {
  http: 'bind-address = "127.0.0.1:@PORT@"',
  replay: 'dir = "@DIR@/replay"',
  task: 'dir = "@DIR@/tasks"',
  storage: 'boltdb = "@DIR@/kapacitor.db"',
  load: 'dir = "@DIR@/load"',
  influxdb: 'enabled = false',
  cluster: 'bind-address = "127.0.0.1:@PORT8@"',
  rpc: 'bind-address = "127.0.0.1:@PORT9@"',
};

function complete(toml: string): string {
  const top = ['hostname = "127.0.0.1"', 'data_dir = "@DIR@"'].filter(
    (line) => !new RegExp(`^\\s*${line.split(' ')[0]}\\s*=`, 'm').test(toml),
  );
  const missing = Object.entries(basics).filter(
    ([section]) => !new RegExp(`^\\s*\\[\\[?\\s*${section}\\s*[\\].]`, 'im').test(toml),
  );
  return [
    ...top,
    toml,
    ...missing.map(([section, line]) => `${section === 'influxdb' ? '[[influxdb]]' : `[${section}]`}\n${line}`),
    '',
  ].join('\n');
}

async function play({ toml, env = {}, expect }: ConfigRecording, servers: Servers): Promise<Seen> {
  const folder = tempFolder('recorded-config-');
  const ports = await freePorts(9);
  const influx = await openInbox(({ path }) =>
    path.startsWith('/ping')
      ? { status: 204, headers: { 'x-influxdb-version': '1.6.7' } }
      : { body: '{"results":[{"statement_id":0}]}' },
  );
  const names: Names = [
    ['@DIR@', folder],
    ['@INFLUX@', influx.address],
    ...ports.map((port, index) => [`@PORT${index === 0 ? '' : index + 1}@`, `${port}`] as const),
  ];
  try {
    mkdirSync(join(folder, 'load'));
    const file = join(folder, 'kapacitor.conf');
    writeFileSync(file, fill(complete(toml), names));
    const variables = { KAPACITOR_REPORTING_ENABLED: 'false', ...fillAll(env, names) };
    const call = (...args: readonly string[]) =>
      run([...servers.kapacitord, ...args, '-config', file], folder, variables);
    const daemon = call();
    const url = `http://127.0.0.1:${ports[0]}`;
    const answers = () =>
      exchange(url, { path: '/kapacitor/v1/ping' }).then(
        ({ status }) => status === 204,
        () => false,
      );
    let starts = false;
    await comesTrue(async () => daemon.hasEnded() || (starts = await answers()), startLimitMs);
    await daemon.stop('SIGTERM');
    if (!starts || expect?.config === undefined) return { starts, stderr: daemon.stderr(), config: undefined, names };
    const shown = call('config');
    const code = await shown.ended;
    if (code !== 0) throw new Error(`it starts, but config exits with ${code}: ${shown.stderr().slice(-200)}`);
    return { starts, stderr: daemon.stderr(), config: parse(shown.stdout()), names };
  } finally {
    await influx.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

const startLimitMs = 20_000;
