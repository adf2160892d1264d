import { expect, test } from 'vitest';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { readProject } from './read-project.ts';
import { runnableProject } from './runnable-project.ts';

const head = 'match: { tags: { host: db-01 } }\nreason: backup\n';
const weekly = 'weekly:\n  days: [fri-sun]\n  from: 22:00\n  to: 4:00\n  zone: Europe/Berlin\n';
const read = (text: string, path = 'silences/backup.yaml') => readProject(projectFolder({ [path]: text })).files[0];

test('reads a weekly window, whose times need no quotes', () => {
  expect(read(head + weekly)).toMatchObject({
    kind: 'silence',
    isExpired: false,
    silence: { name: 'backup', start: null, weekly: { days: ['fri', 'sat', 'sun'], from: '22:00', to: '04:00' } },
  });
});

test('reads a dated window that has expired', () => {
  expect(read(`${head}start: 2020-01-01T22:00:00+01:00\nfor: 2h\n`)).toMatchObject({
    error: null,
    isExpired: true,
    silence: { start: '2020-01-01T21:00:00.000Z', end: '2020-01-01T23:00:00.000Z' },
  });
});

test.each([
  ['', 'it must have match'],
  [`${head}start: 2027-01-09 20:00\nfor: 2h`, 'needs a time zone'],
  [`${head}start: 2027-01-09 20:00 EST\nfor: 2h`, 'abbreviation'],
  [`${head}start: 2027-02-30 20:00 UTC\nfor: 2h`, 'a time such as'],
  [`${head}start: 2027-01-09T20:00:00Z\nzone: Europe/Berlin\nfor: 2h`, 'a zone of its own'],
  [`${head}for: 2h`, 'give start too'],
  [`${head}end: 2030-01-01T00:00:00Z`, 'give start too'],
  [`${head}start: 2030-01-02T00:00:00Z\nend: 2030-01-01T00:00:00Z`, 'it would never apply'],
  [`${head}${weekly}author: anna`, 'remove "author"'],
  [`match: { host: db-01 }\nreason: r\n${weekly}`, 'unknown field "host"'],
  [`match: {}\nreason: r\n${weekly}`, 'give a topic, an id, a task or tags'],
  [`match: { tags: { host: a|b } }\nreason: r\n${weekly}`, 'would be taken literally. Only * is special'],
])('refuses %j', (text, error) => {
  expect(read(text).error).toContain(error);
});

test('refuses two windows of one name', () => {
  const folder = projectFolder({ 'silences/a/x.yaml': head + weekly, 'silences/b/x.yml': head + weekly });
  expect(readProject(folder).files[1].error).toContain('already defines the silence x');
});

test('takes a folder of that name in handlers/ for handlers', () => {
  expect(read('topic: t\nid: h\nkind: slack\n', 'handlers/silences/h.yaml').kind).toBe('handler');
});

test('takes lists and numbers for the texts that were typed', () => {
  const match = 'match: { tags: { rack: 07, country: no, os: [1.10, b] }, tags-not-in: { port: 80 } }';
  expect(read(`${match}\nreason: r\n${weekly}`).silence.match).toMatchObject({
    tags: { rack: '07', country: 'no' },
    'tags-in': { os: ['1.10', 'b'] },
    'tags-not-in': { port: ['80'] },
  });
});

test.each([
  ['mon-fri', 'mon,tue,wed,thu,fri'],
  ['Sunday', 'sun'],
  ['[Tues, Friday - Saturday]', 'tue,fri,sat'],
  ['sat, sun', 'sat,sun'],
])('reads the days %s', (typed, days) => {
  expect(read(head + weekly.replace('[fri-sun]', typed)).silence.weekly.days.join()).toBe(days);
});

test.each([
  ['2027-01-09 20:00\nzone: Europe/Berlin', '2027-01-09T19:00'],
  ['2027-07-09 8:00 Europe/Berlin', '2027-07-09T06:00'],
  ['2027-01-09 20:00 +0530', '2027-01-09T14:30'],
  ['2027-01-09T20:00Z', '2027-01-09T20:00'],
])('reads the start %j', (typed, start) => {
  expect(read(`${head}for: 2h\nstart: ${typed}`).silence.start).toBe(`${start}:00.000Z`);
});

test("keeps a rule's name for the plan, and resolves it for tests and backtests", () => {
  const dir = projectFolder({
    'tasks/chronograf-v1-a.tick': `dbrp "d"."r"\nvar name = 'Disk [prod]'\nstream|from()|alert().id(name).crit(lambda: TRUE)`,
    'silences/backup.yaml': `match: { task: 'Disk [prod]' }\nreason: backup\n${weekly}`,
  });
  expect(readProject(dir).files.find(({ kind }) => kind === 'silence').silence.match.task).toBe('Disk [prod]');
  expect(runnableProject(dir, {}).value.silences[0].silence.match.task).toBe('chronograf-v1-a');
});

test('leaves the name of a rule that only the cluster has to the plan', () => {
  const naming = (task: string) => read(`match: { task: '${task}' }\nreason: backup\n${weekly}`);
  expect(naming('Disk, root')).toMatchObject({ error: null, silence: { match: { task: 'Disk, root' } } });
  expect(naming('cpu|mem').error).toContain('taken literally');
});
