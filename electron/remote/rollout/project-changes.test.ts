import { expect, it } from 'vitest';
import { definitionsOf } from './definition.ts';
import { projectChanges, projectDefinitions } from './project-changes.ts';

const script = (token, limit) => `stream|from()\n|alert().crit(lambda: "v" > ${limit})\n.alerta().token('${token}')\n`;
const task = (part) => ({
  id: 'a',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'd', rp: 'r' }],
  status: 'enabled',
  vars: {},
  ...part,
});
const deployed = task({
  script: script('s3cr3t', 1),
  vars: { wait: { type: 'duration', value: 60e9, description: '' } },
});
const members = [{ name: 'm', before: definitionsOf([deployed, task({ id: 'other', script: '' })]) }];
const exported = (limit) =>
  task({ script: `dbrp "d"."r"\n\n${script('removed', limit)}`, vars: { wait: { type: 'duration', value: '1m' } } });

it('finds no change in an unchanged export, and deletes nothing', () => {
  expect(projectChanges([exported(1)], members)).toEqual([]);
});

it("sends an edit with the member's secret, and a new task", () => {
  const changes = projectChanges([exported(2), task({ id: 'b', script: 'stream|from()' })], members);
  expect(changes.map(({ id, state, checks }) => [id, state, checks])).toEqual([
    ['a', 'changed', []],
    ['b', 'new', []],
  ]);
  expect(changes[0].steps[0].wanted).toEqual({ ...deployed, script: script('s3cr3t', 2) });
});

it('refuses a project with a broken file', () => {
  expect(projectDefinitions([{ path: 'a.tick', kind: 'task', error: 'line 1: wrong' }]).error).toBe(
    'correct a.tick first: line 1: wrong',
  );
});
