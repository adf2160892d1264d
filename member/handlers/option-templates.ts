/** Templates in handler options, and the event data available to them (`alert.TemplateData` in Kapacitor 1.5.4). */
import { err, ok, type Result } from '../base/errors/result.ts';
import type { JsonValue } from '../base/cores/store.ts';
import type { TimeZone } from '../base/time/time-zone.ts';
import { compileTemplate, renderTemplate, type TemplateOptions } from '../template/template.ts';
import {
  anyMap,
  GoDuration,
  goStruct,
  GoTime,
  stringMap,
  type GoStruct,
  type TemplateValue,
} from '../template/value.ts';
import type { JsonObject } from './json-parts.ts';
import type { LinkedEvent } from './linked-event.ts';
import type { OutgoingRequest } from './ports.ts';

/**
 * The source text of each template, keyed by the name that Go-style error messages use for that template. In a list or
 * a map, each string is a template, and other values are kept.
 */
type Texts = Readonly<Record<string, string | readonly string[] | JsonObject>>;
type Rendered<T extends Texts> = {
  readonly [Name in keyof T]: T[Name] extends string
    ? string
    : T[Name] extends readonly string[]
      ? readonly string[]
      : JsonObject;
};
type Render = (data: GoStruct) => Result<JsonValue, string>;

/**
 * Compiles the templates, and returns a function that builds the request for an event. That function renders all the
 * templates and calls `build` with the rendered texts, the event and any further arguments.
 */
export function withTemplates<const T extends Texts, Rest extends unknown[]>(
  texts: T,
  zone: TimeZone,
  build: (rendered: Rendered<T>, event: LinkedEvent, ...rest: Rest) => Result<OutgoingRequest, string>,
): Result<(event: LinkedEvent, ...rest: Rest) => Result<OutgoingRequest, string>, string> {
  const compiled = new Map<string, Render>();
  for (const [name, text] of Object.entries(texts)) {
    const render = compileOption(text, { name, html: false, zone });
    if (!render.ok) return render;
    compiled.set(name, render.value);
  }
  return ok((event, ...rest) => {
    const data = goStruct('alert.TemplateData', eventTextFields(event)).withExtra('Link', event.link ?? '');
    const rendered: Record<string, JsonValue> = {};
    for (const [name, render] of compiled) {
      const value = render(data);
      if (!value.ok) return err(`template of ${name}: ${value.error}`);
      rendered[name] = value.value;
    }
    // The cast is safe, because each option keeps its shape.
    return build(rendered as Rendered<T>, event, ...rest);
  });
}

function compileOption(value: Texts[string], options: TemplateOptions): Result<Render, string> {
  if (typeof value === 'string') {
    const template = compileTemplate(value, options);
    return template.ok ? ok((data) => renderTemplate(template.value, data)) : template;
  }
  const keys = Object.keys(value);
  const parts = mapAll(Object.values<JsonValue>(value), (part): Result<Render, string> =>
    typeof part === 'string' ? compileOption(part, options) : ok(() => ok(part)),
  );
  if (!parts.ok) return parts;
  return ok((data) => {
    const all = mapAll(parts.value, (render) => render(data));
    if (!all.ok || Array.isArray(value)) return all;
    return ok(Object.fromEntries(keys.map((key, index) => [key, all.value[index] ?? null])));
  });
}

/** Converts each item, and stops at the first error. */
function mapAll<A, B>(items: readonly A[], convert: (item: A) => Result<B, string>): Result<readonly B[], string> {
  const values: B[] = [];
  for (const item of items) {
    const result = convert(item);
    if (!result.ok) return result;
    values.push(result.value);
  }
  return ok(values);
}

export function eventTextFields(event: LinkedEvent): Record<string, TemplateValue> {
  return {
    ID: event.id,
    Message: event.message,
    Level: event.level,
    Time: new GoTime(event.timeNs),
    Duration: new GoDuration(event.durationNs),
    Name: event.name,
    TaskName: event.task,
    Group: event.group,
    Tags: stringMap(event.tags),
    Fields: anyMap(event.fields),
    Details: event.details,
    Recoverable: event.recoverable,
  };
}
