/** Names the receivers that a task's alerts reach. This module has no side effects. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { ReportedReceiver } from '../../../../member/api/task-health.ts';
import { inlineTopicName, taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import { inlineSpecs } from '../../../../member/handlers/routes/inline-specs.ts';
import { routesOf, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { topicsIn, type Outline } from '../../../../member/health/routes/outline.ts';
import { isSending, roleRank } from '../../../../member/health/routes/route.ts';
import { kindTitle, receiverWords } from '../../../shared/alerts/receiver-words.ts';

export interface TaskReceiver {
  readonly handler: HandlerSpec;
  /** The service, such as `Slack`. */
  readonly title: string;
  /** The channel, mail address or host, or else the service. It has no secret. */
  readonly name: string;
}

export interface Sending {
  /** Pagers come first. */
  readonly receivers: readonly TaskReceiver[];
  /** Stands in for the receivers if none is known, or follows them if there may be more. */
  readonly note: string | null;
  /** The topics whose handlers decide this. */
  readonly topics: readonly string[];
}

/** Follows a script's alerts through the handlers. `inbox` is the host and port of a lab's inbox. */
export function findSending(outline: Outline, wiring: Wiring, inbox: string | null): Sending {
  if (outline.known === 'nothing')
    return { receivers: [], topics: [], note: outline.why === 'hidden' ? 'Hidden' : 'Unknown' };

  // A route leads from an alert node, `via` handlers, to its `end`. One that only OKs take doesn't count.
  const routes = routesOf(outline, wiring).filter(({ levels }) => levels.some((level) => level !== 'OK'));
  const topics = topicsOnTheWay(outline, routes);

  const globals = (wiring.services?.globals ?? []).map((kind) => ({ kind }));
  const scriptHandlers = outline.alerts.flatMap((alert) =>
    inlineSpecs(alert.handlers, globals, inlineTopicName(outline.task, alert.node)),
  );
  const handlers = [...scriptHandlers, ...topics.flatMap((topic) => wiring.handlersOf(topic) ?? [])];

  const receivers = receiversAtEnds(routes, handlers, inbox);
  const withNote = (note: string | null): Sending => ({ topics, receivers, note });

  if (routes.some(({ end }) => end.kind === 'unread')) return withNote('Not read yet');
  if (receivers.length > 0) return withNote(null);
  if (outline.alerts.length === 0) return withNote('Raises no alerts');

  // The configuration may add a handler to every task, so it takes the `services` to say that nobody gets the alerts.
  return withNote(wiring.services === null ? 'No handler' : 'Nobody');
}

type Routes = ReturnType<typeof routesOf>;

/** The named topics that the alerts pass, without those of a script's own handlers. */
function topicsOnTheWay(outline: Outline, routes: Routes): readonly string[] {
  const topics = new Set(topicsIn(outline));

  for (const { via, end } of routes) {
    for (const { topic } of via) topics.add(topic);
    if (end.kind !== 'destination') topics.add(end.topic);
  }

  return [...topics].filter((topic) => taskOfTopic(topic) === undefined);
}

/** Each receiver once, with pagers first. */
function receiversAtEnds(routes: Routes, handlers: readonly HandlerSpec[], inbox: string | null): TaskReceiver[] {
  const sending = routes.filter(isSending);
  sending.sort((a, b) => roleRank(b.end.destination.role) - roleRank(a.end.destination.role));

  const receivers = new Map<string, TaskReceiver>();

  for (const { via } of sending) {
    const last = via.at(-1);
    const handler = handlers.find(({ topic, id }) => topic === last?.topic && id === last.handler);
    if (handler === undefined) continue;

    const receiver = describeReceiver(handler, inbox);
    receivers.set(`${receiver.title} ${receiver.name}`, receiver);
  }

  return [...receivers.values()];
}

/** For a hidden script. A member tells only the kinds of its receivers. */
export function describeReported(reported: readonly ReportedReceiver[]): Sending {
  const byKind = new Map<string, TaskReceiver>();
  for (const { topic, handler: id, kind } of reported) {
    const title = kindTitle(kind);
    byKind.set(kind, { handler: { id, topic, kind, options: null, match: '' }, title, name: title });
  }

  return { receivers: [...byKind.values()], note: byKind.size === 0 ? 'Nobody' : null, topics: [] };
}

export function describeReceiver(handler: HandlerSpec, inbox: string | null): TaskReceiver {
  const options = handler.options ?? {};
  const { title, target } = receiverWords(handler);

  const url = handler.kind === 'post' ? textOf(options['url']) : '';
  if (URL.canParse(url)) {
    const { host } = new URL(url);
    const name = host === inbox ? 'Inbox' : host;
    return { handler, title: name, name };
  }

  const hasUsefulTarget = ['slack', 'smtp', 'post'].includes(handler.kind) && target !== '';
  return { handler, title, name: hasUsefulTarget ? target.replace(/^#/, '') : title };
}
