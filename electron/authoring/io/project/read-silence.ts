/** Reads a maintenance window from a file in `silences/` (project-files.md#maintenance-windows). */
import { isMap, isNode, parseAllDocuments, visit } from 'yaml';
import { unpackMatch } from '../../../../member/alerts/matchers/packed-match.ts';
import { timeOfDay, weekDays, windowAt } from '../../../../member/alerts/model/schedule.ts';
import type { Silence } from '../../../../member/alerts/model/silence.ts';
import type { ProjectSilence } from '../../../../member/api/project.ts';
import { isSilenceName, projectAuthor } from '../../../../member/base/alerts/project-silence.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { NamedTask } from '../../../../member/base/rules/rule-name.ts';
import { isObject } from '../../../../member/base/values/shape.ts';
import { plainJson } from '../../../../member/base/values/wire-value.ts';
import { readSilence, type NewSilence } from '../../../../member/services/silences/silence-request.ts';
import { requestOfTyped } from '../../../../member/services/silences/typed-silence.ts';
import { broken, documentOf, fileOf, idOf, skippedParts, type CheckedFile, type Source } from './source-file.ts';

/** `tasks` are the project's own. The name of one may have characters that a pattern must not have. */
export function readSilenceFile(source: Source, tasks: readonly NamedTask[]): CheckedFile {
  const [document, name] = [documentOf({ ...source, text: withQuotedMatch(source.text) }), idOf(source.path)];
  const silence = document.ok ? silenceIn(plainJson(document.value), name, tasks) : document;
  if (!silence.ok) return broken(source, silence.error);
  const isExpired = windowAt(silence.value, Date.now()) === null;
  return { ...fileOf(source, null, skippedParts(source)), silence: written(name, silence.value), isExpired };
}

/** A tag's value is the text as it is typed. YAML would read `07` as 7, `1.10` as 1.1, and `no` as false. */
function withQuotedMatch(text: string): string {
  const [document] = parseAllDocuments(text, { version: '1.1', logLevel: 'silent' });
  const match: unknown = document?.errors.length === 0 && isMap(document.contents) ? document.get('match') : undefined;
  let [quoted, at] = ['', 0];
  if (isNode(match))
    visit(match, {
      Scalar(_key, { type, value, range }) {
        if (type !== 'PLAIN' || value === null || typeof value === 'string' || !range) return;
        quoted += `${text.slice(at, range[0])}"${text.slice(range[0], range[1])}"`;
        at = range[1];
      },
    });
  return quoted + text.slice(at);
}

/** A file means the same whenever it is read, so one that has expired is still valid. */
export function asSilence(
  { name, ...request }: ProjectSilence,
  tasks: readonly NamedTask[],
): Result<NewSilence, string> {
  return read(request, name, tasks);
}

function read(request: object, name: string, tasks: readonly NamedTask[]): Result<NewSilence, string> {
  const silence = readSilence({ ...request, author: projectAuthor({ name }) }, 0, () => [], tasks);
  return silence.ok
    ? silence
    : err(silence.error.replace(/^silence(?:\.|: )/, '').replace(', and no firing alert has it', ''));
}

function silenceIn(document: unknown, name: string, tasks: readonly NamedTask[]): Result<Silence, string> {
  if (!isSilenceName(name)) return err("its name may have only letters, digits, '-', '_' and '.', and at most 100");
  if (!isObject(document)) return err('it must have match, reason, and either weekly or start and end');
  const foreign = ['author', 'replaces'].find((key) => Object.hasOwn(document, key));
  if (foreign !== undefined) return err(`remove "${foreign}", because apply sets it`);
  const has = (key: string): boolean => (document[key] ?? null) !== null;
  if (!has('start') && (has('for') || (has('end') && !has('weekly'))))
    return err('give start too, or the window would depend on when it is applied');

  const task = isObject(document['match']) ? document['match']['task'] : undefined;
  const request = requestOfTyped(document);
  const made = request.ok ? read(request.value, name, withClusterRule(tasks, task)) : request;
  if (!made.ok) return made;

  // The task stays as it is written, because a plan resolves its name among the cluster's tasks too.
  const { silence } = made.value;
  return ok(typeof task === 'string' ? { ...silence, match: { ...silence.match, task } } : silence);
}

/** Several words may name a rule that only the cluster has, so a plan judges them. `cpu|mem` is refused at once. */
function withClusterRule(tasks: readonly NamedTask[], task: unknown): readonly NamedTask[] {
  if (typeof task !== 'string' || !task.trim().includes(' ')) return tasks;
  if (tasks.some(({ name }) => name === task)) return tasks;

  return [...tasks, { id: 'unresolved', name: task }];
}

function written(name: string, { match, startMs, endMs, weekly, reason }: Silence): ProjectSilence {
  return {
    name,
    match: unpackMatch(match),
    start: startMs === 0 ? null : new Date(startMs).toISOString(),
    end: endMs === null ? null : new Date(endMs).toISOString(),
    weekly: weekly && {
      days: weekly.days.map((day) => weekDays[day] ?? ''),
      from: timeOfDay(weekly.from),
      to: timeOfDay(weekly.to),
      zone: weekly.zone,
    },
    reason,
  };
}
