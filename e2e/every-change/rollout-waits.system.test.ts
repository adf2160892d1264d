/** A rollout deletes a rule's handler while its pager is down. What waits there must still arrive. */
import { describe, expect, test } from 'vitest';
import { createTask } from '../../member/api/routes/tasks.ts';
import { clearEvent, createHandler, listHandlers } from '../../member/api/routes/topics.ts';
import { clients } from './clients.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const wiring = { route: 'by task name' };

describe.for([
  [1, false],
  [3, true],
])('%i members, shared: %s', (shape) => {
  /** The host a recovers and b fails while the pager is in this state. Then the change is rolled out. */
  async function rollOut([from, to], pager) {
    const { site, send } = await openEngine(...shape);
    await send(createHandler('ops', ruleHandlerOf(from)));
    await send(createTask(taskOf(from, wiring)));
    await site.pass(5_000);
    site.fail('a');
    await site.pass(5_000);
    site.pager = pager;
    site.recover('a');
    site.fail('b');
    await site.pass(5_000);

    const said = [];
    const members = site.names.map((name) => ({ name, api: site.client(name) }));
    await site.finish(clients.rollout.run({ site, wiring, from, to, members, said, rollsBack: false }));
    site.pager = 'accepts';
    await site.pass(90_000);

    const told = (id) => site.pages.filter(({ event }) => event.id === id).map(({ event }) => event.level);
    const { handlers } = await send(listHandlers('ops'));
    return {
      site,
      send,
      told,
      said: said.join('\n'),
      a: told('job:a'),
      b: told('job:b'),
      handlers: handlers.map(({ id }) => id),
    };
  }

  test.for(['rename', 'delete'])('%s keeps the handler, and says so', async (change) => {
    const { said, a, b } = await rollOut(changes[change], 'is down');

    expect({ a, b }).toEqual({ a: ['CRITICAL', 'OK'], b: ['CRITICAL'] });
    expect(said).toContain('The handler ops/rule-jobs stays, because it is still trying to send.');
  });

  test("a deleted rule's handler stays for the clear that the rollout advises", async () => {
    const { site, send, told, said } = await rollOut(changes.delete, 'accepts');
    expect(said).toContain('send OK with kapacitor clear');

    await send(clearEvent('ops', 'job:b'));
    await site.pass(5_000);
    expect(told('job:b')).toEqual(['CRITICAL', 'OK']);
  });

  test('a handler that has delivered is deleted', async () => {
    const { handlers } = await rollOut(changes.rename, 'accepts');
    expect(handlers).toEqual(['rule-builds']);
  });
});
