/** Lists everything that a cluster sends to, and the tasks whose alerts get there. This module has no side effects. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { chosenEntry } from '../../../../member/handlers/assumed-services.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import { handlerKind, handlerKinds } from '../../../../member/handlers/registry.ts';
import { inlineSpecs } from '../../../../member/handlers/routes/inline-specs.ts';
import { routesOf, wiringOf } from '../../../../member/handlers/routes/routes.ts';
import type { Outline } from '../../../../member/health/routes/outline.ts';
import { isSending } from '../../../../member/health/routes/route.ts';
import { outlineOf } from '../../../../member/pipeline/outline/outline.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import type { Entry } from '../../../shared/services/entries.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { isLocal } from './destination.ts';

export interface Setup {
  readonly tasks: readonly Pick<ListedTask, 'id' | 'script' | 'vars'>[];
  readonly handlers: readonly HandlerSpec[];
  readonly entries: readonly Entry[];
}

export interface Receiver {
  readonly kind: string;
  /** The entry in the configuration. Empty for the default one. */
  readonly entry: string;
  /** Such as `Slack, #ops`. It has no secrets. */
  readonly name: string;
  /** Such as `the handler chat of cpu-alerts`. */
  readonly origin: string;
  /** False if a script names it. */
  readonly isOfTopic: boolean;
  readonly tasks: readonly string[];
  /** False only if it is certainly on this computer. A secret address may be anywhere. */
  readonly mayLeave: boolean;
}

/** The kinds of handlers that the configuration adds to every alert node. */
export function globalKinds(entries: readonly Entry[]): readonly { readonly kind: string }[] {
  const global = entries.filter(({ options }) => options['global'] === true && options['enabled'] !== false);
  return handlerKinds.filter(({ service }) => global.some(({ section }) => section === service?.name));
}

export function receiversOf({ tasks, handlers, entries }: Setup): readonly Receiver[] {
  const globals = globalKinds(entries);
  const wiring = wiringOf(handlers, { globals: globals.map(({ kind }) => kind), obstacle: () => null });
  const scripts = tasks.map(({ id, script, vars }) => ({ id, outline: outlineOf(id, script, { vars: varsOf(vars) }) }));

  // A route leads from a task's alert node, `via` one or more handlers, to a receiver. Its `levels` take that way.
  const routes = scripts.flatMap(({ outline }) => routesOf(outline, wiring)).filter(isSending);

  const tasksReaching = ({ topic, id }: HandlerSpec): readonly string[] =>
    routes
      .filter(({ via, levels }) => levels.length > 0 && via.at(-1)?.topic === topic && via.at(-1)?.handler === id)
      .map(({ task }) => task);

  const ofTopics = handlers.flatMap((handler) => handlerReceiver(handler, tasksReaching(handler)) ?? []);
  const ofScripts = scripts.flatMap(({ id, outline }) => scriptReceivers(id, outline, globals));

  const receivers = withoutRepeats([...ofTopics, ...ofScripts]);
  if (!hasLocalMailServer(entries)) return receivers;
  return receivers.map((receiver) => (receiver.kind === 'smtp' ? { ...receiver, mayLeave: false } : receiver));
}

function withoutRepeats(receivers: readonly Receiver[]): readonly Receiver[] {
  const keyOf = ({ origin, name, entry }: Receiver): string => `${origin} ${name} ${entry}`;
  return [...new Map(receivers.map((receiver) => [keyOf(receiver), receiver])).values()];
}

function hasLocalMailServer(entries: readonly Entry[]): boolean {
  const host = entries.find(({ section }) => section === 'smtp')?.options['host'];
  return typeof host === 'string' && isLocal(host);
}

function scriptReceivers(task: string, outline: Outline, globals: ReturnType<typeof globalKinds>): Receiver[] {
  const source = { origin: `the task ${task}`, isOfTopic: false, tasks: [task] };
  const unknown = (name: string): Receiver => ({ ...source, name, kind: '', entry: '', mayLeave: true });
  if (outline.known === 'nothing') return [unknown('Whatever its unreadable script names')];

  const handlers = outline.alerts.flatMap((alert) => inlineSpecs(alert.handlers, globals, ''));
  const posts = outline.outputs.filter(({ kind }) => kind === 'httpPost');
  return [
    ...handlers.flatMap((handler) => toReceiver(handler, source) ?? []),
    ...posts.map(() => unknown('The address of an httpPost node')),
  ];
}

/** The receiver of a topic's handler. Null if it only passes alerts on to other topics. */
export function handlerReceiver(handler: HandlerSpec, tasks: readonly string[]): Receiver | null {
  const origin = `the handler ${handler.id} of ${handler.topic}`;
  return toReceiver(handler, { origin, isOfTopic: true, tasks: [...new Set(tasks)] });
}

function toReceiver(handler: HandlerSpec, source: Pick<Receiver, 'origin' | 'isOfTopic' | 'tasks'>): Receiver | null {
  const { kind } = handler;
  const definition = handlerKind(kind);
  const onlyPassesOn = definition?.role === null;
  if (onlyPassesOn) return null;

  const options = handler.options ?? {};
  const entry = chosenEntry(handler);
  const address = kind === 'tcp' ? `tcp://${textOf(options['address'])}` : textOf(options['url']);
  const hasAddress = (kind === 'post' || kind === 'tcp') && entry === '' && URL.canParse(address);

  const title = definition?.form.title ?? kind;
  const name = hasAddress ? `${title} to ${new URL(address).host}` : (definition?.form.about(options) ?? title);
  const isHere = kind === 'log' || kind === 'exec' || (hasAddress && isLocal(address));
  return { ...source, kind, entry, name, mayLeave: !isHere };
}
