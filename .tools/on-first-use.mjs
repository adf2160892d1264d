// An esbuild plugin that runs a module when one of its exports is first used, instead of when it is imported.
// Node's modules are part of Node, and the packages stay in the bundle. So nothing is read from the disk later, when
// an upgrade may have replaced the files.

const lazyModules = /^(node:.+|yaml|re2js|@grpc\/grpc-js)$/;
const namespace = 'on-first-use';

/**
 * esbuild gives each importer an object with this module's prototype. The first use of a name reaches the proxy, which
 * copies the value into that object. So later uses cost no more than any property.
 */
const standIn = (name) => `
  module.exports = Object.create(new Proxy({}, {
    get(_, key, importer) {
      if (key === '__esModule') return false;
      const value = require(${JSON.stringify(name)})[key];
      Object.defineProperty(importer, key, { value });
      return value;
    },
  }));`;

export const onFirstUse = {
  name: namespace,
  setup({ onResolve, onLoad, initialOptions }) {
    onResolve({ filter: lazyModules }, ({ path, kind, importer }) =>
      kind === 'import-statement' && !importer.includes('node_modules') ? { path, namespace } : undefined,
    );
    onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: standIn(path),
      resolveDir: initialOptions.absWorkingDir,
    }));
  },
};
