/** A rule returns to a topic in which it has left an open alert. One pager is behind both topics. */
import { describe, expect, test } from 'vitest';
import { createTask, replaceTask } from '../../member/api/routes/tasks.ts';
import { createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, taskOf } from './rules.ts';

const [first] = changes.topic;
const pager = { id: 'pager', kind: 'post', match: '', options: { url: first.url } };
const inTopic = (topic, limit = first.limit) => taskOf({ ...first, topic, limit }, { route: 'direct' });

describe.for([
  [1, false],
  [3, false],
  [3, true],
])('%i members, shared: %s', (shape) => {
  async function firing(task = inTopic('ops')) {
    const { site, send, members } = await openEngine(...shape);
    for (const topic of ['ops', 'night']) await send(createHandler(topic, pager));
    for (const member of members) await send(createTask(task), member);
    await site.pass(5_000);
    site.fail('a');
    await site.pass(5_000);

    const define = async (next) => {
      for (const member of members) await send(replaceTask('jobs', next), member);
      await site.pass(10_000);
    };
    const recover = async () => {
      site.recover('a');
      await site.pass(10_000);
    };
    return { site, define, recover, told: () => site.pages.map(({ event }) => event.level[0]).join('') };
  }

  test('a fault at its first evaluation pages once', async () => {
    const { site, define, recover, told } = await firing();
    await define(inTopic('night'));
    await recover();
    site.mute('a');
    await define(inTopic('ops'));
    expect(told()).toBe('CCO');

    site.fail('a');
    await site.pass(10_000);
    expect(told()).toBe('CCOC');

    await define(inTopic('ops', 20));
    await recover();
    expect(told()).toBe('CCOCO');
  });

  test('a fault that has begun in the other topic pages in this one', async () => {
    const { site, define, recover, told } = await firing();
    await define(inTopic('night'));
    await recover();
    site.fail('a');
    await site.pass(5_000);
    await define(inTopic('ops'));
    expect(told()).toBe('CCOCC');
  });

  test('a healthy host gets no page', async () => {
    const { define, recover, told } = await firing();
    await define(inTopic('night'));
    await recover();
    await define(inTopic('ops'));
    expect(told()).toBe('CCOO');
  });

  test('a fault that has lasted throughout does not page again', async () => {
    const { define, told } = await firing();
    await define(inTopic('night'));
    await define(inTopic('ops'));
    expect(told()).toBe('CC');
  });

  test('an edit repeats nothing if the script sends the ID to both topics', async () => {
    const withTwo = (limit) => {
      const task = inTopic('ops', limit);
      const late = `stream|from().measurement('job').groupBy('host')|stateCount(lambda: "v" > 10)
|alert().id('job:a').warn(lambda: "state_count" > 2).stateChangesOnly().topic('night')`;
      return { ...task, script: `${task.script}\n${late}` };
    };
    const { define, told } = await firing(withTwo(10));
    await define(withTwo(20));
    expect(told()).toBe('CW');
  });
});
