import { textWithoutSecrets } from '../../base/secrets/find-secrets.ts';
import { optionTexts } from '../print.ts';
import { optionAt, sections, type MemberConfig } from '../schema.ts';

/** The options that have an effect and that only the file and the environment set, by path and without secrets. */
export function fixedOptions(config: MemberConfig): Record<string, string> {
  const shown: Record<string, string> = {};
  for (const [path, text] of optionTexts(config)) {
    const { section, field } = optionAt(path) ?? {};
    if (field === undefined || (section && (sections[section].overridable || !sections[section].hasEffect))) continue;
    // The arguments and the environment of a UDF can hold anything.
    const isHidden = (field.secret || field.kind === 'tables') && text !== '""' && text !== '{}';
    shown[path] = isHidden ? '"[REDACTED]"' : textWithoutSecrets(text);
  }
  return shown;
}
