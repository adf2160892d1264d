/**
 * Decides which alerts a silence, or a search of the history, is about: by topic, alert ID, task and tags, with `*` for
 * any text. The app's preview uses the same code as the member.
 */
import { shownTopic } from '../../base/rules/script-topic.ts';

/** The names of one alert. */
export type Matched = {
  readonly topic: string;
  readonly id: string;
  readonly task: string;
  readonly tags: { readonly [name: string]: string };
};

export type TagLists = { readonly [name: string]: readonly string[] };

/** An empty field matches every alert. In the others, `*` stands for any text. */
export type Match = Matched & {
  /** The tag must match one of these patterns. */
  readonly 'tags-in'?: TagLists | undefined;
  /** The tag must have a value, which matches none of these patterns. */
  readonly 'tags-not-in'?: TagLists | undefined;
};

export function compileMatch(match: Match): (alert: Matched) => boolean {
  const { topic, id, task, tags, 'tags-in': among = {}, 'tags-not-in': except = {} } = match;
  const isTopic = pattern(topic || '*');
  const isId = pattern(id || '*');
  const isTask = pattern(task || '*');

  const wanted = [
    ...Object.entries(tags).map(([name, value]) => [name, pattern(value)] as const),
    ...Object.entries(among).map(([name, values]) => [name, anyOf(values)] as const),
    // Grouping by a tag that a point lacks gives it the empty value.
    ...Object.entries(except).map(([name, values]) => [name, noneOf(['', ...values])] as const),
  ];

  return (alert) =>
    isId(alert.id) &&
    isTopic(shownTopic(alert.topic)) &&
    isTask(alert.task) &&
    wanted.every(([name, isValue]) => Object.hasOwn(alert.tags, name) && isValue(alert.tags[name] ?? ''));
}

function anyOf(sources: readonly string[]): (text: string) => boolean {
  const patterns = sources.map(pattern);
  return (text) => patterns.some((matches) => matches(text));
}

function noneOf(sources: readonly string[]): (text: string) => boolean {
  const isAny = anyOf(sources);
  return (text) => !isAny(text);
}

/** Unlike in the API's lists, `*` also matches `/`, because IDs often contain paths. No other character is special. */
export function pattern(source: string): (text: string) => boolean {
  const [first = '', ...middle] = source.split('*');
  const last = middle.pop();
  if (last === undefined) return (text) => text === source;

  return (text) => {
    if (!text.startsWith(first)) return false;

    let at = first.length;
    for (const part of middle) {
      const found = text.indexOf(part, at);
      if (found < 0) return false;
      at = found + part.length;
    }

    return text.length - at >= last.length && text.endsWith(last);
  };
}

interface Entry<T> {
  readonly matches: (alert: Matched) => boolean;
  readonly value: T;
}

/** Finds the silences that match an alert without trying them all. Each is filed under one field without a pattern. */
export class MatchIndex<T> {
  readonly #fields = {
    id: new Map<string, Entry<T>[]>(),
    task: new Map<string, Entry<T>[]>(),
    topic: new Map<string, Entry<T>[]>(),
  };
  readonly #tags = new Map<string, Map<string, Entry<T>[]>>();
  readonly #others: Entry<T>[] = [];

  add(match: Match, value: T): void {
    const entry = { matches: compileMatch(match), value };
    for (const entries of this.#listsFor(match)) entries.push(entry);
  }

  find(alert: Matched): readonly T[] {
    const found: T[] = [];
    const look = (entries: readonly Entry<T>[] | undefined): void => {
      if (entries !== undefined) for (const { matches, value } of entries) if (matches(alert)) found.push(value);
    };

    look(this.#fields.id.get(alert.id));
    for (const [name, values] of this.#tags) look(values.get(alert.tags[name] ?? ''));
    look(this.#fields.task.get(alert.task));
    look(this.#fields.topic.get(shownTopic(alert.topic)));
    look(this.#others);

    return found;
  }

  /** An alert is looked up in at most one of these lists, so no silence is found twice. */
  #listsFor(match: Match): readonly Entry<T>[][] {
    const isExact = (text: string): boolean => text !== '' && !text.includes('*');
    if (isExact(match.id)) return [entryOf(this.#fields.id, match.id, [])];

    const tag = [
      ...Object.entries(match.tags).map(([name, value]) => [name, [value]] as const),
      ...Object.entries(match['tags-in'] ?? {}),
    ].find(([, values]) => values.every(isExact));

    if (tag !== undefined) {
      const byValue = entryOf(this.#tags, tag[0], new Map<string, Entry<T>[]>());
      return [...new Set(tag[1])].map((value) => entryOf(byValue, value, []));
    }

    const field = (['task', 'topic'] as const).find((name) => isExact(match[name]));
    return [field === undefined ? this.#others : entryOf(this.#fields[field], match[field], [])];
  }
}

function entryOf<V>(map: Map<string, V>, key: string, empty: V): V {
  const value = map.get(key) ?? empty;
  map.set(key, value);
  return value;
}
