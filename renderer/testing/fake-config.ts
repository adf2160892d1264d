/**
 * Configuration files for tests and screenshots. They are only loosely validated, because the member's own validation
 * can't run in the page.
 */
import type { ConfigCheck, ConfigValue, Measurement, MemberConfigFile } from '../../electron/contract/configuration.ts';
import type { Fields } from '../../member/base/config/config-fields.ts';
import { tomlEntries, valueText, type TomlChange } from '../../member/base/config/toml-text.ts';
import { tomlValue } from '../../member/config/print.ts';
import { optionAt, sections, top } from '../../member/config/schema.ts';
import { wanted } from '../../member/config/value.ts';

function fileOf(name: string, port: number): string {
  return `hostname = "${name}"
data_dir = "/labs/triangle-mon/${name}/data"

[cluster]
  bind-address = ":${port}"
  gossip-members = 3
  gossip-interval = "0s"
  gossip-sync-interval = "30s"

[rpc]
  bind-address = ":${port + 1}"

[http]
  bind-address = "127.0.0.1:${port + 2}"
  owner-secret = "the-key-of-this-lab"

[alert]
  redundancy = 2
  # The second owner waits this long.
  delay-per-member = "2s"
  full-sync-interval = "5m0s"

[logging]
  level = "${name === 'kapacitor-3' ? 'DEBUG' : 'INFO'}"

[smtp]
  host = "mail.example.org"
  port = 25
  username = "lab"
  password = "hunter2"

[[influxdb]]
  enabled = true
  name = "default"
  subscription-mode = "server"
`;
}

const locked = [
  'hostname',
  'data_dir',
  'cluster.bind-address',
  'rpc.bind-address',
  'http.bind-address',
  'http.owner-secret',
];

/**
 * A fake measurement of a cluster's traffic and failover times. Its values are what you would expect from the settings
 * in the files above, with `changes` applied.
 */
export function aMeasurement(at: number, members: number, changes: readonly TomlChange[]): Measurement {
  const settings: Record<string, string> = {
    'alert.redundancy': '2',
    'alert.delay-per-member': '"2s"',
    'cluster.gossip-interval': '"0s"',
    'cluster.gossip-members': '3',
    'cluster.gossip-sync-interval': '"30s"',
  };
  for (const { path, value } of changes) if (value !== null) settings[path] = value;
  const delayMs = Number(/\d+/.exec(settings['alert.delay-per-member'] ?? '')?.[0]) * 1_000;
  const crash = { deadAfterMs: 5_870, deliveredAfterMs: Math.min(delayMs, 5_870) + 31, newsAfterMs: 140 };
  return {
    at,
    members,
    settings,
    traffic: { packetsPerSecond: 1.9, packetBytesPerSecond: 198, bytesPerSync: 930 },
    crashes: [crash, { ...crash, deadAfterMs: 5_410 }, { ...crash, deadAfterMs: 6_940 }],
  };
}

export class FakeConfigs {
  private readonly files = new Map<string, string>();

  read(name: string): MemberConfigFile {
    const file = this.files.get(name) ?? fileOf(name, 19_087 + 3 * Number(name.split('-')[1]));
    const values: Record<string, ConfigValue> = {};
    const add = (place: string, fields: Fields): void => {
      for (const [key, field] of Object.entries(fields))
        values[`${place}${key}`] = { text: tomlValue(field, field.default), source: 'default' };
    };
    add('', top);
    for (const [section, { fields, repeats }] of Object.entries(sections)) if (!repeats) add(`${section}.`, fields);
    for (const entry of tomlEntries(file))
      if (entry.kind === 'key') values[entry.path] = { text: valueText(file, entry), source: 'file' };
    values['smtp.port'] = { text: '2525', source: 'override' };
    return { file, running: file, values, locked };
  }

  check(text: string): ConfigCheck {
    for (const entry of tomlEntries(text)) {
      const option = entry.kind === 'key' ? optionAt(entry.path) : undefined;
      const written = valueText(text, entry);
      if (option?.field.kind !== 'duration' || /^"(?:\d+(?:ms|s|m|h))+"$/.test(written)) continue;
      const message = `[${option.section}] ${option.key} = ${written}: must be ${wanted.duration}`;
      return { problem: { line: entry.line, message }, warnings: [] };
    }
    const unknown = tomlEntries(text).filter(({ kind, path }) => kind === 'key' && optionAt(path) === undefined);
    const warnings = unknown.map(({ line, path }) => ({ line, message: `unknown key "${path}" is ignored` }));
    return { problem: null, warnings };
  }

  write(name: string, text: string): void {
    this.files.set(name, text);
  }
}
