/** Says where an alert stopped on its way to a handler, in the words of the history. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { remarksOn, resultText } from '../../../../member/api/history-text.ts';
import type { HandlerResult, HistoryChange } from '../../../../member/api/history.ts';
import { forwardingKinds } from '../../../../member/base/alerts/history-words.ts';
import { fedTopics } from '../../../../member/handlers/check/routes.ts';
import { topicsFrom, wiringOf } from '../../../../member/handlers/routes/routes.ts';
import { isSameSecond, type ExpectedMessage } from '../../script-tests/project-test.ts';
import { nameOfHandler } from './project-run.ts';

const mostNamed = 5;

/** `changes` is the history of the run, and `handlers` are those of the project. */
export function whyNotSent(
  handler: string,
  { id, level, time }: ExpectedMessage,
  changes: readonly HistoryChange[],
  handlers: readonly HandlerSpec[],
): string {
  const topic = handler.slice(0, handler.indexOf('/'));
  const way = topicsBefore(handlers)(topic);
  const isOnWay = (change: HistoryChange): boolean => way.has(change.topic) || change.topic.startsWith(`${topic}:`);
  const ofLevel = changes.filter((change) => change.level === level);
  const named = ofLevel.filter((change) => id === null || change.id === id);
  const near = nearest(named.some(isOnWay) ? named.filter(isOnWay) : named, time);
  const collector = handlers.find(
    (one) =>
      fedTopics(one).some((fed) => way.has(fed)) &&
      (one.kind === 'aggregate' || (one.kind === 'group' && (id ?? `${one.topic}:`).startsWith(`${one.topic}:`))),
  );
  // The alerts that a group collects have other IDs than its own, which ends in their tags.
  const wanted = [
    ...(id?.slice(`${collector?.topic}:${collector?.id}`.length) ?? '').matchAll(/(?:^[^:,]*:|,)([^=,]+)=([^,]+)/g),
  ];
  const collected = ofLevel.filter(
    (change) => change.topic === collector?.topic && wanted.every(([, tag = '', value]) => change.tags[tag] === value),
  );
  const steps = near.length > 0 ? near : nearest(collected, time);
  if (steps.length === 0) {
    const others = [...new Set(ofLevel.map((change) => change.id))];
    const more = others.length > mostNamed ? ', …' : '';
    return id === null || others.length === 0
      ? `no alert became ${level}`
      : `no alert with this ID became ${level}, only ${others.slice(0, mostNamed).join(', ')}${more}`;
  }
  const [first] = steps;
  const isOtherTime = time !== null && first !== undefined && !isSameSecond(first.time, time);
  const resultsOf = (change: HistoryChange) => resultsOnWay(change, handler, way, handlers);
  const story = steps.map((change) => stepText(change, handler, resultsOf(change))).join('; then ');
  const isCollected =
    collector !== undefined &&
    steps.every((change) => change.topic !== topic) &&
    steps.flatMap(resultsOf).some(isForwarded);
  const groupIds = [...new Set(ofLevel.filter((change) => change.topic === topic).map((change) => change.id))];
  const ending = !isCollected
    ? ''
    : groupIds.length > 0
      ? `. The topic ${topic} has this level only for ${groupIds.slice(0, mostNamed).join(', ')}`
      : `. ${nameOfHandler(collector)} had not sent this level by the end of the test; rest lets the clock run on`;
  return `${first?.id ?? ''} became ${level}${isOtherTime ? ` at ${first.time.replace(/\.\d+/, '')}` : ''} ${story}${ending}`;
}

/** Returns a function that gives a topic, and those whose handlers feed it. */
export function topicsBefore(handlers: readonly HandlerSpec[]): (topic: string) => ReadonlySet<string> {
  const [wiring, before] = [wiringOf(handlers), new Map<string, Set<string>>()];
  for (const first of new Set(handlers.map(({ topic }) => topic)))
    for (const topic of topicsFrom(first, wiring))
      before.set(topic, (before.get(topic) ?? new Set([topic])).add(first));
  return (topic) => before.get(topic) ?? new Set([topic]);
}

/** The change that is closest to the time, or else the last one, in each topic that it has reached. */
function nearest(changes: readonly HistoryChange[], time: string | null): readonly HistoryChange[] {
  const wantedMs = time === null ? Number.MAX_SAFE_INTEGER : Date.parse(time);
  const distance = (change: HistoryChange): number => Math.abs(Date.parse(change.time) - wantedMs);
  const [best] = changes.toSorted((a, b) => distance(a) - distance(b));
  const same = changes.filter((one) => one.id === best?.id && one['event-time'] === best['event-time']);
  const isPassedOn = ({ handlers }: HistoryChange): boolean =>
    handlers.some(({ kind, outcome }) => kind === 'publish' && outcome === 'accepted');
  return same.toSorted((a, b) => Number(isPassedOn(b)) - Number(isPassedOn(a)));
}

const isForwarded = ({ kind, outcome }: HandlerResult): boolean => outcome === 'accepted' && forwardingKinds.has(kind);

/** The results of the wanted handler, and of the handlers that lead to it. */
function resultsOnWay(
  change: HistoryChange,
  wanted: string,
  way: ReadonlySet<string>,
  handlers: readonly HandlerSpec[],
): readonly HandlerResult[] {
  return change.handlers.filter((result) => {
    const name = nameOfHandler({ topic: change.topic, id: result.handler, kind: result.kind });
    const spec = handlers.find((one) => nameOfHandler(one) === name);
    return name === wanted || (spec !== undefined && fedTopics(spec).some((fed) => way.has(fed)));
  });
}

function stepText(change: HistoryChange, wanted: string, onWay: readonly HandlerResult[]): string {
  const { topic } = change;
  const results = onWay.map((result) => `${result.handler}: ${resultText(result)}`);
  const remarks = change.handlers.length === 0 ? remarksOn(change) : [];
  const said = [...new Set([...results, ...remarks])];
  return `in the topic ${topic}${said.length === 0 ? `, from which nothing leads to ${wanted}` : `, ${said.join(', ')}`}`;
}
