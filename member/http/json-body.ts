import type { Result } from '../base/errors/result.ts';
import { sizeLimits } from '../base/files/size-limits.ts';
import { decodeText } from '../base/files/text-decoding.ts';
import type { WireValue } from '../base/values/wire-value.ts';
import type { Exchange } from './exchange.ts';
import { parseLenientJson } from '../io/documents/lenient-json.ts';

export async function readText(exchange: Exchange): Promise<string> {
  return decodeText(await exchange.body(sizeLimits.documentBytes)).text;
}

/** Parses a request's body as JSON, as leniently as 1.5.4 does. The error is the parser's message, without a prefix. */
export async function readJson(exchange: Exchange): Promise<Result<WireValue, string>> {
  return parseLenientJson(await readText(exchange));
}
