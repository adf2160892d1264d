/** The page about alert handlers, from the definitions in member/handlers. */
import { present } from '../../member/base/assert.ts';
import type { HandlerKind } from '../../member/handlers/handler-kind.ts';
import type { OptionShape } from '../../member/handlers/options.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import type { ScriptHandler } from '../../member/handlers/script.ts';
import { sectionHeader } from './configuration.ts';
import { exampleFiles } from './handler-examples.ts';
import { blocks, code, codeBlock, contents, page, propertyTable, prose, table } from './markdown.ts';

const typeNames: Readonly<Record<OptionShape, string>> = {
  text: 'string',
  lines: 'string',
  flag: 'bool',
  duration: 'duration',
  number: 'number',
  quality: '`at-most-once`, `at-least-once` or `exactly-once`',
  list: 'list of strings',
  map: 'map of strings',
  json: 'list or map',
};

/** The other kinds are described by their help in the script editor. */
const topicOnly: Readonly<Record<string, string>> = {
  aggregate:
    'Collects the events of each interval, and publishes one summary to another topic. The summary is OK if that ' +
    "interval's events are, even while other alerts are open. To page once for many alerts, use [group](#group). " +
    'Only for topics.',
  group:
    'Publishes one alert to another topic for all open alerts that have the same values in some tags. It has their ' +
    'worst level, and is OK once all have recovered. [Sending alerts](../guides/alerts.md#group-a-racks-alerts) has an example. Only for topics.',
  publish: 'Publishes the event to other topics, whose handlers then get it. Only for topics.',
};

export function handlersPage(): string {
  return page(
    'Alert handlers',
    'Each example has up to three parts: the lines for `kapacitor.conf`, a topic handler for ' +
      '`kapacitor define-topic-handler FILE`, and a script with an inline handler. Use either the topic handler or the ' +
      'script. [Sending alerts](../guides/alerts.md) explains the steps. Every topic handler also has the option ' +
      '[`until-ok`](../guides/alerts.md#pages-that-end). A duration is a text such as `30s` or `1d`, or a number of nanoseconds.',
    contents(handlerKinds.map(({ kind }) => kind)),
    ...handlerKinds.map(handlerText),
  );
}

function handlerText(handler: HandlerKind): string {
  const { kind, form, service, script } = handler;
  const example = exampleFiles(handler);
  const about = present(script?.help[script.name]?.[0] ?? topicOnly[kind], `a description of ${kind}`);
  const section =
    service === undefined
      ? ''
      : ` Its configuration is in [${code(sectionHeader(service.name, service.section))}](configuration.md#${service.name}).`;
  const options = form.fields.map(({ name, shape, label, help }) => [
    code(name),
    typeNames[shape],
    prose(propertyHelp(script, name) ?? `${label}. ${help ?? ''}`.trimEnd()),
  ]);
  return blocks(
    `## ${kind}`,
    prose(about) + section,
    example.config === null ? '' : codeBlock('toml', example.config),
    codeBlock('yaml', example.handler),
    table(['option', 'type', 'meaning'], options),
    example.script === null ? '' : codeBlock('js', example.script),
    script === null ? '' : scriptProperties(script),
  );
}

/** The editor's help for the script property that sets this option. It says more than the label in the form. */
function propertyHelp(script: ScriptHandler | null, option: string): string | undefined {
  const [name = ''] =
    Object.entries(script?.properties ?? {}).find(
      ([, property]) => property.kind === 'field' && property.option === option,
    ) ?? [];
  return script?.help[name]?.[0];
}

function scriptProperties({ properties, help }: ScriptHandler): string {
  return propertyTable(
    Object.entries(properties).map(([name, property]) => ({
      name,
      help: help[name],
      ...(property.kind === 'field' ? { args: [property.type] } : { args: property.args, rest: property.rest }),
    })),
  );
}
