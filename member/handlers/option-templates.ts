/** Templates in handler options, and the event data available to them (`alert.TemplateData` in Kapacitor 1.5.4). */
import { err, ok, type Result } from '../base/result.ts';
import type { TimeZone } from '../base/time-zone.ts';
import type { AlertEvent } from '../alerts/event.ts';
import { compileTemplate, renderTemplate, type Template } from '../alerts/template/template.ts';
import { anyMap, GoDuration, goStruct, GoTime, stringMap, type GoStruct } from '../alerts/template/value.ts';

/** The source text of each template, keyed by the name that Go-style error messages use for that template. */
type Texts = Readonly<Record<string, string | readonly string[]>>;
type Rendered<T extends Texts> = { readonly [Name in keyof T]: T[Name] extends string ? string : readonly string[] };

/** Compiles the templates, and returns a function that renders them all for an event. */
export function compileTexts<const T extends Texts>(
  texts: T,
  zone: TimeZone,
): Result<(event: AlertEvent) => Result<Rendered<T>, string>, string> {
  const compiled: (readonly [name: string, template: Template | readonly Template[]])[] = [];
  for (const [name, text] of Object.entries(texts)) {
    const templates: Template[] = [];
    for (const one of typeof text === 'string' ? [text] : text) {
      const template = compileTemplate(one, { name, html: false, zone });
      if (!template.ok) return template;
      templates.push(template.value);
    }
    compiled.push([name, typeof text === 'string' && templates[0] !== undefined ? templates[0] : templates]);
  }
  return ok((event) => {
    const data = eventTextData(event);
    const rendered: Record<string, string | readonly string[]> = {};
    for (const [name, template] of compiled) {
      const all = renderAll([template].flat(), data);
      if (!all.ok) return err(`template of ${name}: ${all.error}`);
      rendered[name] = Array.isArray(template) ? all.value : (all.value[0] ?? '');
    }
    // The cast is safe, because a string option renders to a string, and a list option renders to a list.
    return ok(rendered as Rendered<T>);
  });
}

function renderAll(templates: readonly Template[], data: GoStruct): Result<readonly string[], string> {
  const texts: string[] = [];
  for (const template of templates) {
    const text = renderTemplate(template, data);
    if (!text.ok) return text;
    texts.push(text.value);
  }
  return ok(texts);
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
