/** Interprets YAML scalars according to YAML 1.1, like the library that Kapacitor 1.5.4 uses. */
import type { ScalarTag, Tags } from 'yaml';

const notKnownToGo: ReadonlySet<string> = new Set(
  ['omap', 'pairs', 'set', 'timestamp', 'binary'].map((name) => `tag:yaml.org,2002:${name}`),
);

/**
 * Adjusts the YAML tags to match Go's parser: there are no base-60 numbers, dates stay strings, `!!binary` values are
 * decoded to text, and octal numbers may begin with `0o`.
 */
export function goTags(tags: Tags): Tags {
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
