/** Reads the notation that describes series over time (tests-and-backtests.md). */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { readSteps, secondsOf } from './read-steps.ts';
import type { SeriesProblem } from './series-problem.ts';
import { valueAt, type Described, type Series, type SeriesField } from './series.ts';

const mostSeries = 1_000;
const mostSteps = 200_000;
const longestText = 100_000;
/** Telegraf's default interval. */
const usualEvery = 10;
/** 2026-01-01T00:00:00Z. From midnight, an alert's time of day is also the time since the start. */
const usualStart = 1_767_225_600;
/** In 2200. Line protocol has no times after 2262. */
const latestStart = 7_258_118_400;

const settingLine = /^(every|start)(?:\s+(?!\s)([^=]*))?$/;
const fieldStart = /^((?:\\.|[^\\\s,=])+):(?:\s+|$)/;
const keyStart = /^(?:\\.|[^\\\s])+/;

/** The measurement and the tags as the first line of a series, with the characters escaped that mean something there. */
export function seriesKey(measurement: string, tags: Readonly<Record<string, string>> = {}): string {
  const pairs = Object.entries(tags).map(
    ([name, value]) => `${seriesField(name)}=${seriesField(value).replaceAll('|', '\\|')}`,
  );
  return [measurement.replace(/[, ]/g, '\\$&'), ...pairs].join(',');
}

export function seriesField(name: string): string {
  return name.replace(/[, =]/g, '\\$&');
}

/** Whether the text is meant as this notation, and not as line protocol. It may still have mistakes. */
export function isSeries(text: string): boolean {
  const lines = text.slice(0, 10_000).split(/\r\n?|\n/);
  const line = lines.map((one) => one.trim()).find((one) => one !== '' && !one.startsWith('#')) ?? '';
  const key = keyStart.exec(line)?.[0] ?? '';
  const rest = line.slice(key.length).trim();
  if (settingLine.test(withoutComment(line)) || fieldStart.test(line) || fieldStart.test(rest)) return true;
  // A line with only a key is never line protocol, but it may be the head of a table.
  const [name = '', ...tags] = splitAt(key, ',');
  return withoutComment(rest) === '' && /^[^;=]+$/.test(name) && tags.every((tag) => tag.includes('='));
}

export function readSeries(text: string): Result<Described, SeriesProblem> {
  if (text.length > longestText)
    return err({ line: 1, column: 1, message: `a description can have at most ${longestText} characters` });
  const reader = new SeriesReader();
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const problem = reader.read(line, index + 1);
    if (problem !== null) return err(problem);
  }
  return reader.end();
}

/** Empty if the text has an error. */
export function seriesWarnings(text: string): readonly SeriesProblem[] {
  const read = readSeries(text);
  return read.ok ? read.value.warnings : [];
}

/** Whether the text says when its data begins. */
export const namesStart = (text: string): boolean => /^[ \t]*start\s+\d/m.test(text);

type Place = Omit<SeriesProblem, 'message'>;

class SeriesReader {
  private readonly series: Series[] = [];
  /** The series whose fields are being read. They share the list of fields. */
  private open: { readonly place: Place; readonly fields: SeriesField[] } | null = null;
  /** An `every` that has no series below it yet. */
  private unused: Place | null = null;
  private every = usualEvery;
  private start: number | undefined;
  private readonly warnings: SeriesProblem[] = [];
  private steps = 0;

  read(whole: string, line: number): SeriesProblem | null {
    const text = whole.trim();
    if (text === '' || text.startsWith('#')) return null;
    const place = { line, column: whole.indexOf(text) + 1 };
    if (fieldStart.test(text)) return this.field(text, place);
    const setting = settingLine.exec(withoutComment(text));
    if (setting !== null) return this.close() ?? this.setting(setting, place);
    const key = keyStart.exec(text)?.[0] ?? '';
    const rest = text.slice(key.length).trimStart();
    const restPlace = { line, column: place.column + text.length - rest.length };
    if (withoutComment(rest) === '') return this.close() ?? this.begin(key, place);
    if (fieldStart.test(rest)) return this.close() ?? this.begin(key, place) ?? this.field(rest, restPlace);
    return {
      ...restPlace,
      message: 'expected a field with a colon and its steps, as in used: 60 for 5m. A space in a name is written "\\ "',
    };
  }

  end(): Result<Described, SeriesProblem> {
    const problem = this.close();
    if (problem !== null) return err(problem);
    if (this.series.length === 0)
      return err({
        line: 1,
        column: 1,
        message: 'expected a series, such as queue,name=mail length: 0 to 500 over 5m',
      });
    if (this.unused !== null) return err({ ...this.unused, message: 'put "every" above the series that it is for' });
    const seconds = this.series.reduce((most, { fields }) => Math.max(most, ...fields.map((one) => one.seconds)), 0);
    const warnings = [...this.warnings, ...writtenTwice(this.series)];
    return ok({ series: this.series, start: this.start ?? usualStart, seconds, warnings });
  }

  private setting([whole, name, value = '']: RegExpExecArray, place: Place): SeriesProblem | null {
    const wrong = (what: string): SeriesProblem => ({
      ...place,
      column: place.column + whole.length - value.length,
      message: `expected ${what}${value === '' ? '' : `, not ${value}`}`,
    });
    if (name === 'every') {
      const every = secondsOf(value);
      if (every === undefined) return wrong('a duration in whole seconds, such as 10s or 1m');
      [this.every, this.unused] = [every, place];
      return null;
    }
    const start = Number((parseRfc3339(value) ?? -1_000_000_000n) / 1_000_000_000n);
    if (start < 0 || start > latestStart) return wrong('a time from 1970 to 2199, such as 2026-03-02T10:00:00Z');
    if (this.start !== undefined && this.start !== start)
      this.warnings.push({
        ...place,
        message: 'the last "start" counts for all series. To begin one later, give it a gap first',
      });
    this.start = start;
    return null;
  }

  /** `host=a|b` makes one series for each value. */
  private begin(key: string, place: Place): SeriesProblem | null {
    if (key.endsWith('\\'))
      return { ...place, column: place.column + key.length - 1, message: "a name or a tag can't end with a backslash" };
    const [measurement = '', ...tags] = splitAt(key, ',');
    if (measurement === '' || splitAt(measurement, '=').length > 1)
      return {
        ...place,
        message: 'expected a measurement and its tags, as in disk,host=db-01, or a field with a colon',
      };
    let keys = [measurement];
    let column = place.column + measurement.length + 1;
    const names = new Set<string>();
    for (const tag of tags) {
      const [name = '', list = '', ...surplus] = splitAt(tag, '=');
      const values = splitAt(list, '|').map((value) => value.replaceAll('\\|', '|'));
      const wrong = (message: string): SeriesProblem => ({ ...place, column, message });
      if (name === '' || values.includes('') || surplus.length > 0)
        return wrong(`expected a tag, such as host=db-01${tag === '' ? '' : `, not ${tag}`}`);
      if (names.has(name)) return wrong(`the series has the tag ${name} already`);
      if (keys.length * values.length > mostSeries) return wrong(tooManySeries);
      names.add(name);
      keys = keys.flatMap((begun) => values.map((value) => `${begun},${name}=${value}`));
      column += tag.length + 1;
    }
    this.noteLiteral(key, place);
    const fields: SeriesField[] = [];
    [this.open, this.unused] = [{ place, fields }, null];
    this.series.push(...keys.map((one) => ({ key: one, every: this.every, fields, line: place.line })));
    return this.series.length > mostSeries ? { ...place, message: tooManySeries } : null;
  }

  private field(text: string, place: Place): SeriesProblem | null {
    const [head = '', name = ''] = fieldStart.exec(text) ?? [];
    if (name === 'every' && secondsOf(text.slice(head.length)) !== undefined)
      return { ...place, message: 'write "every" without a colon' };
    if (this.open === null)
      return { ...place, message: `the field ${name} needs a series right above it, such as disk,host=db-01` };
    if (this.open.fields.some((one) => one.name === name))
      return { ...place, message: `the series has the field ${name} already. Put all its steps on one line` };
    const read = readSteps(text.slice(head.length), this.every);
    if (!read.ok) return { ...place, column: place.column + head.length + read.error.at, message: read.error.message };
    const { warnings, ...field } = read.value;
    this.noteLiteral(name, place);
    for (const { at, ...warning } of warnings)
      this.warnings.push({ ...place, column: place.column + head.length + at, ...warning });
    this.open.fields.push({ name, ...field });
    this.steps += read.value.steps.length;
    return this.steps > mostSteps ? { ...place, message: `a description can have at most ${mostSteps} steps` } : null;
  }

  private noteLiteral(names: string, place: Place): void {
    for (const [syntax, message] of foreignSyntax) {
      const at = names.search(syntax);
      if (at >= 0) this.warnings.push({ ...place, column: place.column + at, message });
    }
  }

  private close(): SeriesProblem | null {
    const { open } = this;
    this.open = null;
    if (open === null || open.fields.length > 0) return null;
    return { ...open.place, message: 'this series has no field. Add a line below it, such as value: 60 for 5m' };
  }
}

/** What promtool, YAML and shells treat as special. A Windows drive and an IPv6 address do end with a colon. */
const foreignSyntax = [
  [/(?<=^|[,=|])["'\u2018-\u201F]/, 'the quotes become part of the name or the value. Leave them out'],
  [/(?<![=|\\][A-Z]|:):$/, "the colon becomes part of the tag's value. Leave it out"],
  [/\{\d+\.\.\d+\}|\[\d+-\d+\]/, 'this range is taken as text. List the values, as in host=a|b'],
] as const;

/** All lines play at once. Two for the same field are fine only if one has a gap while the other has values. */
function writtenTwice(all: readonly Series[]): readonly SeriesProblem[] {
  const [earlier, found] = [new Map<string, Series>(), new Map<number, SeriesProblem>()];
  for (const series of all) {
    const key = splitAt(series.key, ',').toSorted().join();
    for (const field of series.fields) {
      const other = earlier.get(`${key} ${field.name}`);
      earlier.set(`${key} ${field.name}`, series);
      const twin = other?.fields.find(({ name }) => name === field.name);
      if (other === undefined || twin === undefined) continue;
      const haveValues = (at: number): boolean => [field, twin].every((one) => valueAt(series, one, at) !== null);
      if (![...field.steps, ...twin.steps].some(({ start }) => haveValues(start))) continue;
      const message = `${series.key} has the field ${field.name} twice, and both play at once. Put all its steps on one line`;
      found.set(series.line, { line: series.line, column: 1, message });
    }
  }
  return [...found.values()];
}

const tooManySeries = `a description can have at most ${mostSeries} series`;

function withoutComment(text: string): string {
  return text.replace(/(?:^|\s)#.*/, '').trimEnd();
}

/** A backslash keeps the separator in the part. */
function splitAt(text: string, separator: ',' | '=' | '|'): readonly string[] {
  return text.split(new RegExp(String.raw`(?<!\\)[${separator}]`));
}
