import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { configCommand, readSetting, settingWord } from './config-command.ts';

test('formats a setting the way a person would type it', () => {
  const changes = [
    { path: 'alert.delay-per-member', value: '"5s"' },
    { path: 'alert.redundancy', value: '3' },
    { path: 'smtp.to', value: '["a@b", "c d"]' },
    { path: 'smtp.username', value: '"10"' },
    { path: 'smtp.password', value: '"hunter2"' },
    { path: 'logging.level', value: null },
  ];
  expect(configCommand('kapacitor-2', changes, (path) => path === 'smtp.password')).toBe(
    `kapacitor-lab config kapacitor-2 alert.delay-per-member=5s alert.redundancy=3 'smtp.to=["a@b", "c d"]' ` +
      `'smtp.username="10"' smtp.password="$SMTP_PASSWORD" logging.level`,
  );
});

test('every formatted setting can be parsed back', async () => {
  const values = fc.oneof(
    fc.string().map((text) => JSON.stringify(text)),
    fc.integer().map(String),
    fc.constantFrom('true', '["x", "y"]', "'raw'", '{ a = 1 }', null),
  );
  await fc.assert(
    fc.property(values, (value) => {
      expect(readSetting(settingWord({ path: 'a.b-c', value }))).toEqual({ ok: true, value: { path: 'a.b-c', value } });
    }),
  );
  expect(readSetting('redundancy:2').ok).toBe(false);
});
