/**
 * Generates kapacitor.conf for one lab member. All listeners bind to 127.0.0.1 (rule D2: members are never reachable
 * from outside by accident). Usage reporting to InfluxData is turned off. The user's settings are validated with the
 * member's own code before the file is written.
 */
import { createHash } from 'node:crypto';
import toml from '@iarna/toml';
import type { AlertRedirect } from '../../../member/api/private-channel.ts';
import { explainConfig, loadConfig, type ExplainedValues } from '../../../member/config/config.ts';
import { formatGoDuration } from '../../../member/base/time/duration.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { tomlChanges, withTomlChange } from '../../../member/base/config/toml-text.ts';
import type { MemberSetting, SettingValue } from './member-setting.ts';
import type { Plan, PlannedMember } from './plan.ts';

type Table = { [key: string]: SettingValue | Table | Table[] };

/**
 * Returns the text of a member's kapacitor.conf. If a setting is invalid, the error names the member, the key, the
 * value and what is allowed.
 */
export function memberConfig(plan: Plan, member: PlannedMember): Result<string, string> {
  const config = labConfig(plan, member);
  for (const setting of plan.settings) {
    if (setting.member !== member.name && setting.member !== 'all') continue;
    const problem = setOption(config, setting);
    if (problem !== null) return err(`--set ${setting.member}.${setting.key}: ${problem}`);
  }

  // Apply this after the user's settings, so that no setting can make copied tasks send alerts to their real targets.
  if (plan.isSandboxed) {
    setOption(config, { member: member.name, key: 'alert.redirect-to', value: inboxUrl(plan) });
    setOption(config, { member: member.name, key: 'alert.redirect-only-outside', value: false });
  }

  const text = withChecksum(
    `# ${member.name} of the lab ${plan.name}. You may change this file. The lab only resets addresses and folders.`,
    toml.stringify(config),
  );

  if (plan.engine.kind === 'bundled') {
    const loaded = loadConfig({ file: text, dataDirWithoutFile: '', environment: {}, flags: {} });
    if (!loaded.ok) return err(`configuration of ${member.name}: ${loaded.error}`);
  }
  return ok(text);
}

/**
 * Returns the configuration file for the next start, keeping any edits that the user has made to the current file. Only
 * two kinds of option are overwritten: those that the lab must control, and those that differ between `plan` and
 * `before`, the plan from the previous start.
 */
export function configToStartWith(
  plan: Plan,
  member: PlannedMember,
  before: Plan | null,
  file: string | null,
): Result<string, string> {
  const generated = memberConfig(plan, member);
  if (!generated.ok || file === null || !isEdited(file)) return generated;

  // Without an earlier plan for this member, the new text is compared with itself, and so nothing changes.
  const memberBefore = before?.members.find(({ name }) => name === member.name);
  const generatedBefore =
    before === null || memberBefore === undefined ? generated : memberConfig(before, memberBefore);
  const planChanges = generatedBefore.ok ? tomlChanges(generatedBefore.value, generated.value) : [];

  const text = planChanges.reduce(withTomlChange, file);
  return plan.engine.kind === 'path' ? ok(text) : withLockedValues(text, plan, member);
}

/** Puts back the options that the lab must control. Fails if the member would refuse the text. */
function withLockedValues(text: string, plan: Plan, member: PlannedMember): Result<string, string> {
  const explained = explainConfig(text, {});
  if (explained.problem !== null)
    return err(
      `configuration of ${member.name}: ${explained.problem.message}; correct it, or delete the file to get a new one`,
    );

  const needed = lockedValues(plan, member);
  const wrong = Object.keys(needed).filter((path) => explained.values[path]?.text !== needed[path]);
  return ok(wrong.reduce((fixed, path) => withTomlChange(fixed, { path, value: needed[path] ?? null }), text));
}

/**
 * Options that the lab sets itself, because it could not start or reach the member otherwise. Maps each option's path
 * to its value as written in TOML.
 */
export function lockedValues(plan: Plan, member: PlannedMember): Readonly<Record<string, string>> {
  const generated = memberConfig(plan, member);
  const values: ExplainedValues = generated.ok ? explainConfig(generated.value, {}).values : {};
  const paths = [...lockedPaths, ...(influxUrl(plan) === null ? [] : ['influxdb.0.urls'])];
  return Object.fromEntries(paths.flatMap((path) => (values[path] === undefined ? [] : [[path, values[path].text]])));
}

const lockedPaths = [
  'hostname',
  'data_dir',
  'http.bind-address',
  'http.https-enabled',
  'http.owner-secret',
  'http.page-url',
  'cluster.bind-address',
  'rpc.bind-address',
  'logging.file',
  'storage.boltdb',
  'replay.dir',
  'task.dir',
  'load.dir',
  // The user controls these two options with the toggle on the inbox screen.
  'alert.redirect-to',
  'alert.redirect-only-outside',
];

/** Adds a first line with a checksum of the body, so that the lab can detect external edits. */
function withChecksum(title: string, body: string): string {
  return `${title} (${checksum(body)})\n\n${body}`;
}

function isEdited(file: string): boolean {
  // Earlier versions of the app rewrote the file at each start, and said so in its first line. Such a file is treated
  // as unedited.
  if (/^# .* This file is rewritten whenever the lab starts\.$/m.test(file)) return false;
  const [, sum, body = ''] = /^#.*\((\w+)\)\n\n(.*)$/s.exec(file) ?? [];
  return sum !== checksum(body);
}

function checksum(body: string): string {
  return createHash('sha256').update(body).digest('hex').slice(0, 8);
}

/** The member's folder. The path is joined with `/`, which Node also accepts on Windows. */
export function memberDir(plan: { readonly dir: string }, name: string): string {
  return `${plan.dir}/${name}`;
}

function labConfig(plan: Plan, member: PlannedMember): Table {
  const dir = memberDir(plan, member.name);
  return {
    hostname: '127.0.0.1',
    data_dir: `${dir}/data`,
    http: {
      'bind-address': `127.0.0.1:${member.api}`,
      'log-enabled': false,
      'allowed-origins': [],
      'owner-secret': plan.secret,
      ...(plan.engine.kind === 'bundled' && { 'page-url': `http://127.0.0.1:${member.api}` }),
    },
    cluster: { 'bind-address': `127.0.0.1:${member.gossip}` },
    rpc: { 'bind-address': `127.0.0.1:${member.rpc}` },
    alert: {
      redundancy: plan.redundancy,
      'delay-per-member': formatGoDuration(BigInt(plan.delayPerMemberMs) * 1_000_000n),
      ...(plan.redirectsOutsideAlerts ? { 'redirect-to': inboxUrl(plan), 'redirect-only-outside': true } : {}),
    },
    // The supervisor captures each member's standard error, which includes its last messages before a crash.
    logging: { file: 'STDERR', level: 'INFO' },
    storage: { boltdb: `${dir}/data/kapacitor.db` },
    replay: { dir: `${dir}/data/replay` },
    task: { dir: `${dir}/data/tasks` },
    load: { enabled: false, dir: `${dir}/load` },
    // Disabled, because the member's own statistics would be mixed into the sample data every ten seconds.
    stats: { enabled: false },
    reporting: { enabled: false },
    influxdb: [influxConfig(plan)],
  };
}

function influxConfig(plan: Plan): Table {
  const url = influxUrl(plan);
  if (url === null) return { enabled: false, default: true, name: 'default', urls: ['http://127.0.0.1:8086'] };

  return {
    enabled: true,
    default: true,
    name: 'default',
    urls: [url],
    'kapacitor-hostname': '127.0.0.1',
    // Each member has its own subscription and so receives every point.
    'subscription-mode': 'server',
    'subscription-protocol': 'http',
    'subscriptions-sync-interval': '10s',
    'startup-timeout': '30s',
  };
}

/** The inbox settings that are sent to running members. Their configuration files contain the same settings. */
export function alertRedirect(plan: Plan): AlertRedirect {
  const isOn = plan.isSandboxed || plan.redirectsOutsideAlerts;
  return { inbox: isOn ? inboxUrl(plan) : '', onlyOutside: !plan.isSandboxed };
}

export function inboxUrl(plan: Plan): string {
  return `http://127.0.0.1:${plan.inboxPort}`;
}

/** The InfluxDB URL that the members connect to. Null if the lab has no InfluxDB. */
export function influxUrl(plan: Plan): string | null {
  if (plan.data.kind === 'url') return plan.data.url;
  if (plan.data.kind === 'spawn' && plan.influx !== null) return `http://127.0.0.1:${plan.influx.http}`;
  return null;
}

/**
 * Sets one key. Returns an error message if the key's path is invalid, or null otherwise. A number in the path is an
 * index into a list of sections, and the next free one adds a section.
 */
function setOption(config: Table, setting: MemberSetting): string | null {
  const path = setting.key.split('.');
  const last = path.pop();
  if (last === undefined || last === '') return 'the key is missing';

  // Walks down the path, and creates what is missing. `current` may be a list of sections, but `section` never is.
  let section: Table = config;
  let current: SettingValue | Table | (Table | string)[] | undefined = config;

  for (const [at, word] of path.entries()) {
    if (Array.isArray(current)) {
      const index = Number(word);
      const isNextFree = index === current.length;
      if (isNextFree) current[index] = {};
      current = current[index];
    } else {
      const isFollowedByIndex = /^\d+$/.test(path[at + 1] ?? '');
      section[word] ??= isFollowedByIndex ? [] : {};
      current = section[word];
    }

    if (Array.isArray(current)) continue;
    if (!isTable(current)) return `${path.join('.')} is not a section`;
    section = current;
  }

  section[last] = setting.value;
  return null;
}

function isTable(value: unknown): value is Table {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
