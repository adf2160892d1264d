/** Formats tasks and templates for the API. */
import { mapValues } from '../../alerts/wire/events.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { taskBody, templateBody } from '../../api/routes/tasks.ts';
import { byteOrder } from '../../base/go/byte-order.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import type { DotView, RunStats } from '../../pipeline/run.ts';
import { unalignedWarning } from '../../pipeline/unaligned.ts';
import { defineTask } from '../../tasks/change-task.ts';
import { defineTemplate } from '../../tasks/change-template.ts';
import { wireVars } from '../../tasks/task-vars.ts';
import type { Task, Template } from '../../tasks/task.ts';
import type { ScriptValue } from '../../tick/evaluate/value.ts';
import type { Var } from '../../tick/evaluate/vars.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import type { ScriptPrinter, ViewContext } from '../../services/tasks/task-api.ts';

export interface ViewOptions {
  readonly scriptFormat: 'formatted' | 'raw';
  readonly dotView: DotView;
}

const zeroTime = '0001-01-01T00:00:00Z';

/** A declared body, with the link to itself that Kapacitor adds. */
export type Linked<Body> = Body & { readonly link: GoJson };

export function selfLink(href: string): GoJson {
  return { rel: 'self', href };
}

type SentTask = Sent<typeof taskBody>;
type AddedField = 'members' | 'warnings' | 'last-errors';
type Getter<Item, Definition, Value = GoJson> = (
  item: Item,
  shown: ViewContext & ViewOptions & { readonly define: () => Definition },
) => Value;

/** A getter for each declared field of a task or template, in the order the API prints them. */
type Values<Item, Definition, Body> = {
  readonly [Field in keyof Required<Body>]: Getter<
    Item,
    Definition,
    Field extends 'link' | 'vars' | 'dot' ? GoJson : Body[Field]
  >;
};

type TaskDefinition = ReturnType<typeof defineTask>;
type TemplateDefinition = ReturnType<typeof defineTemplate>;

const taskValues: Values<Task, TaskDefinition, Omit<SentTask, AddedField | 'template-id' | 'health' | 'receivers'>> = {
  link: ({ id }) => selfLink(`/kapacitor/v1/tasks/${id}`),
  id: ({ id }) => id,
  type: ({ type }) => type,
  dbrps: ({ dbrps }) => dbrps.map(({ db, rp }) => ({ db, rp })),
  script: shownScript,
  vars: ({ vars }) => wireVars(vars),
  dot({ id }, { runner, dotView, define }) {
    if (runner.isExecuting(id)) return runner.dot(id, dotView) ?? null;
    const definition = define();
    return definition.ok ? definition.value.dot(id) : null;
  },
  status: ({ status }) => status,
  executing: ({ id }, { runner }) => runner.isExecuting(id),
  error: ({ error }) => error,
  stats({ id }, { runner }) {
    const stats = runner.stats(id);
    return stats === undefined ? null : statsView(stats);
  },
  created: ({ createdNs }) => formatRfc3339(createdNs),
  modified: ({ modifiedNs }) => formatRfc3339(modifiedNs),
  'last-enabled': ({ lastEnabledNs }) => (lastEnabledNs === null ? zeroTime : formatRfc3339(lastEnabledNs)),
};

/** The fields that Kapacitor 1.5.4 lacks. They are left out while they are empty, and lists have them only on request. */
const addedValues: Values<Task, TaskDefinition, Pick<SentTask, AddedField>> = {
  members: ({ members }) => (members.length === 0 ? undefined : members),
  warnings(_task, { isClustered, define }) {
    const definition = isClustered() ? define() : undefined;
    const unaligned = definition?.ok === true ? definition.value.unaligned : [];
    return unaligned.length === 0 ? undefined : unaligned.map(unalignedWarning);
  },
  'last-errors'({ id }, { runner }) {
    const errors = (runner.stats(id)?.nodes ?? []).flatMap(({ name, values, lastError, neverFound }) => {
      if (lastError === undefined) return [];
      const { message, error, timeNs } = lastError;
      const shown = { message, error, count: values['errors'], time: formatRfc3339(timeNs) };
      return [[name, neverFound === undefined ? shown : { ...shown, 'never-found': neverFound }] as const];
    });
    return errors.length === 0 ? undefined : Object.fromEntries(errors);
  },
};
const allValues: Readonly<Record<string, Getter<Task, TaskDefinition>>> = { ...taskValues, ...addedValues };

const templateValues: Readonly<Record<string, Getter<Template, TemplateDefinition>>> = {
  link: ({ id }) => selfLink(`/kapacitor/v1/templates/${id}`),
  id: ({ id }) => id,
  type: ({ type }) => type,
  script: shownScript,
  vars(_template, { define, language }) {
    const definition = define();
    return definition.ok ? declaredVars(definition.value.declaredVars, language) : null;
  },
  dot({ id }, { define }) {
    const definition = define();
    return definition.ok ? definition.value.dot(id) : null;
  },
  error: () => '',
  created: ({ createdNs }) => formatRfc3339(createdNs),
  modified: ({ modifiedNs }) => formatRfc3339(modifiedNs),
} satisfies Values<Template, TemplateDefinition, Sent<typeof templateBody>>;

export const taskFields: readonly string[] = Object.keys(allValues);
export const usualTaskFields: readonly string[] = Object.keys(taskValues);
export const templateFields: readonly string[] = Object.keys(templateValues);
/** The default fields for template lists. Variables are included only on request, as in 1.5.4. */
export const usualTemplateFields: readonly string[] = templateFields.filter((field) => field !== 'vars');

export function taskField(task: Task, field: string, options: ViewOptions, context: ViewContext): GoJson {
  return allValues[field]?.(task, { ...context, ...options, define: () => taskDefinition(task, context) });
}

export function templateField(template: Template, field: string, options: ViewOptions, context: ViewContext): GoJson {
  const define = () => templateDefinition(template, context);
  return templateValues[field]?.(template, { ...context, ...options, define });
}

export function taskView(task: Task, options: ViewOptions, context: ViewContext): GoJson {
  const definition = taskDefinition(task, context);
  const values = mapValues(allValues, (valueOf) => valueOf(task, { ...context, ...options, define: () => definition }));
  const { link, id, ...rest } = values;
  return {
    link,
    id,
    'template-id': task.templateId,
    ...rest,
    dot: rest['dot'] ?? '',
    error: definition.ok ? task.error : definition.error.message,
    stats: rest['stats'] ?? {},
  } satisfies Partial<Record<keyof SentTask, GoJson>>;
}

export function templateView(template: Template, options: ViewOptions, context: ViewContext): GoJson {
  const definition = templateDefinition(template, context);
  const define = () => definition;
  const values = mapValues(templateValues, (valueOf) => valueOf(template, { ...context, ...options, define }));
  const error = definition.ok ? '' : definition.error.message;
  return { ...values, vars: values['vars'] ?? {}, dot: values['dot'] ?? '', error };
}

function taskDefinition({ script, vars }: Task, { language, nowNs }: ViewContext) {
  return defineTask(script, vars, { language, nowNs: nowNs() });
}

function templateDefinition({ script }: Template, { language, nowNs }: ViewContext) {
  return defineTemplate(script, { language, nowNs: nowNs() });
}

export function statsView(stats: Pick<RunStats, 'throughput' | 'nodes'>): SentTask['stats'] {
  const nodes: Record<string, Record<string, number>> = {};
  for (const node of [...stats.nodes].sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const values = Object.entries(node.values).sort(([a], [b]) => (a < b ? -1 : 1));
    nodes[node.name] = Object.fromEntries(values);
  }
  return { 'task-stats': { throughput: stats.throughput }, 'node-stats': nodes };
}

function shownScript(
  { script }: { readonly script: string },
  { scriptFormat, language }: ViewContext & ViewOptions,
): string {
  if (scriptFormat === 'raw') return script;
  const formatted = language.format(script);
  return formatted.ok ? formatted.value : script;
}

/**
 * The variables that a script declares. Required variables have a null value, and lambdas and patterns are shown as
 * strings.
 */
function declaredVars(vars: ReadonlyMap<string, Var>, printer: ScriptPrinter): GoJson {
  const view: Record<string, GoJson> = {};
  for (const [name, { type, value, description }] of [...vars].sort(([a], [b]) => byteOrder(a, b)))
    view[name] = { type, value: value === undefined ? null : valueView(value, printer), description };
  return view;
}

function valueView(value: ScriptValue, printer: ScriptPrinter): GoJson {
  switch (value.type) {
    case 'lambda':
      return printer.lambdaText(value.value);
    case 'list':
      return value.value.map((item) => ({ type: item.type, value: valueView(item, printer), description: '' }));
    case 'star':
      // This is how Kapacitor 1.5.4 prints the `*` value.
      return { typeOf: 'star' };
    case 'reference':
    case 'object':
    case 'function':
    case 'nil':
      return null;
    default:
      return value.value;
  }
}
