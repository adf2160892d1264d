/**
 * The one reader of errors that reach us only as words. An original sends no code, and our members
 * keep the original's words in their API, in the stored error of a task, and for scripts and templates.
 * Wherever both ends are ours, pass a code instead.
 */
import { needsInflux } from '../influx/needs-influx.ts';
import { stoppedForMemory } from '../cores/work.ts';

const patterns = {
  'owner-away': /could not verify liveness of topic owners/,
  /** From a server, or from a proxy in front of it. */
  'login-refused': /privilege|auth(?:oriz|enticat)|credentials|forbidden|\b40[13]\b/i,
  'wrong-clock': /the clock of this member is/,
  'unknown-handler': /unknown handler/,
  'port-taken': /EADDRINUSE|address already in use/i,
  'out-of-memory': new RegExp(stoppedForMemory),
  /** Has the HTTP status. */
  'receiver-refused': /^(?:POST returned non 2xx status code|\w+ answered with status) (\d{3})\b/,
  /** Has the words that name the cluster. */
  'unknown-scaling-cluster': /^(.*), cannot get client$/s,
  'not-one-select': /^query (?:must be a single|is not a) select statement/,
  /** From InfluxDB 1, 2 or 3. */
  'no-database': /(?:database|retention policy) not found|could not find bucket/,
  /** From InfluxDB 2, for a statement of InfluxDB 1. */
  'statement-not-implemented': /not implemented/i,
  /** From InfluxDB 3, for a statement of InfluxDB 1. */
  'statement-unknown': /invalid SHOW statement|pars(?:ing|e) error/i,
  /** It has stopped a task, and comes from the program of a UDF. */
  'udf-gone':
    /UDF exited before|process exited unexpectedly|keepalive timedout|dial unix |write error: (?:write [|u]|broken pipe|(?:read|write) E[A-Z]+)/,
  /** A node has skipped a point that lacks a field or a tag. */
  'missing-value':
    /" is missing value|missing value: "|missing from point|arguments? (?:(?!arguments? ).)* (?:is|are) missing|^expected field .* not found/,
  'unset-var': /^missing value for var /,
  'reference-as-string': /^(?=.*\*ast\.ReferenceNode).*type string/s,
  /** A lambda that no value can satisfy. */
  'ill-typed-lambda': /mismatch|undefined function/,
  /** Has the left and the right type. */
  'mismatched-operands': /mismatched type to binary operator\. got (\w+) \S+ (\w+)/,
  /** Has the function and the field's type. */
  'wrong-field-type': /cannot apply (\w+) to (\w+) field/,
  /** Has the field's name. */
  'unknown-template-field': /can't evaluate field (\w+) in type (?:\*?alert\.|string)/,
  'template-compares-types': /incompatible types for comparison/,
  'template-compares-level': /^(?=.*for comparison).*?at <(?:eq|ne|[gl][te]) [^<>]*\.(?:Previous)?Level\b/s,
  'template-compares-level-with-number': /Level\s+\d|\d\s+\.(?:Previous)?Level/,
  /** Of a line of line protocol. */
  'bad-field-value': /number|boolean/,
  /** A lab refuses a query as InfluxDB would, with only a text. */
  'needs-influx': new RegExp(needsInflux('')),
} as const;

type ErrorKind = keyof typeof patterns;

export const isErrorOf = (kind: ErrorKind, error: string): boolean => patterns[kind].test(error);

/** The names and numbers in an error of this kind. Empty for any other error. */
export const errorParts = (kind: ErrorKind, error: string): readonly string[] =>
  patterns[kind].exec(error)?.slice(1) ?? [];
