/** Chronograf's rules on a real member: their names in silences and the history, and their edits. */
import { beforeAll, expect, test } from 'vitest';
import type { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const script = (name: string) =>
  `var name = '${name}'\nstream|from()|alert().id(name).crit(lambda: "v" > 0).topic('t')`;
const unknown = ['this member has no task with the ID or name "disk full"'];
let api: MemberApi;

beforeAll(async () => {
  ({ api } = await members.startNew());
  const names = { a: 'Disk full', b: 'Twin', c: 'Twin', d: 'cpu', e: 'Load [a, b]', f: 'Disk*', g: 'Old name' };
  for (const [id, name] of Object.entries(names)) await api.define({ id: `chronograf-v1-${id}`, script: script(name) });
  await api.define({ id: 'cpu', script: script('plain') });
});

async function silence(task: string) {
  const { text } = await api.ask('POST', '/alerts/silences', { match: { task }, for: '1h', reason: 'r', author: 'a' });
  return JSON.parse(text);
}

test.each([
  ['Disk full', 'chronograf-v1-a', []],
  ['Load [a, b]', 'chronograf-v1-e', []],
  ['cpu', 'cpu', []],
  ['Disk*', 'Disk*', []],
  ['disk full', 'disk full', unknown],
])('a silence for %s is stored for %s', async (given, task, warnings) => {
  expect(await silence(given)).toMatchObject({ match: { task }, warnings });
});

test('an ambiguous name is refused with its candidates', async () => {
  const candidates = 'chronograf-v1-b, chronograf-v1-c';
  expect((await silence('Twin')).error).toContain(candidates);
  expect(await api.ask('GET', '/alerts/history?task=Twin')).toEqual({
    status: 400,
    text: expect.stringContaining(candidates),
  });
});

test('the history finds a rule by its name, and warns of an unknown one', async () => {
  await api.write('m v=1');
  await api.shows('/alerts/history?task=Disk+full', /CRITICAL/);

  const { entries } = await api.get('/alerts/history?task=Disk+full');
  expect(entries.filter(({ kind }) => kind === 'change')).toMatchObject([{ task: 'chronograf-v1-a' }]);
  expect((await api.get('/alerts/history?task=disk+full')).warnings).toEqual(unknown);
});

test("Chronograf's edit is recorded as a change, and a silence outlasts the new name", async () => {
  const { id } = await silence('Old name');
  await api.patch('/tasks/chronograf-v1-g', { script: script('New name'), status: 'disabled' });
  await api.patch('/tasks/chronograf-v1-g', { status: 'enabled' });

  const { changes } = await api.get('/cluster/events');
  expect(changes.slice(0, 3)).toMatchObject([
    { act: 'enabled' },
    { act: 'disabled' },
    { act: 'changed', fields: ['script', 'status'] },
  ]);

  const { silences } = await api.get('/alerts/silences');
  expect(silences.find((one) => one.id === id).match.task).toBe('chronograf-v1-g');
});
