/** Parses YAML 1.1 like the library that Kapacitor 1.5.4 uses. */
import { parseAllDocuments, type ParseOptions, type ScalarTag, type Tags, type ToJSOptions } from 'yaml';
import type { Result } from '../../base/errors/result.ts';
import { parseYamlWith } from '../../base/files/text-checks.ts';

/** Returns the value of the first document in the text, or null if there is none. The others are ignored. */
export function firstDocument(text: string, options: ParseOptions, toJs?: ToJSOptions): Result<unknown, string> {
  return parseYamlWith(() => {
    const [first] = parseAllDocuments(text, { ...options, version: '1.1', customTags: goTags, logLevel: 'silent' });
    const problem = first?.errors[0];
    if (problem !== undefined) throw problem;
    return first?.toJS(toJs) ?? null;
  }, text);
}

/** Warns if the text has a second document with any content, which `firstDocument` ignores. */
export function laterDocuments(text: string): readonly string[] {
  let [hasContent, separator] = [false, 0];
  for (const [index, line] of text.split('\n').entries()) {
    if (/^(?:---|\.\.\.)\s*(?:#.*)?$/.test(line)) separator ||= hasContent ? index + 1 : 0;
    else if (/^\s*(?:[#%]|$)/.test(line)) continue;
    else if (separator === 0 && hasContent && /^---\s/.test(line))
      return [`line ${index + 1}: everything from this line on is ignored. Give each document its own file`];
    else if (separator > 0)
      return [`line ${separator}: everything after this line is ignored. Give each document its own file`];
    else hasContent = true;
  }
  return [];
}

const notKnownToGo: ReadonlySet<string> = new Set(
  ['omap', 'pairs', 'set', 'timestamp', 'binary'].map((name) => `tag:yaml.org,2002:${name}`),
);

/**
 * Adjusts the YAML tags to match Go's parser: there are no base-60 numbers, dates stay strings, `!!binary` values are
 * decoded to text, octal numbers may begin with `0o`, and a number needs a digit.
 */
function goTags(tags: Tags): Tags {
  const kept = tags.filter((tag) => {
    if (typeof tag === 'string') return true;
    return !notKnownToGo.has(tag.tag ?? '') && !('format' in tag && tag.format === 'TIME');
  });
  return [octal, word, ...kept, encoded];
}

const octal: ScalarTag = {
  tag: 'tag:yaml.org,2002:int',
  default: true,
  format: 'GO-OCT',
  test: /^[-+]?0o[0-7_]+$/,
  resolve: (text) => {
    const digits = text.replaceAll('_', '').replace(/^[-+]/, '');
    return Number(digits) * (text.startsWith('-') ? -1 : 1);
  },
};

/** The parser would read these as numbers without digits. */
const word: ScalarTag = {
  tag: 'tag:yaml.org,2002:str',
  default: true,
  test: /^[-+]?(?:\._*|(?:\._*)?[eE][-+]?\d+)$/,
  resolve: (text) => text,
};

const encoded: ScalarTag = {
  tag: 'tag:yaml.org,2002:binary',
  default: false,
  resolve: (text) => Buffer.from(text, 'base64').toString('utf8'),
};
