/** Tells apart the statements that a lab's `/query` knows: SELECT, and those with which clients begin. */
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { printExpression } from '../../../../member/influx/influxql/print.ts';
import type { Token } from '../../../../member/influx/influxql/scan.ts';
import { tokensOf } from '../../../../member/influx/influxql/tokens.ts';
import { parseObject } from '../../../../member/influx/json-object.ts';

export type Statement =
  | { readonly kind: 'select' | 'unknown'; readonly text: string }
  /** `users` creates a user or grants something. The address takes writes with any login, so nothing changes. */
  | { readonly kind: 'databases' | 'users' }
  | { readonly kind: 'create'; readonly db: string; readonly policy?: string | undefined }
  | { readonly kind: 'default-policy'; readonly db: string; readonly policy: string }
  | { readonly kind: 'drop'; readonly db: string }
  | Listing;

/** Asks for names. Without `sources`, it is about all measurements. */
export interface Listing {
  readonly kind: 'listing';
  readonly of: 'fields' | 'tags' | 'measurements';
  readonly db: string | undefined;
  readonly sources: readonly { readonly rp: string | undefined; readonly name: string | undefined }[];
}

export const isOpenToAll = ({ kind }: Statement): boolean => !['select', 'drop', 'listing', 'unknown'].includes(kind);

export function statementsIn(text: string): readonly Statement[] {
  const all: Token[][] = [[]];
  for (const token of tokensOf(text))
    if (token.kind === 'symbol' && token.text === ';') all.push([]);
    else all.at(-1)?.push(token);
  return all
    .filter(({ length }) => length > 0)
    .map((tokens) => statementOf(tokens, text.slice(tokens[0]?.start, tokens.at(-1)?.end)));
}

function statementOf(tokens: readonly Token[], text: string): Statement {
  const form = tokens.map((token) => (token.kind === 'keyword' ? token.text : token.kind)).join(' ');
  const [first = '', second] = tokens.filter(({ kind }) => kind === 'identifier').map((token) => token.text);
  if (form.startsWith('SELECT')) return { kind: 'select', text };
  if (form === 'SHOW DATABASES') return { kind: 'databases' };
  const listing = listingOf(tokens);
  if (listing !== undefined) return listing;
  if (form === 'DROP DATABASE identifier') return { kind: 'drop', db: first };
  if (/^(CREATE USER|GRANT) /.test(form)) return { kind: 'users' };
  // Clients from the days of InfluxDB 0.9 add IF NOT EXISTS.
  if (form.startsWith('CREATE DATABASE ')) {
    const name = tokens[/^\S+\s+\S+\s+if\s+not\s+exists\s/i.test(text) ? 5 : 2]?.text ?? '';
    return { kind: 'create', db: name, policy: form.endsWith(' NAME identifier') ? tokens.at(-1)?.text : undefined };
  }
  if (/^(CREATE|ALTER) RETENTION POLICY identifier ON identifier /.test(form) && second !== undefined)
    return form.includes(' DEFAULT')
      ? { kind: 'default-policy', db: second, policy: first }
      : { kind: 'create', db: second };
  return { kind: 'unknown', text: /^[A-Z ]+/.exec(form)?.[0].trim() ?? text.slice(0, 40) };
}

/** Undefined for a statement with any clause but ON, FROM and the LIMIT of measurements. */
function listingOf(tokens: readonly Token[]): Listing | undefined {
  const names = tokens.filter(({ kind }) => kind === 'identifier').map(({ text }) => text);
  const form = tokens.map(({ kind, text }) => (kind === 'identifier' ? 'name' : text.toUpperCase())).join(' ');
  const [head = '', from] = form.split(' FROM ');
  const db = head.includes(' ON name') ? names.shift() : undefined;

  if (/^SHOW MEASUREMENTS( ON name)?( LIMIT 1000)?$/.test(form))
    return { kind: 'listing', of: 'measurements', db, sources: [] };
  if (!/^SHOW (FIELD|TAG) KEYS( ON name)?$/.test(head)) return undefined;

  const written = from?.split(' , ') ?? [];
  if (!written.every((source) => /^(name \. )?(name|\/ \. \/|\/\.\/|\.)$/.test(source))) return undefined;

  const sources = written.map((source) => ({
    rp: source.startsWith('name . ') ? names.shift() : undefined,
    name: source.endsWith('name') ? names.shift() : undefined,
  }));
  return { kind: 'listing', of: head.includes('FIELD') ? 'fields' : 'tags', db, sources };
}

/** Replaces each `$name` with its value in `json`, as a constant. */
export function withParameters(text: string, json: string): Result<string, string> {
  const values = json === '' || json === 'null' ? {} : parseObject(json);
  if (values === undefined) return err('params must be a JSON object');
  const tokens = tokensOf(text);
  let [bound, reached] = ['', 0];
  for (const [at, mark] of tokens.entries()) {
    const word = tokens[at + 1];
    if (mark.kind !== 'bad' || mark.text !== '$' || word?.start !== mark.end) continue;
    const name = word.kind === 'identifier' ? word.text : text.slice(word.start, word.end);
    const value = ownOf(values, name);
    if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean')
      return err(`missing parameter: ${name}`);
    bound +=
      text.slice(reached, mark.start) +
      (typeof value === 'string' ? printExpression({ kind: 'string', value }) : ` ${value}`);
    reached = word.end;
  }
  return ok(bound + text.slice(reached));
}
