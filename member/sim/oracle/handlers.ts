/** The handlers of the oracle's runs, besides `alerts/post`, which gets every event. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { Plan } from './plan.ts';
import { twinTasks } from './scripts.ts';

/** The tasks whose alerts are grouped by host. More would keep the groups open all the time. */
export const groupedTasks = ['changes', 'sparse', 'twinM', 'twinP'] as const;

export function handlersOf(plan: Plan): readonly HandlerSpec[] {
  const { taskTopic, hasAggregate, hasGroup, hasPager, actions, obstacle } = plan;
  const post = (topic: string, id: string, match = ''): HandlerSpec => ({
    topic,
    id,
    kind: 'post',
    // Handlers with equal options would be one receiver (rule D54).
    options: { url: `${topic}/${id}` },
    match,
  });
  const passing = (topic: string, kind: string, options: HandlerSpec['options'], match = ''): HandlerSpec => {
    return { topic, id: kind, kind, options, match };
  };
  const grouped = groupedTasks.map((task) => `taskName() == '${task}'`).join(' OR ');
  const group = passing('alerts', 'group', { by: ['h'], topic: 'groups', wait: '2s', interval: '2s' }, grouped);
  const aggregate = passing('alerts', 'aggregate', { id: 'sum', topic: 'sums', interval: '7s' });
  return [
    post('alerts', 'changed', 'changed() == TRUE'),
    post('alerts', 'critical', 'level() == CRITICAL'),
    ...(hasPager
      ? [{ ...post('alerts', 'pager', 'level() == CRITICAL'), options: { url: 'pager', 'until-ok': true } }]
      : []),
    ...(plan.hasOwnHandlers === true ? twinTasks.map((task) => post('alerts', task, `taskName() == '${task}'`)) : []),
    // It only gets what is sent again.
    ...([...actions.values()].some(({ kind }) => kind === 'send-again') ? [post('alerts', 'again', 'FALSE')] : []),
    ...(obstacle === undefined ? [] : [{ ...post('alerts', 'refusing'), options: { url: 'http://refusing' } }]),
    ...(taskTopic === 'raw' ? [passing('raw', 'publish', { topics: ['alerts'] })] : []),
    ...(hasAggregate ? [aggregate, post('sums', 'post')] : []),
    ...(hasGroup ? [group, post('groups', 'post')] : []),
  ];
}
