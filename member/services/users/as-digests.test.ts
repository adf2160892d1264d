import { expect, it } from 'vitest';
import { optionDigests, scriptDigests, varDigests } from './as-digests.ts';

it.each([
  "var a = 's3cr3t'",
  '// s3cr3t',
  'var a = /s3cr3t/',
  "var a = 'x\ns3cr3t\n'",
  "var a = '''\ns3cr3t\n'''",
  "var a = 'it\\'s\ns3cr3t\n'",
  'lambda: "a" =~ /\'/ OR "b" == \'\ns3cr3t\n\'',
  "lambda: \"'\" == '\ns3cr3t\n'",
])('shows no text of a script, but its code: %j', (text) => {
  const shown = scriptDigests(`var limit = 90\n${text}\n`);
  expect(shown).toMatch(/^var limit = 90\n\/\/ \[digest /);
  expect(shown).not.toContain('s3cr3t');
});

it("gives the same digest for any password, so that it can't confirm a guess", () => {
  const all = (secret) => [
    scriptDigests(`.token('${secret}')`),
    optionDigests({ url: `http://joe:${secret}@pager`, headers: { Authorization: secret } }),
    varDigests({ password: { type: 'string', value: secret, description: '' } }, 'var password string'),
  ];
  expect(all('one')).toEqual(all('two'));
  expect(optionDigests({ url: 'http://a' })).not.toEqual(optionDigests({ url: 'http://b' }));
});
