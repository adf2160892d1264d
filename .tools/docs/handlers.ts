/** The kinds of alert handlers, from the definitions in member/handlers. */
import { present } from '../../member/base/errors/assert.ts';
import type { HandlerKind } from '../../member/handlers/handler-kind.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import type { ScriptHandler, ScriptProperty } from '../../member/handlers/script.ts';
import { sectionHeader } from './configuration.ts';
import { exampleFiles } from './handler-examples.ts';
import { handlerNotes, optionMeanings, topicOnly } from './handler-notes.ts';
import { blocks, code, codeBlock, contents, prose, withoutEffect, withoutEmptyColumns } from './markdown.ts';

export function handlersText(): string {
  return blocks(contents(handlerKinds.map(({ kind }) => kind)), ...handlerKinds.map(handlerText));
}

function handlerText(handler: HandlerKind): string {
  const { kind, service, script } = handler;
  const example = exampleFiles(handler);
  const [about, call] = script?.help[script.name] ?? [present(topicOnly[kind], `a description of ${kind}`)];

  const header = service && code(sectionHeader(service.name, service.section));
  const sentences = [
    script === null ? about : prose(about),
    call !== undefined && `In a script, it is ${code(call.replaceAll(/\n */g, ''))}.`,
    service !== undefined && `Its service is ${link(header, `configuration.md#${service.name}`)}.`,
  ].filter((sentence) => sentence !== false);

  return blocks(
    `### ${kind}`,
    sentences.join(' '),
    example.config === null ? '' : codeBlock('toml', example.config),
    codeBlock('yaml', example.handler),
    optionTable(handler),
    handlerNotes[kind] ?? '',
  );
}

const link = (text = '', target: string): string => `[${text}](${target})`;

/** Options that have the name of a service's option, but don't fall back on it. */
const namesakes = ['alerta.timeout', 'pushover.url'];

/** One row for each option with the script's property that sets it, and one for each property that only scripts have. */
function optionTable({ kind, form, script, service }: HandlerKind): string {
  const section = service?.section;
  const properties = script === null ? [] : listProperties(script);

  const optionRows = form.fields.map(({ name, label, help }) => {
    const property = properties.find(({ option }) => option === name);
    const meaning = optionMeanings[`${kind}.${name}`] ?? prose(property?.text ?? help ?? `${label}.`);
    const isOfService = section !== undefined && name in section.fields && name !== section.elementKey;
    const fallback = isOfService && !namesakes.includes(`${kind}.${name}`) ? 'From the service' : '';
    return [
      code(name),
      code(property?.example ?? ''),
      fallback,
      meaning.replace(/,? instead of the configured one/, ''),
    ];
  });

  const shown = new Set(optionRows.map(([, example]) => example));
  const scriptOnly = properties.filter(({ example }) => !shown.has(code(example)));
  const ignored = scriptOnly.filter(({ text }) => text.startsWith('Has no effect'));
  const scriptRows = scriptOnly
    .filter((property) => !ignored.includes(property))
    .map(({ example, text }) => ['', code(example), '', prose(text)]);

  return blocks(
    withoutEmptyColumns(['Option', 'In a script', 'Default', 'Meaning'], [...optionRows, ...scriptRows]),
    withoutEffect(ignored.map(({ example }) => example)),
  );
}

interface Property {
  /** The topic handler's option that it sets. */
  readonly option: string | undefined;
  readonly text: string;
  readonly example: string;
}

function listProperties({ properties, help }: ScriptHandler): readonly Property[] {
  return Object.entries(properties).map(([name, property]) => {
    const [text, example] = present(help[name], `the help for ${name}`);
    return { option: optionSetBy(property), text, example };
  });
}

function optionSetBy(property: ScriptProperty): string | undefined {
  if (property.kind === 'field') return property.option ?? undefined;

  const sampleArguments = property.args.map(() => 'sample');
  return Object.keys(property.set(sampleArguments, {}))[0];
}
