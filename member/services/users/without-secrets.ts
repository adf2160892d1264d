/**
 * Removes what could be a secret from an answer, for a user who may only read or silence (rule D27). A key can be
 * anywhere in a script, in a handler's URL, or in the words of a receiver that echoes the request. So these parts are
 * hidden whole, instead of searched.
 *
 * Such a login therefore can't compare scripts between members. An error keeps a receiver's HTTP status, as in
 * `status 400: [hidden…]`. The causes in warnings are hidden too, and `/metrics` shows the texts of errors only to a
 * login with `KapacitorAPI`.
 */
import { hiddenText } from '../../api/hidden.ts';
import { errorParts } from '../../base/errors/error-words.ts';
import { LazyList } from '../../base/values/lazy-list.ts';
import { isObject } from '../../base/values/shape.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import { optionDigests, scriptDigests, varDigests } from './as-digests.ts';

/** With `showsDigests`, scripts, vars and options keep their form, so that a plan can compare them. */
export function withoutSecrets(value: unknown, showsDigests = false): GoJson {
  if (value instanceof LazyList) return value.map((one) => withoutSecrets(one, showsDigests));
  if (Array.isArray(value)) return value.map((one) => withoutSecrets(one, showsDigests));
  // Every answer consists of values that can be written as JSON.
  if (!isObject(value)) return value as GoJson;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, shownMember(key, member, value, showsDigests)]),
  );
}

/** `holder` is the object that has the key. If it is an observation, it has a `kind`. */
function shownMember(
  key: string,
  value: unknown,
  holder: Readonly<Record<string, unknown>>,
  showsDigests: boolean,
): GoJson {
  const { kind, script } = holder;
  switch (key) {
    case 'script':
      return showsDigests ? scriptDigests(String(value)) : `// ${hiddenText}\n`;
    case 'vars':
      return showsDigests ? varDigests(value, script) : {};
    case 'options':
      if (showsDigests) return optionDigests(value);
      return isObject(value) ? Object.fromEntries(Object.keys(value).map((name) => [name, hiddenText])) : null;
    case 'error':
    case 'last-error':
      return value === null || value === undefined || value === '' ? value : hiddenError(value);
    case 'warnings':
      return Array.isArray(value)
        ? value.map((one) => (isObject(one) ? withoutSecrets({ ...one, detail: undefined }) : withoutCause(one)))
        : undefined;
    case 'reason':
      if (kind === 'handler-set-aside') return hiddenText;
      return kind === 'health-warning' || kind === 'health-restored' ? withoutCause(value) : withoutSecrets(value);
    // Only `KapacitorAPI` shows who has saved a version.
    case 'user':
      return script === undefined ? withoutSecrets(value) : '';
    // These are names from the script.
    case 'never-found':
      return undefined;
    // These are data, which such a user can't record either.
    case 'tested':
      return kind === 'change' ? undefined : withoutSecrets(value, showsDigests);
    // Users name the keys below these two, so a tag called `error` is no error.
    case 'tags':
    case 'match':
      return value as GoJson;
    default:
      return withoutSecrets(value, showsDigests);
  }
}

/** Keeps a receiver's status. The handlers write it at the start of their errors, before the receiver's own words. */
function hiddenError(error: unknown): string {
  const [status] = errorParts('receiver-refused', String(error));
  return status === undefined ? hiddenText : `status ${status}: ${hiddenText}`;
}

/** A warning says what is wrong, and quotes the cause after a colon. */
function withoutCause(warning: unknown): string {
  return String(warning).replace(/(: |:\/\/).*/s, `$1${hiddenText}`);
}
