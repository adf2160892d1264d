/** Reads a project's settings and its environments (projects.md). Unknown keys are errors, because a typo must not deploy. */
import { z } from 'zod';
import { parsePlace } from '../../../../member/base/rules/dbrp-statement.ts';
import { newerFile } from '../../../../member/base/files/format-version.ts';
import { compileGlob } from '../../../../member/base/go/glob.ts';
import { isProjectId } from '../../../../member/base/alerts/project-silence.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { lookAlikeWarnings, withWarnings } from '../../../../member/base/files/text-checks.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { documentOf, type Source } from './source-file.ts';

const pattern = z
  .string('must be a string; put a pattern in quotes')
  .refine((text) => text !== '' && compileGlob(text).ok, 'must be a pattern such as cpu_*');
const patterns = z.array(pattern, 'must be a list');
const optional = <T extends z.ZodType>(schema: T, empty: z.output<T>) =>
  schema.nullish().transform((given) => given ?? empty);
const values = optional(z.record(z.string(), z.custom<WireValue>(), 'must be names with their values'), {});
const version = z.literal(1, 'must be the number 1, or be left out').optional();

const influxAddress = z
  .url({ protocol: /^https?$/, error: 'must be an http or https URL, as in http://influxdb:8086', abort: true })
  .refine((text) => new URL(text).password === '', 'must have no password; set INFLUX_PASSWORD or INFLUX_TOKEN');

const wrongPlace = 'must be a database and a retention policy, as in metrics.autogen';

export const memberPatterns = patterns.min(1, 'must name at least one member');

const settings = z.strictObject({
  /** All mean the same. Version 1 only makes a plan block what that version has done differently (project-files.md). */
  version: z.literal([1, 2, 3, 4, 5, 6, 7], 'must be the number 1, 2, 3, 4, 5, 6 or 7, or be left out').default(1),
  /** Marks the project's maintenance windows as its own. */
  id: z
    .string('must be a string')
    .refine(isProjectId, "may have only letters, digits, '-', '_' and '.', and at most 60")
    .optional(),
  ignore: optional(patterns, []),
  prune: optional(patterns, []),
  /** `required` blocks a change that a plan could not try on real data. */
  trial: optional(z.enum(['optional', 'required'], 'must be optional or required'), 'optional'),
  /** Says whether the members have the option of that name. */
  'share-script-handlers': z.boolean('must be true or false').optional(),
});

const environment = z.strictObject({
  version,
  /** The InfluxDB for a plan's trial and for backtests. */
  influx: influxAddress.optional(),
  /** For every stream task whose own script declares `telegraf.autogen`, and for a new one that names no database. */
  dbrp: z
    .string(wrongPlace)
    .transform(parsePlace)
    .refine((place) => place !== undefined, wrongPlace)
    .optional(),
  /** For every task whose script has such a variable. */
  vars: values,
  tasks: optional(z.record(z.string(), z.strictObject({ vars: values, members: memberPatterns.optional() })), {}),
  /** By `topic/id`. */
  handlers: optional(z.record(z.string(), z.strictObject({ options: values })), {}),
});

export type ProjectSettings = z.infer<typeof settings>;
export type Environment = z.infer<typeof environment>;

export const noSettings: ProjectSettings = { version: 1, ignore: [], prune: [], trial: 'optional' };
export const noEnvironment: Environment = { vars: {}, tasks: {}, handlers: {} };

export const readSettings = (source: Source) => read(source, 'projectSettings', settings);
export const readEnvironment = (source: Source) => read(source, 'environment', environment);

function read<T>(source: Source, format: 'projectSettings' | 'environment', schema: z.ZodType<T>): Result<T, string> {
  const document = documentOf(source);
  if (!document.ok) return document;
  const newer = newerFile(format, document.value);
  if (newer !== undefined) return err(newer);
  const parsed = schema.safeParse(document.value ?? {});
  if (parsed.success) return ok(parsed.data);
  const [issue] = parsed.error.issues;
  const place = issue?.path.filter((part) => typeof part === 'string').join('.') ?? '';
  const problem = issue?.code === 'unrecognized_keys' ? `there is no setting "${issue.keys[0]}"` : issue?.message;
  const message = `${place === '' ? '' : `${place}: `}${problem ?? 'is not valid'}`;
  return err(withWarnings(message, lookAlikeWarnings(source.text, 'yaml')));
}

/** As in `.gitignore`: a pattern without an inner slash fits at any depth, and one that fits a folder covers its files. */
export function ignoreTest({ ignore }: ProjectSettings): (path: string) => boolean {
  const rules = ignore.flatMap((written) => {
    const text = written.replace(/\/\**$/, '');
    const bare = text.replace(/^(\*\*|\.?)\//, '');
    const matches = compileGlob(bare);
    const isAnywhere = text.startsWith('**/') || !text.includes('/');
    return matches.ok ? [{ matches: matches.value, length: bare.split('/').length, isAnywhere }] : [];
  });
  return (path) => {
    const parts = path.split('/');
    return rules.some(({ matches, length, isAnywhere }) =>
      parts.some((_, at) => (at === 0 || isAnywhere) && matches(parts.slice(at, at + length).join('/'))),
    );
  };
}
