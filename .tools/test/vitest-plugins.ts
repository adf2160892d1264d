/** Two adjustments to how Vitest loads our modules. */
import type { Plugin } from 'vitest/config';

/** A value is undefined if it is passed on from a module that is still loading. */
const replaceGetters = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
`;

/**
 * Vitest turns every export into a getter, so each use of an imported name is a call. That slows the simulator and the
 * parsers down. Once a module has run, this replaces its getters with their values.
 */
export const plainExports: Plugin = {
  name: 'plain-exports',
  enforce: 'post',
  transform(code, id) {
    // Only a getter can follow a variable that is assigned again.
    if (!/\.tsx?$/.test(id) || /^(export )?let /m.test(code)) return null;
    // No line moves, so the source map stays right.
    return { code: code + replaceGetters, map: null };
  },
};

/** A cached glob would miss new files. Vitest knows that, but overlooks a call that has a type argument. */
export const uncachedGlobs: Plugin = {
  name: 'uncached-globs',
  configureVitest({ defineCacheKeyGenerator: defineKey }) {
    defineKey(({ sourceCode }) => (sourceCode.includes('import.meta.glob') ? false : undefined));
  },
};
