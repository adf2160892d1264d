/** Parses YAML 1.1 like the library that Kapacitor 1.5.4 uses. */
import { parseAllDocuments, type Document, type ParseOptions, type ScalarTag, type Tags } from 'yaml';

/** Returns the first document in the text, or undefined if there is none. The others are ignored. */
export function firstDocument(text: string, options: ParseOptions): Document | undefined {
  return parseAllDocuments(text, { ...options, version: '1.1', customTags: goTags, logLevel: 'silent' })[0];
}

const notKnownToGo: ReadonlySet<string> = new Set(
  ['omap', 'pairs', 'set', 'timestamp', 'binary'].map((name) => `tag:yaml.org,2002:${name}`),
);

/**
 * Adjusts the YAML tags to match Go's parser: there are no base-60 numbers, dates stay strings, `!!binary` values are
 * decoded to text, and octal numbers may begin with `0o`.
 */
function goTags(tags: Tags): Tags {
  const kept = tags.filter((tag) => {
    if (typeof tag === 'string') return true;
    return !notKnownToGo.has(tag.tag ?? '') && !('format' in tag && tag.format === 'TIME');
  });
  return [octal, ...kept, encoded];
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

const encoded: ScalarTag = {
  tag: 'tag:yaml.org,2002:binary',
  default: false,
  resolve: (text) => Buffer.from(text, 'base64').toString('utf8'),
};
