/** The option `until-ok`, which every kind of topic handler has (rule D43). */
import type { HandlerSpec } from '../alerts/model/event.ts';
import { err, ok, type Result } from '../base/errors/result.ts';

export const untilOk = 'until-ok';

const keyIn = ({ options }: Pick<HandlerSpec, 'options'>): string | undefined =>
  Object.keys(options ?? {}).find((key) => key.toLowerCase() === untilOk);

export function isUntilOk(spec: Pick<HandlerSpec, 'options'>): boolean {
  return spec.options?.[keyIn(spec) ?? untilOk] === true;
}

/** The definition with only the options of its kind. */
export function withoutUntilOk(spec: HandlerSpec): Result<HandlerSpec, string> {
  const key = keyIn(spec);
  if (key === undefined) return ok(spec);
  const { [key]: value, ...options } = spec.options ?? {};
  return typeof value === 'boolean' || value === null
    ? ok({ ...spec, options })
    : err(`options: '${untilOk}' must be true or false, not ${JSON.stringify(value)}`);
}
