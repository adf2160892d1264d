/** Takes every combination of `every-way.ts` through the functions that the judge, `plan` and the app share. */
import { expect, test } from 'vitest';
import { shortfallsOf } from '../../member/health/routes/reach.ts';
import { isSending } from '../../member/health/routes/route.ts';
import { taskWarningKinds } from '../../member/health/tasks/causes.ts';
import { findIncompleteReceiver } from '../../member/health/tasks/incomplete.ts';
import { summarizeRoutes } from '../../member/health/tasks/receiver-status.ts';
import { routesOf, wiringOf } from '../../member/handlers/routes/routes.ts';
import { outlineOfTask } from '../../member/tasks/outline-task.ts';
import { acts, cellName, globalsOf, obstacleIn, settingsFor, taskOf } from './every-way.ts';

const outlines = new Map();

function outlineIn(setting) {
  const task = taskOf(setting);
  if (!outlines.has(task.script)) outlines.set(task.script, outlineOfTask(task));
  return outlines.get(task.script);
}

const whole = { outline: (outline) => outline, handler: (spec) => spec };

function wiredIn(setting, reading) {
  const outline = reading.outline(outlineIn(setting));
  const services = { globals: globalsOf(setting), obstacle: obstacleIn(setting) };
  return summarizeRoutes(outline, routesOf(outline, wiringOf(setting.handlers.map(reading.handler), services)));
}

/** The cells in which the definitions alone give another finding than they must. */
function wrongCells(act, reading = whole) {
  return settingsFor(act).flatMap((before) => {
    const { reach, unusable } = wiredIn({ ...before, ...act.change(before) }, reading);
    const [shortfall] = shortfallsOf(wiredIn(before, reading).reach, reach);
    const found = unusable.length > 0 ? 'failing' : (shortfall?.kind ?? 'fine');
    return found === (act.isUnforeseen ? 'fine' : act.found(before.companion)[0]) ? [] : cellName(before);
  });
}

const unplanned = acts.filter(({ during }) => during !== 'its own apply');

test.each(unplanned)('the routes of every rule show what happens if $name', (act) => {
  expect(wrongCells(act)).toEqual([]);
});

const named = (name) => acts.find((act) => act.name === name);

test("a reader that ignores a script's handlers fails the table", () => {
  const outline = (own) => ({ ...own, alerts: own.alerts.map((alert) => ({ ...alert, handlers: [] })) });
  expect(wrongCells(named('its service is off'), { ...whole, outline })).toContain('plain, script, none');
});

test('a reader that ignores match fails the table', () => {
  const handler = (spec) => ({ ...spec, match: '' });
  expect(wrongCells(named('a match excludes CRITICAL'), { ...whole, handler })).toContain('plain, topic, none');
});

// Every trouble in the table of acts raises an alert. `handler-incomplete` must not, so it has this test instead.
test('a pager without a key is found in every way to write a rule', () => {
  const unmetNeed = ({ kind }) => (kind === 'pagerduty2' ? 'it has no routing key' : null);

  for (const setting of settingsFor(named('its service is off'))) {
    const services = { globals: globalsOf(setting), obstacle: () => null, unmetNeed };
    const routes = routesOf(outlineIn(setting), wiringOf(setting.handlers, services));
    const found = findIncompleteReceiver({ receivers: routes.filter(isSending).map((route) => ({ route })) });

    expect([cellName(setting), found?.route.end.unmetNeed]).toEqual([cellName(setting), 'it has no routing key']);
  }
});

/** No way to write a rule changes these, so `task-states.system.test.ts` and `rule-cases.ts` play them with one. */
const playedOnce = [
  'data-awaited',
  'data-overdue',
  'heartbeat-stopped',
  'no-data',
  'points-from-1970',
  'query-unanswered',
  'task-disabled',
  'task-idle',
  'task-silenced',
  'task-stopped',
  'topic-unfed',
  'topic-unheard',
];

test('every warning about rules has a row in the table', () => {
  const played = new Set([...acts.map(({ code }) => code), 'handler-incomplete']);
  const missing = Object.keys(taskWarningKinds).filter((code) => !played.has(code));
  expect(missing.sort()).toEqual(playedOnce);
});
