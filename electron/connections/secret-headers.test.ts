import { expect, test } from 'vitest';
import { withoutSecretHeaders } from './secret-headers.ts';

const post = "stream|from()|alert().message('Grüße').post('http://pager')";
const masked = (script, vars = {}) => withoutSecretHeaders({ id: 'cpu', dbrps: [], script, vars });

test.each([
  `${post}.header('X-Auth', 'k3Jd8s')`,
  `${post}.header('''X-Auth''', '''k3Jd8s''')`,
  `${post}.header('X-Auth', // of the night shift\n 'k3Jd8s')`,
  `// Bob's\nvar odd = lambda: "it's" =~ /'/\n${post}.header('X-Auth', 'k3Jd8s')`,
  `var pager = 'k3Jd8s'\n${post}.header('Authorization', pager)`,
  `var part = 'k3Jd8s'\nvar pager = (part)\n${post}.header('X-Auth', pager)`,
])('masks only the key in %j', (start) => {
  const script = `${start}.header('X-Team', 'night')`;
  expect(masked(script).script).toBe(script.replace(/'+k3Jd8s'+/, "'removed'"));
});

test('masks each part of a sum, and the value of a header whose name is a variable', () => {
  const { script } = masked(`var name = 'X-Auth'\n${post}.header(name, 'Key ' + 'k3Jd8s')`);
  expect(script).toBe(`var name = 'X-Auth'\n${post}.header(name, 'removed' + 'removed')`);
});

test("masks a task's value for the variable of a secret header", () => {
  const given = { pager: { type: 'string', value: 'k3Jd8s' }, team: { type: 'string', value: 'night' } };
  const { vars } = masked(`var pager string\nvar team string\n${post}.header('X-Auth', pager)`, given);
  expect([vars.pager.value, vars.team.value]).toEqual(['removed', 'night']);
});
