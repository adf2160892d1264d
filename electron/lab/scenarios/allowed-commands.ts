/**
 * The commands and files that a lesson may have. A lesson can come from anybody, so whatever is not listed here is
 * refused when the lesson is opened. This module has no side effects.
 */
import { parse } from 'yaml';
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { chainedNames } from '../../../member/tasks/outline-task.ts';
import { issueText, plainIssues } from './plain-issues.ts';

export type LessonFiles = Readonly<Record<string, string>>;

/** What a command does. Only one that `reads` may be run again while the lesson waits for its output. */
export type Effect = 'reads' | 'joins' | 'removes' | 'defines-task' | 'switches-task' | 'defines-handler';

const forms: Readonly<Record<string, Effect>> = {
  'kapacitorctl member list': 'reads',
  'kapacitorctl member add MEMBER:9091': 'joins',
  'kapacitorctl member remove MEMBER': 'removes',
  'kapacitor define ID -tick SCRIPT': 'defines-task',
  'kapacitor define ID -tick SCRIPT -dbrp DB.RP': 'defines-task',
  'kapacitor define-topic-handler HANDLER': 'defines-handler',
  'kapacitor enable ID': 'switches-task',
  'kapacitor disable ID': 'switches-task',
  'kapacitor list tasks': 'reads',
  'kapacitor list topics': 'reads',
  'kapacitor list topic-handlers': 'reads',
  'kapacitor show ID': 'reads',
  'kapacitor show-topic ID': 'reads',
  'kapacitor show-topic-handler ID ID': 'reads',
  'kapacitor stats general': 'reads',
  'kapacitor stats ingress': 'reads',
  'kapacitor firing': 'reads',
  'kapacitor history': 'reads',
  'kapacitor version': 'reads',
};

const id = /^\w[\w.-]*$/;
const member = String.raw`(?:kapacitor-\d+|\{(?:first|second|third|newest|previous)\})`;

const operands: Readonly<Record<string, RegExp>> = {
  ID: id,
  'DB.RP': /^\w+\.\w+$/,
  MEMBER: new RegExp(`^${member}$`),
  'MEMBER:9091': new RegExp(`^${member}:9091$`),
  SCRIPT: /^\w[\w-]*\.tick$/,
  HANDLER: /^\w[\w-]*\.(?:ya?ml|json)$/,
};

export interface LessonCommand {
  readonly words: readonly string[];
  readonly effect: Effect;
  /** The name of the lesson's file that it reads. */
  readonly file: string | undefined;
}

export function readCommand(line: string): Result<LessonCommand, string> {
  const words = line.trim().split(/\s+/);
  const fits = (part: string, index: number): boolean => {
    const word = words[index] ?? '';
    return ownOf(operands, part)?.test(word) ?? part === word;
  };

  for (const [form, effect] of Object.entries(forms)) {
    const parts = form.split(' ');
    if (parts.length !== words.length || !parts.every(fits)) continue;
    return ok({ words, effect, file: words.find((_word, index) => /^(SCRIPT|HANDLER)$/.test(parts[index] ?? '')) });
  }

  const similar = Object.keys(forms).filter((form) => form.startsWith(`${words.slice(0, 2).join(' ')} `));
  const allowed = (similar.length > 0 ? similar : Object.keys(forms)).join('; ');
  return err(
    `${JSON.stringify(line)} is not a command that a lesson may run. It may run: ${allowed}. ` +
      "A MEMBER is one of the lab, and a SCRIPT or HANDLER is one of the lesson's files",
  );
}

/** None of these runs a program, reads a file or opens a connection. An alert can only publish to a topic. */
const allowedInScripts = new Set([
  ...`from where window eval default delete shift sample derivative changeDetect stateCount stateDuration groupBy
    join union count sum mean median min max first last spread stddev percentile alert deadman`
    .split(/\s+/)
    .map((node) => `|${node}`),
  ...`database retentionPolicy measurement where groupBy period every periodCount everyCount align fillPeriod as keep
    tags field tag unit nonNegative tolerance fill id message details info warn crit infoReset warnReset critReset
    stateChangesOnly noRecoveries flapping history all topic quiet`
    .split(/\s+/)
    .map((property) => `.${property}`),
]);

const handlerFile = z.strictObject({
  topic: z.string().regex(id),
  id: z.string().regex(id),
  kind: z.literal('post'),
  match: z.string().optional(),
  options: z.strictObject({
    url: z.string().regex(/^\{inbox\}(?:\/[\w-]+)*$/, "must be the lab's inbox, as in '{inbox}/pager'"),
  }),
});

export function readHandler(text: string): Result<z.infer<typeof handlerFile>, string> {
  const value = parseYamlWith(parse, text);
  if (!value.ok) return value;

  const handler = handlerFile.safeParse(value.value, plainIssues);
  return handler.success ? ok(handler.data) : err(handler.error.issues.map(issueText).join(', and '));
}

/** Puts the inbox's address into a handler. An alert's body doesn't name its topic, so the URL must. */
export function withInbox(text: string, inbox: string): string {
  const handler = readHandler(text);
  if (!handler.ok) return text;

  const { topic, options } = handler.value;
  const query = options.url === `{inbox}/t/${topic}` ? '' : `?topic=${topic}`;
  return text.replaceAll(options.url, options.url.replace('{inbox}', inbox) + query);
}

/** Why a lesson may not have this file, or null. */
export function fileProblem(name: string, text: string): string | null {
  if (operands['HANDLER']?.test(name) === true) {
    const handler = readHandler(text);
    return handler.ok ? null : `is not a handler that posts to the inbox: ${handler.error}`;
  }
  if (operands['SCRIPT']?.test(name) !== true) return 'must be a plain name that ends in .tick, .yaml or .json';

  const refused = chainedNames(text).find((chained) => !allowedInScripts.has(chained));
  if (refused === undefined) return null;
  return `uses ${refused}, which a lesson's script may not. It may use ${[...allowedInScripts].join(' ')}`;
}
