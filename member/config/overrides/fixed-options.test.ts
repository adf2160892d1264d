import { expect, test } from 'vitest';
import { sections, top } from '../schema.ts';
import { fixedOptions } from './fixed-options.ts';

const planted = (fields) =>
  Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, field.secret ? 'planted' : field.default]));

test('the options of the file are shown without any secret', () => {
  const config = planted(top);
  for (const [name, { fields }] of Object.entries(sections)) config[name] = planted(fields);
  config.udf.functions = { own: { prog: 'python', env: { DB: 'planted' } } };
  config.alert['redirect-to'] = 'http://user:planted@localhost:1';
  const shown = fixedOptions(config);
  expect(shown).toMatchObject({ 'alert.delay-per-member': '"10s"', 'rpc.join-secret': '"[REDACTED]"' });
  expect(shown['smtp.host']).toBeUndefined();
  expect(JSON.stringify(shown)).not.toContain('planted');
});
