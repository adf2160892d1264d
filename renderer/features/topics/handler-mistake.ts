/** Puts a member's refusal of a handler into plain words, and finds the field that it is about. */
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { capital } from '../../state/selectors/words.ts';

export interface HandlerMistake {
  readonly message: string;
  /** `topic`, `id`, `kind`, `match`, or `options.` and an option's name. Undefined if it is about no single field. */
  readonly field?: string | undefined;
  /** True if the change was refused because an owner of the topic doesn't respond. */
  readonly isOwnerAway?: boolean | undefined;
}

const nameRule = 'Use only letters, numbers, hyphens, dots and underscores';

/** These messages are the same on an original. */
const knownMistakes: readonly (HandlerMistake & { readonly pattern: RegExp })[] = [
  { pattern: /handler ID must contain/, field: 'id', message: `${nameRule} in the name.` },
  { pattern: /handler topic must contain/, field: 'topic', message: `${nameRule} in the topic.` },
  { pattern: /already exists/, field: 'id', message: 'The topic already has a handler with this name.' },
  {
    pattern: /Kind must not be empty|unsupported action kind/,
    field: 'kind',
    message: 'Choose a type that this Kapacitor has.',
  },
  { pattern: /log path must be absolute/, field: 'options.path', message: 'Enter the full path of the file.' },
];

export function explainRefusal(error: string, { kind }: Pick<HandlerSpec, 'kind'>, member: string): HandlerMistake {
  if (isErrorOf('owner-away', error)) return { message: error, isOwnerAway: true };
  if (/\bE(CONNREFUSED|CONNRESET|TIMEDOUT|HOSTUNREACH)\b/.test(error))
    return { message: `${member} is not responding.` };

  const mistake = knownMistakes.find(({ pattern }) => pattern.test(error));
  if (mistake !== undefined) return { field: mistake.field, message: mistake.message };

  const [, reason] = /(?:failed to (?:create|update) handler|invalid handler spec): (.*)/s.exec(error) ?? [];
  if (reason === undefined) return { message: error };

  const message = capital(reason.replace(/^failed to decode options.*?\* /s, ''));
  if (reason.includes('match expression')) return { field: 'match', message };

  const words = new Set(message.toLowerCase().split(/[^\w-]+/));
  const textFields =
    handlerKind(kind)?.form.fields.filter(({ shape }) => shape !== 'flag' && shape !== 'quality') ?? [];
  const [named, ...others] = textFields.filter(({ name }) => words.has(name));
  return named === undefined || others.length > 0 ? { message } : { field: `options.${named.name}`, message };
}
