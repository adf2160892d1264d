import { err, ok, type Result } from '../../base/errors/result.ts';

/**
 * The folder that a sideload source refers to. As in 1.5.4, it has the form `file:///path/to/folder`, and
 * the host, query and fragment are ignored. Error messages also match those in 1.5.4. On Windows, the path may
 * begin with a drive: `file:///C:/data`.
 */
export function sourceFolder(url: string, platform = process.platform): Result<string, string> {
  const [withoutFragment = ''] = url.split('#');
  if (withoutFragment.startsWith(':')) return err(`parse ${url}: missing protocol scheme`);
  const scheme = /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(withoutFragment)?.[1] ?? '';
  if (scheme.toLowerCase() !== 'file')
    return err(`unsupported source scheme ${JSON.stringify(scheme.toLowerCase())}, must be 'file', 'http', or 'https'`);
  const [rest = ''] = withoutFragment.slice(scheme.length + 1).split('?');
  // In `file://C:/data`, the drive would be ignored as a host, and the folder would be looked for on another drive.
  const whole = platform === 'win32' ? rest.replace(/^\/\/(?=[A-Za-z]:[/\\])/, '///') : rest;
  const path = whole.startsWith('//') ? whole.slice(2).replace(/^[^/]*/, '') : whole.startsWith('/') ? whole : '';
  const decoded = unescaped(path);
  if (decoded === undefined) return err(`parse ${url}: invalid URL escape ${JSON.stringify(badEscape(path))}`);
  if (!decoded.startsWith('/')) return err(`sideload source path must be absolute ${JSON.stringify(decoded)}`);
  return ok(platform === 'win32' ? decoded.replace(/^\/(?=[A-Za-z]:[/\\])/, '') : decoded);
}

function unescaped(path: string): string | undefined {
  try {
    return decodeURIComponent(path);
  } catch {
    return undefined;
  }
}

function badEscape(path: string): string {
  return /%(?![0-9A-Fa-f]{2}).{0,2}/.exec(path)?.[0] ?? path;
}
