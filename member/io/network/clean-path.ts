/** Normalizes request paths as 1.5.4 does. */

/** Removes double slashes and resolves `.` and `..`. A trailing slash is preserved. The path must begin with `/`. */
export function cleanPath(path: string): string {
  if (!unclean.test(path)) return path;
  const kept: string[] = [];
  for (const element of path.split('/')) {
    if (element === '' || element === '.') continue;
    if (element === '..') kept.pop();
    else kept.push(element);
  }
  const joined = `/${kept.join('/')}`;
  const endsOpen = path.endsWith('/') || path.endsWith('/.') || path.endsWith('/..');
  return endsOpen && joined !== '/' ? `${joined}/` : joined;
}

const unclean = /\/\/|\/\.\.?(?:\/|$)/;

/** Decodes percent escapes, and leaves malformed ones unchanged. */
export function decodePath(path: string): string {
  if (!path.includes('%')) return path;
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
