/** Tells what a user has changed in a copy of a released rule, without that release's files. */
import { createHash } from 'node:crypto';

/** The fingerprints of a released rule's script and tests, and its vars. `released-rules.json` has one for each version. */
export interface ReleasedRule {
  readonly rule: string;
  readonly version: number;
  readonly script: string;
  readonly tests: readonly string[];
  readonly defaults: Readonly<Record<string, string | undefined>>;
}

const varLine = /^var\s+(\w+)\s*=(.*)/gm;

/** A short hash that ignores differences in white space. */
function digest(text: string): string {
  const normalized = text.trim().replace(/\s+/g, ' ');
  return createHash('sha256').update(normalized).digest('hex').slice(0, 16);
}

/** A script's vars by name. The values are as they are written, with any comment behind them. */
export function varsOf(script: string): Readonly<Record<string, string>> {
  return Object.fromEntries(Array.from(script.matchAll(varLine), ([, name = '', value = '']) => [name, value.trim()]));
}

/** Replaces the values of these vars in a script. */
export function withVars(script: string, vars: Readonly<Record<string, string>>): string {
  return script.replace(varLine, (line, name: string) =>
    Object.hasOwn(vars, name) ? `var ${name} = ${vars[name]}` : line,
  );
}

/** A hash of a script, without the values of its vars and without its database. */
export function scriptFingerprint(script: string): string {
  return digest(script.replace(varLine, 'var $1').replace(/^dbrp\s.*/m, ''));
}

/** A hash of a test, without its script's path and without its expectations, which follow from the vars. */
export function testFingerprint(text: string): string {
  return digest(text.replace(/^(script|alerts|environments):.*(\n([ -].*|$))*/gm, ''));
}
