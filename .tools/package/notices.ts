/** Collects the licences of the npm packages whose code or fonts are bundled into a folder of `dist/`. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

const spdx = 'https://spdx.org/licenses';
const divider = `\n\n${'='.repeat(80)}\n`;

/** Writes NOTICES.txt into `folder`. `inputs` are the absolute paths of all files that were bundled into it. */
export function writeNotices(folder: string, inputs: readonly string[]): void {
  const packages = new Map<string, string[]>();
  for (const input of new Set(inputs)) {
    // Bundlers mark the modules that they generate with a null character.
    const [found] = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input.replaceAll('\\', '/')) ?? [];
    if (found !== undefined) packages.set(found, [...(packages.get(found) ?? []), input]);
  }
  const notices = new Set([...packages].map(([path, sources]) => noticeOf(path, sources)));
  const head = 'The files in this folder contain parts of the following packages, under their own licences.';
  writeFileSync(join(folder, 'NOTICES.txt'), `${[head, ...[...notices].toSorted()].join(divider)}\n`);
}

/** A `NAME VERSION` for each package in the NOTICES.txt of `folder`. */
export function noticedPackages(folder: string): readonly string[] {
  const notices = readFileSync(join(folder, 'NOTICES.txt'), 'utf8').split(divider);
  return notices.flatMap((notice) => /^\S+ \d\S*/.exec(notice)?.[0] ?? []);
}

function noticeOf(folder: string, sources: readonly string[]): string {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8').trim();
  const { name, version, license, author } = JSON.parse(read('package.json')) as Manifest;
  const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? [entry.name] : []));
  const texts = files.filter((file) => /^(licen[cs]e|copying|notice)/i.test(file)).map(read);
  if (texts.length === 0) {
    if (license === undefined) throw new Error(`${name} has no licence, so it must not be bundled`);
    const holder = typeof author === 'object' ? author.name : (author ?? `the authors of ${name}`);
    const links = license.match(/[\w.-]+/g)?.flatMap((id) => (/^(AND|OR)$/.test(id) ? [] : [`${spdx}/${id}.html`]));
    // A package without a licence file may have its notice at the end of the README, or at the top of its sources.
    const readme = files.find((file) => /^readme\.md$/i.test(file));
    const [, section = ''] = /^#+ *Licen[cs]e\s*$([^]*)/im.exec(readme === undefined ? '' : read(readme)) ?? [];
    const headers = sources.map((file) => (existsSync(file) ? copyrightHeader(readFileSync(file, 'utf8')) : ''));
    texts.push(`By ${holder}. Licence: ${links?.join(' ')}`, ...new Set([section.trim(), ...headers].filter(Boolean)));
  }
  return [`${name} ${version}${license === undefined ? '' : ` (${license})`}`, ...texts].join('\n\n');
}

function copyrightHeader(source: string): string {
  return /^\/\/ Copyright.*(?:\r?\n\/\/.*)*/m.exec(source)?.[0] ?? '';
}

/** A Vite plugin that adds the path of each bundled module and asset to `inputs`. `root` is the root of the page. */
export function collectInputs(inputs: string[], root: string): Plugin {
  return {
    name: 'collect-inputs',
    generateBundle(_options, bundle) {
      for (const output of Object.values(bundle)) {
        if (output.type === 'chunk') inputs.push(...output.moduleIds);
        else inputs.push(...output.originalFileNames.map((file) => resolve(root, file)));
      }
    },
  };
}
