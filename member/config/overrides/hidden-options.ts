/**
 * Handles passwords embedded in an option's value, for example in a URL or a header. The API masks them. If a client
 * sends the masked value back, the password stays unchanged.
 */
import { hidePasswords } from '../../base/hide-passwords.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { isSecretName } from '../../base/secret-names.ts';
import { isWireList, isWireObject, type WireValue } from '../../base/wire-value.ts';

const hidden = '[REDACTED]';

export function hideIn(value: WireValue): WireValue {
  if (typeof value === 'string') return hidePasswords(value);
  if (isWireList(value)) return value.map(hideIn);
  if (!isWireObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      typeof member === 'string' && member !== '' && isSecretName(name) ? hidden : hideIn(member),
    ]),
  );
}

/** Returns an option's new value, with each masked password replaced by the real, current one. */
export function fillHidden(given: WireValue, held: WireValue | undefined): Result<WireValue, string> {
  let isComplete = true;
  const fill = (value: WireValue, known: WireValue | undefined): WireValue => {
    if (isWireList(value)) {
      const candidates = isWireList(known) ? known : [];
      return value.map((item) =>
        fill(
          item,
          candidates.find((candidate) => hideIn(candidate) === item),
        ),
      );
    }
    if (isWireObject(value)) {
      const members = isWireObject(known) ? known : {};
      return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, fill(member, members[name])]));
    }
    if (value !== hidden && !(typeof value === 'string' && value.includes(`:${hidden}@`))) return value;
    if (typeof known === 'string' && (value === hidden || hidePasswords(known) === value)) return known;
    isComplete = false;
    return value;
  };
  const filled = fill(given, held);
  return isComplete
    ? ok(filled)
    : err(`enter the actual password: ${hidden} is only a placeholder for an unchanged one`);
}
