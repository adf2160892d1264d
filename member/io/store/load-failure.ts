/** Says why LMDB's native module can't be loaded. */
import { errorText } from '../../base/errors/error-text.ts';

const libraries: Readonly<Record<string, string>> = { GLIBC: 'glibc', GLIBCXX: 'libstdc++', CXXABI: 'libstdc++' };

/** The module's loader puts the system's own reason, if there is one, among many lines of advice for developers. */
export function storeLoadFailure(error: unknown): string {
  const text = errorText(error);
  const [, version, library = ''] = /version `((GLIBC|GLIBCXX|CXXABI)_[\d.]+)' not found/.exec(text) ?? [];

  if (version !== undefined) {
    const cause = `this system's ${libraries[library]} is too old: it lacks ${version}`;
    return `cannot load the store's module, because ${cause}. Use Debian 12, Ubuntu 22.04, RHEL 9 or later, or the container image`;
  }

  const [cause] = text.trim().split('\n');
  return `cannot load the store's module on ${process.platform} ${process.arch}: ${cause}. Install a build that was made for this system`;
}
