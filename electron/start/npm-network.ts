/** Finds out how npm reaches the network, so that Electron's installer can go the same way. */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

type Environment = Readonly<Record<string, string | undefined>>;

/** The texts of npm's configuration files, the one with the highest precedence first. `project` is the app's folder. */
export function npmrcTexts(project: string, environment: Environment): string[] {
  const isWindows = process.platform === 'win32';
  const usualPrefix = isWindows ? join(environment['APPDATA'] ?? '', 'npm') : dirname(dirname(process.execPath));
  return [
    join(project, '.npmrc'),
    fromEnvironment('userconfig', environment) ?? join(homedir(), '.npmrc'),
    fromEnvironment('globalconfig', environment) ??
      join(fromEnvironment('prefix', environment) ?? usualPrefix, 'etc/npmrc'),
  ].flatMap((file) => (existsSync(file) ? readFileSync(file, 'utf8') : []));
}

/**
 * The variables to add to the installer's environment. `npm config get` can't be used for this, because it refuses to
 * print a proxy's address that has a password in it.
 */
export function installerNetwork(npmrcs: readonly string[], environment: Environment): Record<string, string> {
  const setting = (name: string): string | undefined =>
    [fromEnvironment(name, environment), ...npmrcs.map((text) => fromFile(name, text, environment))].find(Boolean);
  const variable = (name: string): string | undefined => environment[name] || environment[name.toUpperCase()];
  const proxy = [setting('https_proxy'), setting('proxy'), variable('https_proxy'), variable('http_proxy')].find(
    (address) => Boolean(address) && address !== 'false' && address !== 'null',
  );
  const all = {
    ELECTRON_GET_USE_PROXY: proxy && '1',
    // The installer prefers the lower-case names.
    https_proxy: proxy,
    http_proxy: proxy,
    no_proxy: setting('noproxy'),
    ELECTRON_MIRROR: environment['ELECTRON_MIRROR'] ?? setting('electron_mirror'),
    ELECTRON_CUSTOM_DIR: environment['ELECTRON_CUSTOM_DIR'] ?? setting('electron_custom_dir'),
    NODE_EXTRA_CA_CERTS: environment['NODE_EXTRA_CA_CERTS'] ?? setting('cafile'),
  };
  return Object.fromEntries(Object.entries(all).flatMap(([name, value]) => (value ? [[name, value]] : [])));
}

const plainName = (name: string): string => name.trim().toLowerCase().replaceAll('-', '_');

function fromEnvironment(name: string, environment: Environment): string | undefined {
  return Object.entries(environment).find(([key]) => plainName(key) === `npm_config_${name}`)?.[1];
}

function fromFile(name: string, text: string, environment: Environment): string | undefined {
  const lines = [...text.matchAll(/^(.+?)=(.*)/gm)];
  const value = lines.findLast(([, key = '']) => plainName(key) === name)?.[2]?.trim();
  // Outside quotes, ; and # begin a comment.
  const bare = /^(["'])(.*)\1$/.exec(value ?? '')?.[2] ?? value?.replace(/(?<!\s)\s*[;#].*/, '');
  return bare?.replaceAll(/\$\{(\w+)\??\}/g, (_all, variable: string) => environment[variable] ?? '');
}
