import { describe, expect, test } from 'vitest';
import type { Field } from '../base/config/config-fields.ts';
import { explainConfig, withOverrides } from './explain.ts';
import { loadConfig } from './load.ts';
import { overridableSections, sectionView } from './overrides/config-overrides.ts';
import { sections } from './schema.ts';

const file = `hostname = "one"
data_dir = "/data"

[alert]
  redundancy = 3

[[influxdb]]
  name = "first"
  enabled = true
  default = true
  urls = ["http://one:8086"]

[[influxdb]]
  name = "second"
  urls = ["http://two:8086"]

[smtp]
  host = "mail"
`;

const values = (text: string, environment: Record<string, string> = {}) => explainConfig(text, environment).values;

describe('the source of a value', () => {
  test('is the default, the file or the environment, in increasing order of precedence', () => {
    const explained = values(file, { KAPACITOR_ALERT_DELAY_PER_MEMBER: '3s', KAPACITOR_INFLUXDB_1_URLS_0: 'http://x' });
    expect([
      explained['alert.persist-topics'],
      explained['alert.redundancy'],
      explained['alert.delay-per-member'],
      explained['influxdb.0.name'],
      explained['influxdb.1.urls'],
    ]).toEqual([
      { text: 'true', source: 'default' },
      { text: '3', source: 'file' },
      { text: '"3s"', source: 'environment' },
      { text: '"first"', source: 'file' },
      { text: '["http://x"]', source: 'environment' },
    ]);
  });

  test('is an override if the API shows a different value from the file', () => {
    const base = values(file);
    const changed = withOverrides(base, {
      smtp: [{ host: 'mail', port: 2525, password: true }],
      influxdb: [{ name: 'second', timeout: '5s', urls: ['http://two:8086'] }],
      slack: [{ workspace: 'ops', channel: '#ops' }],
    });
    const differing = Object.entries(changed).filter(([path, value]) => value !== base[path]);
    expect(Object.fromEntries(differing)).toEqual({
      'smtp.port': { text: '2525', source: 'override' },
      'influxdb.1.timeout': { text: '"5s"', source: 'override' },
      'slack.1.workspace': { text: '"ops"', source: 'override' },
      'slack.1.channel': { text: '"#ops"', source: 'override' },
    });
  });
});

test('a member without overrides shows none', () => {
  const loaded = loadConfig({ file, dataDirWithoutFile: '', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  const { config } = loaded.value;
  const shown = overridableSections().map((name) => [name, sectionView(config, name).map(({ options }) => options)]);
  expect(shown.length).toBeGreaterThan(20);
  expect(withOverrides(values(file), JSON.parse(JSON.stringify(Object.fromEntries(shown))))).toEqual(values(file));
});

describe('a message points to the line it refers to', () => {
  const problem = (text: string) => {
    const { line, message } = explainConfig(text, {}).problem ?? {};
    return [line, message];
  };

  test('for a value, an element, a conflict and a syntax error', () => {
    expect([
      problem(file.replace('= 3', '= "3"')),
      problem(file.replace('name = "second"', 'name = "a b"')),
      problem(`${file}[[slack]]\n  workspace = "ops"\n  global = true\n`),
      problem(file.replace('= 3', '=')),
      problem(file.replace('"one"', '""')),
    ]).toEqual([
      [5, '[alert] redundancy = "3": must be a whole number'],
      [14, '[[influxdb]] number 2 name = "a b": must be letters, digits, ".", "-" and "_"'],
      [21, '[[slack]] "ops" global: must be false unless it is the default'],
      [5, expect.stringContaining('not valid TOML')],
      [1, 'hostname = "": must be set'],
    ]);
  });

  test('for a warning about an unknown key', () => {
    expect(explainConfig(`${file}  hots = "x"\n[alrt]\n`, {}).warnings).toEqual([
      { line: 20, message: 'unknown key "alrt" is ignored; did you mean "alert"?' },
      { line: 19, message: 'unknown key "hots" in [smtp] is ignored; did you mean "host"?' },
    ]);
  });

  test('for a wrong value of any option', () => {
    const wrong = (field: Field<unknown>): string => (field.kind === 'string' ? '1' : '"x"');
    const misplaced = Object.entries(sections).flatMap(([name, { fields, repeats }]) =>
      Object.entries<Field<unknown>>(fields).flatMap(([key, field]) => {
        const text = `data_dir = "/data"\n\n${repeats ? `[[${name}]]` : `[${name}]`}\n\n${key} = ${wrong(field)}\n`;
        const [line, message] = problem(text);
        // In some `[[list]]` sections, the first error is about a missing required option, not the one under test. Skip
        // those cases.
        const isChecked = !repeats || String(message).includes(` ${key} = `);
        return isChecked && line !== 5 ? [`${name}.${key}: ${line}`] : [];
      }),
    );
    expect(misplaced).toEqual([]);
  });
});
