import { expect, test } from 'vitest';
import { loadConfig } from '../config/config.ts';
import { alertServices } from '../handlers/registry.ts';
import { globalHandlers } from './global-handlers.ts';

const services = [...alertServices.values()].filter(({ section }) => 'global' in section.fields);

test.each(services)('$kind is added to every task if its section says so', ({ kind, name, section }) => {
  const settings = Object.entries(section.fields).flatMap(([key, { kind: type, needed }]) => {
    if (['enabled', 'default', 'global'].includes(key)) return [`${key} = true`];
    return needed ? [`${key} = ${type === 'strings' ? '["a@b"]' : '"a@b"'}`] : [];
  });
  const file = (lines: readonly string[]): string => ['data_dir = "/data"', `[${name}]`, ...lines].join('\n');
  const given = (lines: readonly string[]) => {
    const loaded = loadConfig({ file: file(lines), dataDirWithoutFile: '/data', environment: {}, flags: {} });
    if (!loaded.ok) throw new Error(loaded.error);
    return globalHandlers(loaded.value.config);
  };
  // As in Kapacitor 1.5.4, the global handler for a repeatable section (such as `[[slack]]`, one per workspace)
  // receives only state changes, regardless of the section's options.
  expect(given(settings)).toEqual([{ kind, isStateChangesOnly: section.repeats }]);
  expect(given(settings.filter((line) => line !== 'global = true'))).toEqual([]);
  expect(given(settings.filter((line) => line !== 'enabled = true'))).toEqual([]);
});
