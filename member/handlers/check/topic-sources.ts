/** Follows alerts through `publish`, `group` and `aggregate` handlers, to tell what can reach a topic. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { AlertSource } from '../../base/routes/outline.ts';
import { listOf, textOf } from '../json-parts.ts';
import { passing } from './handler-traps.ts';
import { anyAlert, MatchOutcome } from './match-outcome.ts';
import { fedTopics, optionOf } from './routes.ts';

/** Returns a function that gives a topic's sources. `direct` gives those of the tasks. Empty means that none is known. */
export function topicSources(
  handlers: readonly HandlerSpec[],
  direct: (topic: string) => readonly AlertSource[],
): (topic: string) => readonly AlertSource[] {
  const known = new Map<string, readonly AlertSource[]>();
  const sourcesOf = (topic: string): readonly AlertSource[] => {
    const before = known.get(topic);
    if (before !== undefined) return before;
    // A cycle finds this.
    known.set(topic, [anyAlert]);
    const passedOn = handlers
      .filter((one) => fedTopics(one).includes(topic))
      .flatMap((one) => {
        const given = sourcesOf(one.topic);
        return madeBy(one, passing(one, new MatchOutcome(one.match), given.length === 0 ? [anyAlert] : given));
      });
    const all = [...new Set([...direct(topic), ...passedOn])];
    known.set(topic, all);
    return all;
  };
  return sourcesOf;
}

function madeBy(spec: HandlerSpec, got: readonly AlertSource[]): readonly AlertSource[] {
  if (spec.kind === 'publish' || got.length === 0) return got;
  const own = {
    from: `the ${spec.kind} handler ${spec.id}`,
    task: '',
    levels: [...new Set(got.flatMap(({ levels }) => levels))],
  };
  if (spec.kind === 'aggregate') return [{ ...got[0], ...own, name: '', tags: [], fields: [], isSentOnce: false }];
  // An alert stays in its group until it recovers, whatever its level is then.
  const levels = got.some((source) => source.levels.includes('CRITICAL'))
    ? anyAlert.levels
    : anyAlert.levels.filter((level) => level !== 'CRITICAL' || spec.match !== '');
  return [{ ...own, levels, name: spec.topic, tags: listOf(optionOf(spec, 'by')).map(textOf), fields: ['count'] }];
}

/** False only if each way from the topic ends at a `match` that selects no open alert of this source. */
export function mayBeSent(handlers: readonly HandlerSpec[], topic: string, source: AlertSource): boolean {
  const reached = new Set([topic]);
  for (const name of reached) {
    const own = handlers.filter((one) => one.topic === name);
    // `unhandled-topic` reports this.
    if (own.length === 0) return true;
    for (const spec of own) {
      const outcome = new MatchOutcome(spec.match);
      if (!source.levels.some((level) => level !== 'OK' && outcome.maySelect(source, level))) continue;
      // A group or a summary may report the alert at the level of another one.
      if (spec.kind !== 'publish') return true;
      for (const fed of fedTopics(spec)) reached.add(fed);
    }
  }
  return false;
}
