/** The topics, handlers and alerts of a plain run. These handlers never change during it. */
import type { HandlerSpec } from '../alerts/model/event.ts';
import type { SimMember } from './sim-world.ts';

export const stableTopics = ['stable-1', 'stable-2'] as const;
export const stableHandlerNames = ['stable-1/post', 'stable-2/post', 'stable-2/tcp'] as const;

/** These alerts have an event for each point or window (see `workload.ts`). */
export const eventIds = ['cpu:host=a', 'cpu:host=b', 'disk:host=a'] as const;

/** These have `stateChangesOnly()` (see `level-changes.ts`). */
export const changingAlerts = stableTopics.flatMap((topic) =>
  ['db', 'web', 'mail'].map((host) => ({ topic, id: `change:${host}` })),
);
export const pointEveryMs = 400;

export function handlersOf(topic: string): readonly string[] {
  return stableHandlerNames.filter((name) => name.startsWith(`${topic}/`));
}

/** At one receiver, the topics' events with the same ID wait for each other (rule D18). */
export function stableHandlers(hasOneReceiver: boolean): readonly HandlerSpec[] {
  return stableHandlerNames.map((name) => {
    const [topic = '', id = ''] = name.split('/');
    const url = hasOneReceiver ? 'http://inbox' : `http://inbox/${topic}`;
    return { topic, id, kind: 'post', options: { url }, match: '' };
  });
}

/**
 * Whether the member runs, is in a cluster and has all of the topic's handlers. A member that was removed may have
 * started a new cluster that has none.
 */
export function isReady({ member, process }: SimMember, topic: string): boolean {
  return (
    process.state === 'running' &&
    member?.clusterView().state === 'initialized' &&
    member.handlers.list(topic).length === handlersOf(topic).length
  );
}
