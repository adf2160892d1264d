/** Tells which alerts can reach a topic, for the checks of its handlers. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { grouped } from '../../base/values/grouped.ts';
import type { AlertSource } from '../../health/routes/outline.ts';
import { listOf, textOf } from '../json-parts.ts';
import { arrivalsFrom, passesOn, wiringOf } from '../routes/routes.ts';
import { passing } from './handler-traps.ts';
import { anyAlert, MatchOutcome } from './match-outcome.ts';
import { fedTopics, optionOf } from './routes.ts';

/** Returns a function that gives a topic's sources. `direct` gives those of the tasks. Empty means that none is known. */
export function topicSources(
  handlers: readonly HandlerSpec[],
  direct: (topic: string) => readonly AlertSource[],
): (topic: string) => readonly AlertSource[] {
  const forwarding = handlers.filter(passesOn);
  const [wiring, outcomes] = [
    wiringOf(forwarding),
    new Map(forwarding.map((one) => [one, new MatchOutcome(one.match)])),
  ];
  const through = (spec: HandlerSpec, source: AlertSource): AlertSource | undefined =>
    passing(spec, outcomes.get(spec) ?? new MatchOutcome(spec.match), [source]).map((got) => madeBy(spec, got))[0];
  const passedOn = new Map<string, AlertSource[]>();
  const fed = new Set(forwarding.flatMap(fedTopics));
  for (const topic of new Set(
    forwarding.map((one) => one.topic).sort((a, b) => Number(fed.has(a)) - Number(fed.has(b))),
  )) {
    // Tasks from elsewhere may feed a topic that nothing known feeds.
    const own = direct(topic).length > 0 || passedOn.has(topic) ? direct(topic) : [anyAlert];
    for (const arrival of own.flatMap((source) => arrivalsFrom(topic, source, wiring, through).slice(1)))
      passedOn.set(arrival.topic, [...(passedOn.get(arrival.topic) ?? []), arrival.source]);
  }
  return (topic) => [...new Set([...direct(topic), ...merged(passedOn.get(topic) ?? [])])];
}

/** A group or a summary is one source, whatever it collects. */
function merged(sources: readonly AlertSource[]): readonly AlertSource[] {
  return [...grouped(sources, (one) => (one.task === '' ? `${one.from} ${one.name}` : one)).values()].flatMap((all) =>
    all
      .slice(0, 1)
      .map((first) =>
        all.length === 1
          ? first
          : { ...first, levels: anyAlert.levels.filter((level) => all.some(({ levels }) => levels.includes(level))) },
      ),
  );
}

function madeBy(spec: HandlerSpec, got: AlertSource): AlertSource {
  if (spec.kind === 'publish') return got;
  const own = { from: `the ${spec.kind} handler ${spec.id}`, task: '' };
  if (spec.kind === 'aggregate') return { ...got, ...own, name: '', tags: [], fields: [], isSentOnce: false };
  // An alert stays in its group until it recovers, whatever its level is then.
  const levels = got.levels.includes('CRITICAL')
    ? anyAlert.levels
    : anyAlert.levels.filter((level) => level !== 'CRITICAL' || spec.match !== '');
  return { ...own, levels, name: spec.topic, tags: listOf(optionOf(spec, 'by')).map(textOf), fields: ['count'] };
}
