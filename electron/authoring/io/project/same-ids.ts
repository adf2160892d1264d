/** Finds the alert nodes of different tasks that can give one topic the same ID, and so share one incident at a pager. */
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { IdPart, KnownOutline, OutlinedAlert } from '../../../../member/health/routes/outline.ts';

/** Stands for a tag's value in the form of an ID. No script's text has this character. */
const anyValue = '\0';

interface IdForm {
  readonly alert: OutlinedAlert;
  /** The ID's text, with `anyValue` in place of each tag. */
  readonly form: string;
}

export class SameIds {
  readonly #byTask: ReadonlyMap<string, readonly IdForm[]>;
  readonly #byTopic: ReadonlyMap<string, ReadonlyMap<string, readonly IdForm[]>>;

  constructor(outlines: readonly KnownOutline[]) {
    const forms = outlines.flatMap(formsOf);
    const topics = [...grouped(forms, ({ alert }) => alert.topic)];

    this.#byTask = grouped(forms, ({ alert }) => alert.task ?? '');
    this.#byTopic = new Map(topics.map(([topic, own]) => [topic, grouped(own, ({ form }) => form)]));
  }

  /** For each of the task's topics, the other tasks whose alerts can have one of its IDs there. */
  rivalsOf(task: string): ReadonlyMap<string, readonly string[]> {
    const rivals = new Map<string, readonly string[]>();

    for (const { alert, form } of this.#byTask.get(task) ?? []) {
      const others = this.#alertsLike(form, alert.topic).map((other) => other.task ?? '');
      const all = new Set([...(rivals.get(alert.topic) ?? []), ...others]);
      all.delete(task);
      if (all.size > 0) rivals.set(alert.topic, [...all]);
    }
    return rivals;
  }

  #alertsLike(form: string, topic: string): readonly OutlinedAlert[] {
    const byForm = this.#byTopic.get(topic) ?? new Map<string, readonly IdForm[]>();
    const isFixed = !form.includes(anyValue);
    // A rule for one host may spell out the ID that a rule for all hosts gives it.
    const wider = isFixed ? [...byForm.keys()].filter((other) => other.includes(anyValue) && covers(other, form)) : [];

    return [form, ...wider].flatMap((key) => byForm.get(key) ?? []).map(({ alert }) => alert);
  }
}

/** An ID of nothing but a tag could be any text, which is no evidence. */
function covers(form: string, id: string): boolean {
  const [start = '', end = '', ...more] = form.split(anyValue);
  const hasText = start !== '' || end !== '';
  return (
    hasText && more.length === 0 && id.length > start.length + end.length && id.startsWith(start) && id.endsWith(end)
  );
}

function formsOf({ alerts, sources }: KnownOutline): readonly IdForm[] {
  const measurements = new Set(sources.map(({ measurement }) => measurement ?? ''));

  return alerts
    .filter(({ topic, levels }) => topic !== '' && levels.some((level) => level !== 'OK'))
    .flatMap((alert) => {
      const forms = [...measurements].map((name) =>
        alert.id.map((part) => textOf(part, name, alert.task ?? '')).join(''),
      );
      return [...new Set(forms)].map((form) => ({ alert, form }));
    });
}

/** `measurement` stands in for `.Name` where the outline doesn't know it, as below a join. */
function textOf({ kind, text }: IdPart, measurement: string, task: string): string {
  if (kind === 'text') return text;
  if (kind === 'tag') return anyValue;
  if (text.includes('.TaskName')) return `{{ ${text} of ${task} }}`;

  const name = /^\.Name of (.*)$/.exec(text)?.[1];
  if (name !== undefined) return name === '' ? measurement : name;

  const tags = /^\.Group by ([^*]+)$/.exec(text)?.[1]?.split(',');
  return tags?.map((tag) => `${tag}=${anyValue}`).join() ?? `{{ ${text} }}`;
}
