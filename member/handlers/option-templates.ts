/** Templates in handler options, and the event data available to them (`alert.TemplateData` in Kapacitor 1.5.4). */
import { err, ok, type Result } from '../base/result.ts';
import type { TimeZone } from '../base/time-zone.ts';
import type { AlertEvent } from '../alerts/event.ts';
import { compileTemplate, renderTemplate, type Template } from '../template/template.ts';
import { anyMap, GoDuration, goStruct, GoTime, stringMap, type GoStruct } from '../template/value.ts';
import type { OutgoingRequest } from './ports.ts';

/** The source text of each template, keyed by the name that Go-style error messages use for that template. */
type Texts = Readonly<Record<string, string | readonly string[]>>;
type Rendered<T extends Texts> = { readonly [Name in keyof T]: T[Name] extends string ? string : readonly string[] };

/**
 * Compiles the templates, and returns a function that builds the request for an event. That function renders all the
 * templates and calls `build` with the rendered texts, the event and any further arguments.
 */
export function withTemplates<const T extends Texts, Rest extends unknown[]>(
  texts: T,
  zone: TimeZone,
  build: (rendered: Rendered<T>, event: AlertEvent, ...rest: Rest) => Result<OutgoingRequest, string>,
): Result<(event: AlertEvent, ...rest: Rest) => Result<OutgoingRequest, string>, string> {
  const compiled = new Map<string, readonly Template[]>();
  for (const [name, text] of Object.entries(texts)) {
    const templates = mapAll([text].flat(), (one) => compileTemplate(one, { name, html: false, zone }));
    if (!templates.ok) return templates;
    compiled.set(name, templates.value);
  }
  return ok((event, ...rest) => {
    const data = eventTextData(event);
    const rendered: Record<string, string | readonly string[]> = {};
    for (const [name, templates] of compiled) {
      const all = mapAll(templates, (template) => renderTemplate(template, data));
      if (!all.ok) return err(`template of ${name}: ${all.error}`);
      rendered[name] = typeof texts[name] === 'string' ? (all.value[0] ?? '') : all.value;
    }
    // The cast is safe, because a string option renders to a string, and a list option renders to a list.
    return build(rendered as Rendered<T>, event, ...rest);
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

function eventTextData(event: AlertEvent): GoStruct {
  return goStruct('alert.TemplateData', {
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
  });
}
