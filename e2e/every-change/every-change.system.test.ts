/** A few cells of the table, each of which needs one of the safeguards. The nightly test plays all rows. */
import { expect, test } from 'vitest';
import { usualDraws } from './draws.ts';
import { play } from './play.ts';
import { plainWiring } from './table.ts';

test.each(
  [
    // An edit never disables.
    ['limit', 'apply', {}],
    ['limit', 'apply', { isShared: false }, 'kill the client', 1],
    ['vars', 'define', {}, 'lose the response', 0],
    ['template with vars', 'apply', { hasWindow: true }],
    ['template with vars', 'rollout', {}, 'kill the client', 2],
    ['template with vars', 'rollout', {}, 'kill the member', 1],
    ['rollback', 'rollout', {}, 'begin an outage', 2],
    ['rollback', 'apply', {}, 'kill the member', 0],
    ['limit', 'Chronograf', {}, 'kill the member', 0],
    // A rename has no gap, and the new task takes the alerts over.
    ['rename', 'apply', {}],
    ['rename', 'apply', { route: 'direct' }, 'kill the member', 2],
    ['rename', 'apply', {}, 'lose the response', 6],
    ['rename', 'apply', { route: 'publish', isSilenced: true }],
    ['rename back', 'rollout', { route: 'direct', hasTwin: true }, 'kill the client', 1],
    // A handler stays until it has delivered.
    ['delete', 'apply', { pager: 'is down' }],
    ['delete', 'apply', { route: 'group' }],
    ['topic', 'apply', { isShared: false }, 'kill the member', 2],
    ['undo', 'apply', {}, 'kill the member', 2],
    ['rename back', 'apply', {}, 'kill the member', 6],
    // What an interruption has left is named.
    ['delete', 'apply', {}, 'kill the client', 2],
    ['topic', 'intent', {}, 'lose the response', 13],
    // The app's engine.
    ['limit', 'intent', { isShared: false }, 'lose the response', 1],
    ['alert ID', 'intent', {}],
    ['destination', 'intent', {}, 'kill the client', 2],
    ['destination', 'intent', {}, 'lose the response', 2],
    ['topic', 'intent', { pager: 'refuses' }],
    ['rename', 'intent', { isSilenced: true }, 'lose the response', 2],
    ['rename back', 'intent', { route: 'script', isShared: false }],
    ['delete', 'intent', { route: 'script' }, 'kill the client', 2],
    ['undo', 'intent', {}, 'begin an outage', 2],
    // A forwarded alert is judged by its source.
    ['limit', 'apply', { route: 'publish' }],
    ['alert ID', 'apply', { route: 'aggregate' }],
    ['undo', 'rollout', { route: 'script' }, 'kill the client', 1],
    // No answer loses a page.
    ['rename', 'intent', { pager: 'is down', unfinished: 'anyway' }],
    ['rename', 'intent', { route: 'script', pager: 'is down' }],
    ['delete', 'intent', { alerts: 'keep', isDiskFull: true }],
    ['topic', 'apply', { route: 'direct', behindTopics: 'one receiver', isDiskFull: true }],
    ['rename back', 'intent', { hasGlobal: true, isShared: false }],
    ['destination', 'apply', { route: 'script', isShared: false }],
    // Somebody else's rule stays.
    ['delete', 'intent', { overtaken: 'before the repeat' }, 'kill the client', 2],
    ['limit', 'intent', { overtaken: 'while asked' }],
  ].map(([change, client, choices, kind, at]) => ({ change, client, choices, interruption: kind && { kind, at } })),
)('no page is lost in $change by $client, with $choices and $interruption', async ({ choices, ...cell }) => {
  const { alerts = 'end', unfinished = 'retry', overtaken = 'never', isDiskFull = false, ...wiring } = choices;
  const draws = { answers: { ...usualDraws.answers, alerts, unfinished }, overtaken, isDiskFull };

  const { violations, requestCount } = await play({ ...cell, ...draws, wiring: { ...plainWiring, ...wiring } });
  expect(violations).toEqual([]);
  expect(requestCount).toBeGreaterThan(cell.interruption?.at ?? (overtaken === 'while asked' ? -1 : 0));
});
