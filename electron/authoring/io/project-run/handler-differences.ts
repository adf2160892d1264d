/** Names what differs between two versions of a handler or of its request. It never shows a value, which may be a secret. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { CaughtRequest } from '../../../../member/api/caught-request.ts';
import { fewNames } from '../../../../member/base/text/few-names.ts';
import { parseJson } from '../../../../member/base/files/text-checks.ts';
import { variablesIn } from '../project/read-handler.ts';
import { nameOfHandler } from './project-run.ts';

type Request = Pick<CaughtRequest, 'headers' | 'body'>;

const mostNamed = 5;
/** Where the services that have one URL for everybody take the recipient from. */
const recipientKey = /^(routing_key|service_key|channel|chat_id|responders|teams|recipients)(\.|$)/;

export function hasOtherRecipient(before: Request, after: Request): boolean {
  const mailedTo = ({ headers }: Request) => headers.find(([name]) => name === 'To')?.[1];
  return (
    mailedTo(before) !== mailedTo(after) || bodyParts(before.body, after.body).some((key) => recipientKey.test(key))
  );
}

/** Such as `routing_key, the header X-Team`. Empty if the requests are the same. */
export function differingParts(before: Request, after: Request): string {
  const headersOf = ({ headers }: Request) => new Map(headers.filter(([name]) => name !== 'Content-Length'));
  const headers = differingKeys(headersOf(before), headersOf(after)).map((name) => `the header ${name}`);
  const parts = [...bodyParts(before.body, after.body), ...headers];
  return fewNames(parts, mostNamed);
}

function bodyParts(before: string, after: string): readonly string[] {
  if (before === after) return [];
  const [old, fresh] = [parseJson(before), parseJson(after)];
  const paths = old.ok && fresh.ok ? differingKeys(leavesOf(old.value), leavesOf(fresh.value)) : [];
  return paths.length === 0 || paths.includes('') ? ['the body'] : paths;
}

/** The options that take their values from other variables than before. A backtest can't know these values. */
export function variableChanges(before: readonly HandlerSpec[], after: readonly HandlerSpec[]): readonly string[] {
  const earlier = new Map(before.map((spec) => [nameOfHandler(spec), leavesOf(spec.options)]));
  return after.flatMap((spec) =>
    [...leavesOf(spec.options)].flatMap(([option, value]) => {
      const old = earlier.get(nameOfHandler(spec))?.get(option);
      if (old === undefined) return [];
      const [was, is] = [sourceOf(old), sourceOf(value)];
      const subject = `In the handler ${nameOfHandler(spec)}, ${option}`;
      return was === is ? [] : [`${subject} now comes from ${is}, not from ${was}.`];
    }),
  );
}

function sourceOf(value: unknown): string {
  const names = typeof value === 'string' ? variablesIn(value) : [];
  return names.map((name) => `\${${name}}`).join(' and ') || 'a value in its file';
}

/** The plain values inside a value, by paths such as `payload.links.0`. */
function leavesOf(value: unknown, path = ''): ReadonlyMap<string, unknown> {
  if (typeof value !== 'object' || value === null) return new Map([[path, value]]);
  return new Map(Object.entries(value).flatMap(([key, one]) => [...leavesOf(one, path ? `${path}.${key}` : key)]));
}

function differingKeys(before: ReadonlyMap<string, unknown>, after: ReadonlyMap<string, unknown>): readonly string[] {
  return [...new Set([...after.keys(), ...before.keys()])].filter((key) => before.get(key) !== after.get(key));
}
