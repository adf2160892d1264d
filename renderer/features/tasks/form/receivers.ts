/** Lists everything that a cluster sends to, and the tasks whose alerts get there. This module has no side effects. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { isSending } from '../../../../member/health/routes/route.ts';
import { chosenEntry } from '../../../../member/handlers/assumed-services.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import { handlerKind, handlerKinds } from '../../../../member/handlers/registry.ts';
import { inlineSpecs } from '../../../../member/handlers/routes/inline-specs.ts';
import { routesOf, wiringOf } from '../../../../member/handlers/routes/routes.ts';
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
  const outlines = tasks.map(({ id, script, vars }) => ({
    id,
    outline: outlineOf(id, script, { vars: varsOf(vars) }),
  }));
  const routes = outlines.flatMap(({ outline }) => routesOf(outline, wiring)).filter(isSending);
  const ofTopics = handlers.map((spec) => {
    const own = routes.filter(
      ({ via, levels }) => levels.length > 0 && via.at(-1)?.topic === spec.topic && via.at(-1)?.handler === spec.id,
    );
    return receiverOf(
      spec,
      `the handler ${spec.id} of ${spec.topic}`,
      own.map(({ task }) => task),
    );
  });
  const ofScripts = outlines.flatMap(({ id, outline }) => {
    const other = (name: string): Receiver => ({
      kind: '',
      entry: '',
      name,
      origin: `the task ${id}`,
      tasks: [id],
      mayLeave: true,
    });
    if (outline.known === 'nothing') return [other('Whatever its unreadable script names')];
    return [
      ...outline.alerts
        .flatMap((alert) => inlineSpecs(alert.handlers, globals, ''))
        .map((spec) => receiverOf(spec, `the task ${id}`, [id])),
      ...outline.outputs.filter(({ kind }) => kind === 'httpPost').map(() => other('The address of an httpPost node')),
    ];
  });
  const mailHost = entries.find(({ section }) => section === 'smtp')?.options['host'];
  const isMailLocal = typeof mailHost === 'string' && isLocal(mailHost);
  const all = [...ofTopics, ...ofScripts]
    .filter((one) => one !== null)
    .map((one) => (one.kind === 'smtp' && isMailLocal ? { ...one, mayLeave: false } : one));
  return [...new Map(all.map((one) => [`${one.origin} ${one.name} ${one.entry}`, one])).values()];
}

/** Null for a handler that only passes alerts on to other topics. */
export function receiverOf(spec: HandlerSpec, origin: string, tasks: readonly string[]): Receiver | null {
  const [{ kind }, options, known] = [spec, spec.options ?? {}, handlerKind(spec.kind)];
  if (known?.role === null) return null;
  const entry = chosenEntry(spec);
  const address = kind === 'tcp' ? `tcp://${textOf(options['address'])}` : textOf(options['url']);
  const hasAddress = (kind === 'post' || kind === 'tcp') && entry === '' && URL.canParse(address);
  const title = known?.form.title ?? kind;
  return {
    kind,
    entry,
    name: hasAddress ? `${title} to ${new URL(address).host}` : (known?.form.about(options) ?? title),
    origin,
    tasks: [...new Set(tasks)],
    mayLeave: !(kind === 'log' || kind === 'exec' || (hasAddress && isLocal(address))),
  };
}
