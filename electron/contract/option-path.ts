/** Names the parts of a handler that can be secret on their own: an option such as `url`, or a header such as `headers.X-Auth`. */
import { ownOf } from '../../member/base/values/own-members.ts';
import { isObject } from '../../member/base/values/shape.ts';

type Options = Readonly<Record<string, unknown>>;

/** Each part's value, by its path. */
export function optionParts(options: Options): ReadonlyMap<string, unknown> {
  const parts = Object.entries(options).flatMap(([option, value]) => {
    if (!/^headers$/i.test(option) || !isObject(value)) return [[option, value] as const];
    return Object.entries(value).map(([header, text]) => [`${option}.${header}`, text] as const);
  });
  return new Map(parts);
}

export function splitOptionPath(path: string): { readonly option: string; readonly header: string | undefined } {
  const [, option = path, header] = /^(headers)\.(.+)$/i.exec(path) ?? [];
  return { option, header };
}

export function optionPart(options: Options | null, path: string): unknown {
  const { option, header } = splitOptionPath(path);
  const value = ownOf(options ?? {}, option);
  if (header === undefined) return value;
  return isObject(value) ? ownOf(value, header) : undefined;
}

/** Such as `option url` or `header X-Auth`. */
export function optionPathText(path: string): string {
  const { option, header } = splitOptionPath(path);
  return header === undefined ? `option ${option}` : `header ${header}`;
}
