/**
 * Handles secrets embedded in an option's value, for example in a URL or a header. The API and the forms mask them. If
 * a masked value comes back, the secret stays unchanged.
 */
import { redacted, textWithoutSecrets, valueWithoutSecrets, withMask } from '../../base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isWireList, isWireObject, type WireValue } from '../../base/values/wire-value.ts';

/** `name` is the option's. Its schema says whether a text is secret as a whole, so only parts of one are masked here. */
export function hideIn(name: string, value: WireValue, mask = redacted): WireValue {
  if (typeof value === 'string') return textWithoutSecrets(value, withMask(mask));

  // The cast is safe, because masking replaces only texts.
  return valueWithoutSecrets(name, value, withMask(mask)) as WireValue;
}

/** What an option holds now, and how that is shown. */
interface Held {
  readonly real: WireValue | undefined;
  readonly shown: WireValue | undefined;
}

/** Returns an option's new value, with each masked secret replaced by the real, current one. */
export function fillHidden(
  name: string,
  given: WireValue,
  held: WireValue | undefined,
  mask = redacted,
): Result<WireValue, string> {
  let isComplete = true;
  const fill = (value: WireValue, known: Held): WireValue => {
    if (isWireList(value)) {
      // Two items may differ only in their secrets, so each is used once.
      const unused = isWireList(known.real) ? known.real.map((_, index) => partOf(known, index)) : [];
      return value.map((item) => {
        const at = unused.findIndex(({ shown }) => shown === item);
        const [match = nothing] = at < 0 ? [] : unused.splice(at, 1);
        return fill(item, match);
      });
    }
    if (isWireObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, fill(member, partOf(known, key))]));

    // A client that parses a URL escapes the mask's brackets.
    if (typeof value !== 'string' || ![mask, encodeURIComponent(mask)].some((one) => value.includes(one))) return value;
    if (typeof known.real === 'string' && (value === mask || value === known.shown)) return known.real;
    isComplete = false;
    return value;
  };

  const filled = fill(given, held === undefined ? nothing : { real: held, shown: hideIn(name, held, mask) });
  return isComplete ? ok(filled) : err(`enter the actual password: ${mask} is only a placeholder for an unchanged one`);
}

const nothing: Held = { real: undefined, shown: undefined };

function partOf({ real, shown }: Held, key: string | number): Held {
  const part = (whole: WireValue | undefined): WireValue | undefined => {
    if (isWireList(whole)) return typeof key === 'number' ? whole[key] : undefined;
    return isWireObject(whole) ? whole[key] : undefined;
  };
  return { real: part(real), shown: part(shown) };
}
