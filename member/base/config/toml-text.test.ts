import toml from '@iarna/toml';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tomlChanges, tomlEntries, valueText, withTomlChange, type TomlChange } from './toml-text.ts';

const file = `# The second member
hostname = "kapacitor-2" # its name

[alert]
  # Both owners deliver.
  redundancy = 2
  delay-per-member = "2s"

[[influxdb]]
  name = "a"
  urls = [
    "http://one:8086", # the first
    "http://two:8086",
  ]
  [influxdb.subscriptions]
    telegraf = ["autogen"]

[[influxdb]]
  name = "b"
`;

const change = (text: string, path: string, value: string | null): string => withTomlChange(text, { path, value });

describe('entries', () => {
  test('have the path, line and value of each key', () => {
    expect(tomlEntries(file).map((entry) => [entry.line, entry.path, valueText(file, entry)])).toEqual([
      [2, 'hostname', '"kapacitor-2"'],
      [4, 'alert', ''],
      [6, 'alert.redundancy', '2'],
      [7, 'alert.delay-per-member', '"2s"'],
      [9, 'influxdb.0', ''],
      [10, 'influxdb.0.name', '"a"'],
      [11, 'influxdb.0.urls', '[\n    "http://one:8086", # the first\n    "http://two:8086",\n  ]'],
      [15, 'influxdb.0.subscriptions', ''],
      [16, 'influxdb.0.subscriptions.telegraf', '["autogen"]'],
      [18, 'influxdb.1', ''],
      [19, 'influxdb.1.name', '"b"'],
    ]);
  });

  test('are still found after an incomplete line', () => {
    expect(tomlEntries('[alert]\n  redun\n  = 3\n  delay-per-member = \n[rpc]\nx = 1').map(({ path }) => path)).toEqual(
      ['alert', 'alert.delay-per-member', 'rpc', 'rpc.x'],
    );
  });
});

describe('a change', () => {
  test('replaces only the value, and leaves comments and order alone', () => {
    expect(change(file, 'alert.redundancy', '3')).toBe(file.replace('redundancy = 2', 'redundancy = 3'));
    expect(change(file, 'HostName', '"x"')).toBe(file.replace('"kapacitor-2"', '"x"'));
  });

  test('adds a missing key after the last one in its table', () => {
    expect(change(file, 'alert.persist-topics', 'false')).toBe(
      file.replace('"2s"\n', '"2s"\n  persist-topics = false\n'),
    );
    expect(change(file, 'influxdb.1.enabled', 'true')).toBe(`${file.trimEnd()}\n  enabled = true\n`);
    expect(change('# text\n[http]\n', 'hostname', '"x"')).toBe('# text\nhostname = "x"\n\n[http]\n');
  });

  test('adds a missing table at the end', () => {
    expect(change(file, 'logging.level', '"INFO"')).toBe(`${file}\n[logging]\n  level = "INFO"\n`);
    expect(change(file, 'influxdb.2.name', '"c"')).toBe(`${file}\n[[influxdb]]\n  name = "c"\n`);
  });

  test('removes a key, or a table with everything in it', () => {
    expect(change(file, 'alert.redundancy', null)).toBe(file.replace('  redundancy = 2\n', ''));
    expect(change(file, 'influxdb.0', null)).toBe(
      file.replace(/\[\[influxdb\]\][\s\S]*?(?=\[\[influxdb\]\]\n {2}name = "b")/, ''),
    );
    expect(change(file, 'task', null)).toBe(file);
  });
});

test('applying the changes between two files gives the first file the settings of the second', async () => {
  const value = fc.oneof(fc.integer({ min: 0, max: 9 }).map(String), fc.constantFrom('"a # b"', '["x", "]"]', 'true'));
  const option = fc.tuple(fc.constantFrom('one', 'two', 'three'), value);
  const options = fc.uniqueArray(option, { selector: ([key]) => key });
  const lines = (list: readonly (readonly [string, string])[]): string =>
    list.map(([key, text]) => `  ${key} = ${text} # why\n`).join('');
  const made = fc
    .record({ top: options, alert: options, lists: fc.array(options, { maxLength: 3 }) })
    .map(
      ({ top, alert, lists }) =>
        `${lines(top)}[alert]\n${lines(alert)}${lists.map((each) => `[[list]]\n${lines(each)}`).join('')}`,
    );
  await fc.assert(
    fc.property(made, made, (before, now) => {
      const changes: readonly TomlChange[] = tomlChanges(before, now);
      const changed = changes.reduce(withTomlChange, before);
      // `fc.pre` below skips cases with an empty `[[list]]` block. A change always names a key, so it can't create a
      // block without keys.
      const settings = (text: string): unknown => JSON.parse(JSON.stringify(toml.parse(text)));
      fc.pre(!/\[\[list\]\]\n(\[|$)/.test(now));
      expect(settings(changed)).toEqual(settings(now));
    }),
  );
});
