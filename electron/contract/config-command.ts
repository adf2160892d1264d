/**
 * Converts changes to a member's configuration into the arguments of `kapacitor-lab config MEMBER KEY=VALUE …`, and
 * back. `KEY` without a value resets the option to its default.
 */
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { maskedText } from '../../member/base/secrets/find-secrets.ts';
import type { TomlChange } from '../../member/base/config/toml-text.ts';
import { shellWord } from './shell-word.ts';

/**
 * Builds the `kapacitor-lab config` command that makes these changes. The user will see it, so secret values and URLs
 * that contain a password are replaced with shell variables. `isSecret` identifies the secret options.
 */
export function configCommand(
  member: string,
  changes: readonly TomlChange[],
  isSecret: (path: string) => boolean,
): string {
  const words = changes.map((change) =>
    change.value !== null && (isSecret(change.path) || maskedText(change.value) !== change.value)
      ? `${shellWord(change.path)}="$${change.path.replace(/[^A-Za-z0-9]+/g, '_').toUpperCase()}"`
      : shellWord(settingWord(change)),
  );
  return ['kapacitor-lab config', member, ...words].join(' ');
}

export function measureCommand(changes: readonly TomlChange[], isKept: boolean): string {
  const words = changes.map((change) => shellWord(settingWord(change)));
  return ['kapacitor-lab measure', ...words, ...(isKept ? ['--keep'] : [])].join(' ');
}

export function settingWord({ path, value }: TomlChange): string {
  if (value === null) return path;
  const text = stringIn(value);
  return `${path}=${text === null || isToml(text) ? value : text}`;
}

export function readSetting(word: string): Result<TomlChange, string> {
  const [whole, path = '', value] = /^([A-Za-z0-9_.-]+)(?:=(.*))?$/s.exec(word) ?? [];
  if (whole === undefined)
    return err(`${JSON.stringify(word)} is not a setting; write KEY=VALUE, as in alert.redundancy=2`);
  return ok({ path, value: value === undefined ? null : isToml(value) ? value : JSON.stringify(value) });
}

/** Whether the text looks like a TOML value. Anything else is treated as an unquoted string. */
function isToml(text: string): boolean {
  return text === '' ? false : /^(?:true|false|[+-]?\d+(?:\.\d+)?|["'[{].*)$/s.test(text);
}

function stringIn(toml: string): string | null {
  if (!/^"(?:[^"\\]|\\["\\bfnrt]|\\u[0-9a-fA-F]{4})*"$/.test(toml)) return null;
  const text: unknown = JSON.parse(toml);
  return typeof text === 'string' ? text : null;
}
