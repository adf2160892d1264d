/** Replays two originals that run one rule in each shape and wiring. What their receiver got afterwards is the truth. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { namedSummary } from '../../../member/health/warnings/warning.ts';
import * as outlining from '../../../member/tasks/outline-task.ts';
import { listCounters } from './requests.ts';
import { Surveyor } from './surveyor.ts';

const { paged, servers } = JSON.parse(readFileSync(new URL('testdata/every-way.json', import.meta.url), 'utf8'));

async function surveyed({ counters, answers }, hidden = /^$/) {
  let reading;
  const [surveyor, known] = [new Surveyor(() => reading.date), { isOriginal: true, topics: [] }];
  const ask = async ({ path, response: schema }) => {
    const body = path === listCounters.path ? reading.body : answers[path];
    if (body === undefined || hidden.test(path)) return { ok: false, error: { code: 'forbidden', status: 403 } };
    return { ok: true, value: { body: schema.parse(body), bytes: 0, serverAt: reading.date } };
  };
  for (reading of counters) await surveyor.read(ask, known, true);
  return surveyor.judge(known);
}

const found = await Promise.all(servers.map((server) => surveyed(server)));
const [tasks, warnings] = [found.flatMap((one) => one.tasks), found.flatMap((one) => one.warnings)];
const isAbout = (id: string) => (warning) => warning.subjects.some((subject) => subject.includes(id));
/** The task's cause, and its warnings with their impacts. */
const saidOf = ({ id, findings }): string =>
  [findings[0].cause, ...warnings.filter(isAbout(id)).map(({ code, impact = '' }) => `${code} ${impact}`.trim())].join(
    ', ',
  );

test('a rule that pages has no problem, and never counts as verified', () => {
  const said = tasks.filter(({ id }) => paged.includes(id)).map((task) => [task.id, saidOf(task)]);
  expect(said.length).toBeGreaterThan(50);
  expect(Object.fromEntries(said.filter(([, text]) => text !== 'unverified'))).toMatchInlineSnapshot(`
    {
      "window.script.odd": "unverified, task-failing none",
    }
  `);
});

test('a rule that pages nobody is named beforehand', () => {
  const said = tasks.filter(({ id }) => !paged.includes(id)).map((task) => [task.id, saidOf(task)]);
  expect(Object.fromEntries(said)).toMatchInlineSnapshot(`
    {
      "batch.script.renamed": "failing, task-failing",
      "chronograf.script.renamed": "failing, task-failing",
      "mean.script.renamed": "failing, task-failing",
      "plain.deleted.whole": "unheard, topic-unheard",
      "plain.excluded.whole": "unheard, topic-unheard",
      "plain.link.whole": "unrenderable, task-stopped risks",
      "plain.message.whole": "unrenderable, task-stopped risks",
      "plain.off.whole": "unusable, handler-unusable",
      "plain.offInTopic.whole": "unusable, handler-unusable",
      "plain.script.renamed": "failing, task-failing",
      "template.script.renamed": "failing, task-failing",
      "window.script.renamed": "unverified, task-failing none",
    }
  `);
  expect(warnings.map(namedSummary)).toMatchInlineSnapshot(`
    [
      "the slack handler of the task plain.off.whole can't send, because [[slack]] is not enabled in the configuration",
      "1 task will stop with an error at an alert, because .details() uses .Link, which does not exist: plain.link.whole",
      "1 task will stop with an error at an alert, because .message() uses .Value, which does not exist: plain.message.whole",
      "5 tasks are failing on every point: batch.script.renamed, chronograf.script.renamed, mean.script.renamed and 2 more",
      "the topic plain.deleted.whole passes alerts to no receiver",
      "the topic plain.excluded.whole passes alerts to no receiver",
      "the handler chat of plain.offInTopic.whole can't send, because [[slack]] is not enabled in the configuration",
      "2 tasks have errors, and this server's counters don't show whether any point gets through: window.script.odd, window.script.renamed",
    ]
  `);
});

test('a reader that ignores units calls a rule failing although it pages', async () => {
  const { examineTask } = outlining;
  const planted = vi.spyOn(outlining, 'examineTask').mockImplementation((task) => {
    const { outline, ...rest } = examineTask(task);
    return { ...rest, outline: { ...outline, nodes: outline.nodes.map((node) => ({ ...node, unit: 'points' })) } };
  });
  const all = (await Promise.all(servers.map((server) => surveyed(server)))).flatMap((one) => one.tasks);
  planted.mockRestore();
  const failing = all.filter(({ id, findings }) => paged.includes(id) && findings[0].cause === 'failing');
  expect(failing.map(({ id }) => id)).toContain('window.script.odd');
});

test('handlers and services that may not be read are unknown, and not missing', async () => {
  const { tasks: all, warnings: left } = await surveyed(servers[0], /handlers|config/);
  const causes = all.filter(({ id }) => id.endsWith('.whole')).map(({ findings }) => findings[0].cause);
  expect(new Set(causes)).toEqual(new Set(['unverified', 'unrenderable']));
  expect(left.filter(({ code }) => /unusable|unheard/.test(code))).toEqual([]);
});
