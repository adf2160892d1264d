/**
 * Reads Graphite's plain text format, one metric per line: `servers.a.cpu.load 0.5 1700000000`. As in Kapacitor 1.5.4,
 * templates map the parts of the dotted name to the measurement, field and tags.
 */
import { err, ok, type Result } from '../base/errors/result.ts';
import type { LinePoint } from './line-protocol/write.ts';

export interface GraphiteSettings {
  /** `[filter] template [tag=value,…]`, such as `servers.* .host.measurement.field region=eu`. */
  readonly templates: readonly string[];
  /** Default tags as `tag=value`. Each is added to points that don't already have that tag. */
  readonly tags: readonly string[];
  /** The string placed between name parts that belong to the same measurement, field or tag. */
  readonly separator: string;
}

type Tags = Readonly<Record<string, string>>;

interface Template {
  readonly parts: readonly string[];
  readonly tags: Tags;
}

/** A node in the filter tree, which has one level per name part. `*` matches any part. */
interface FilterNode {
  readonly children: Map<string, FilterNode>;
  template: Template | undefined;
}

const firstTimeS = Date.UTC(1901, 11, 13) / 1_000;
const lastTimeS = Date.UTC(2038, 0, 19) / 1_000;

/** On failure, the error identifies the invalid template or tag. */
export function createGraphiteReader(settings: GraphiteSettings): Result<GraphiteReader, string> {
  const tags = readTags(settings.tags);
  if (!tags.ok) return tags;
  const root: FilterNode = { children: new Map(), template: undefined };
  const filters = new Set<string>();
  let fallback: Template = { parts: ['measurement*'], tags: {} };
  for (const text of settings.templates) {
    const read = readTemplate(text);
    if (!read.ok) return read;
    const { filter, template } = read.value;
    if (filters.has(filter)) return err(`two templates have the filter ${JSON.stringify(filter)}`);
    filters.add(filter);
    if (filter === '') fallback = template;
    else insert(root, filter.split('.'), template);
  }
  return ok(new GraphiteReader(root, fallback, tags.value, settings.separator));
}

export class GraphiteReader {
  readonly #root: FilterNode;
  readonly #fallback: Template;
  readonly #tags: Tags;
  readonly #separator: string;

  constructor(root: FilterNode, fallback: Template, tags: Tags, separator: string) {
    this.#root = root;
    this.#fallback = fallback;
    this.#tags = tags;
    this.#separator = separator;
  }

  /**
   * Parses one line. Returns null if the line is empty or the value is NaN, which Graphite clients send to mean "no
   * value".
   */
  read(line: string, nowNs: bigint): Result<LinePoint | null, string> {
    const [name = '', valueText, timeText, ...others] = line.trim().split(/\s+/);
    if (name === '') return ok(null);
    if (valueText === undefined || others.length > 0) return err('must be a name, a value and an optional time');
    if (/^[+-]?nan$/i.test(valueText)) return ok(null);
    const value = readNumber(valueText);
    if (value === undefined) return err(`value ${JSON.stringify(valueText)} must be a number`);
    const timeNs = timeText === undefined ? ok(nowNs) : readTime(timeText, nowNs);
    if (!timeNs.ok) return timeNs;
    const named = this.#apply(this.#templateOf(name), name);
    return ok({
      name: named.measurement,
      tags: { ...this.#tags, ...named.tags },
      fields: [{ name: named.field, type: 'float', value }],
      timeNs: timeNs.value,
    });
  }

  /**
   * Walks the filter tree one name part at a time, preferring an exact match over `*`. A name may have more parts than
   * the filter that it matches.
   */
  #templateOf(name: string): Template {
    let node = this.#root;
    for (const part of name.split('.')) {
      const next = node.children.get(part) ?? node.children.get('*');
      if (next === undefined) break;
      node = next;
    }
    return node.template ?? this.#fallback;
  }

  #apply(template: Template, name: string): { measurement: string; field: string; tags: Tags } {
    const parts = name.split('.');
    const measurement: string[] = [];
    const field: string[] = [];
    const tags = new Map(Object.entries(template.tags).map(([tag, value]) => [tag, [value]]));
    for (const [i, meaning] of template.parts.entries()) {
      const part = parts[i];
      if (part === undefined) break;
      const isRest = meaning === 'measurement*' || meaning === 'field*';
      const taken = isRest ? parts.slice(i) : [part];
      if (meaning.startsWith('measurement')) measurement.push(...taken);
      else if (meaning === 'field' || meaning === 'field*') field.push(...taken);
      else if (meaning !== '') tags.set(meaning, [...(tags.get(meaning) ?? []), part]);
      if (isRest) break;
    }
    return {
      measurement: measurement.length === 0 ? name : measurement.join(this.#separator),
      field: field.length === 0 ? 'value' : field.join(this.#separator),
      tags: Object.fromEntries([...tags].map(([tag, values]) => [tag, values.join(this.#separator)])),
    };
  }
}

function insert(root: FilterNode, filter: readonly string[], template: Template): void {
  let node = root;
  for (const part of filter) {
    let next = node.children.get(part);
    if (next === undefined) {
      next = { children: new Map(), template: part === '*' ? node.template : undefined };
      node.children.set(part, next);
    }
    node = next;
  }
  node.template = template;
}

function readTemplate(text: string): Result<{ readonly filter: string; readonly template: Template }, string> {
  const wrong = (reason: string): Result<never, string> => err(`template ${JSON.stringify(text)}: ${reason}`);
  const words = text.trim().split(/\s+/);
  const tagsText = words.length > 1 && words.at(-1)?.includes('=') === true ? words.pop() : undefined;
  const [pattern = '', filter = '', ...others] = words.toReversed();
  if (others.length > 0) return wrong('must be [filter] template [tag=value,…]');
  const parts = pattern.split('.');
  if (!parts.includes('measurement') && !parts.includes('measurement*')) return wrong('must have a "measurement" part');
  if (parts.includes('measurement*') && parts.includes('field*'))
    return wrong('only one of "measurement*" and "field*" can take the rest of a name');
  if (parts.filter((part) => part === 'field').length > 1) return wrong('"field" may appear only once');
  const isFilter = filter === '' || filter.split('.').every((part) => part === '*' || /^[^*]+$/.test(part));
  if (!isFilter) return wrong('parts of the filter must be a string or "*"');
  const tags = readTags(tagsText?.split(',') ?? []);
  return tags.ok ? ok({ filter, template: { parts, tags: tags.value } }) : wrong(tags.error);
}

function readTags(texts: readonly string[]): Result<Tags, string> {
  const tags: [string, string][] = [];
  for (const text of texts) {
    const match = /^([^=]+)=([^=]+)$/.exec(text);
    if (match === null) return err(`tag ${JSON.stringify(text)} must be name=value`);
    tags.push([match[1] ?? '', match[2] ?? '']);
  }
  return ok(Object.fromEntries(tags));
}

function readNumber(text: string): number | undefined {
  if (!/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text)) return undefined;
  const value = Number(text);
  return Number.isFinite(value) ? value : undefined;
}

/** Parses a timestamp in seconds since 1970, with an optional fraction. -1 means the current time. */
function readTime(text: string, nowNs: bigint): Result<bigint, string> {
  const seconds = readNumber(text);
  if (seconds === undefined) return err(`time ${JSON.stringify(text)} must be seconds since 1970`);
  if (seconds === -1) return ok(nowNs);
  if (seconds < firstTimeS || seconds > lastTimeS) return err(`time ${text} is out of range (1901 to 2038)`);
  const whole = Math.trunc(seconds);
  return ok(BigInt(whole) * 1_000_000_000n + BigInt(Math.trunc((seconds - Math.floor(seconds)) * 1e9)));
}
