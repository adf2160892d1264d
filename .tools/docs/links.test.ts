/** Checks every page in the repository, so that a moved file or a renamed heading can't leave a dead reference. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { lexer, walkTokens } from 'marked';
import { expect, test } from 'vitest';
import { readHeading } from '../../renderer/features/manual/heading.ts';

const root = join(import.meta.dirname, '../..');
const folders = ['.tools', 'e2e', 'electron', 'member', 'renderer', 'resources'];
const paths = [
  ...readdirSync(root),
  ...folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
  ),
];
const pages = paths.filter((path) => path.endsWith('.md'));

function tokensOf(page, ...types) {
  const found = [];
  void walkTokens(lexer(readFileSync(join(root, page), 'utf8')), (token) => {
    if (types.includes(token.type)) found.push(token);
  });
  return found;
}

const anchors = new Map(
  pages.map((page) => [page, tokensOf(page, 'heading').map(({ text }) => readHeading(text).anchor)]),
);

test.each(pages)('every link and picture in %s leads to a file, and every anchor to a heading', (page) => {
  const isDead = (href) => {
    const [file, anchor] = href.split('#');
    const target = file === '' ? page : posix.join(posix.dirname(page), file).replace(/\/$/, '');
    return !paths.includes(target) || (anchor !== undefined && anchors.get(target)?.includes(anchor) !== true);
  };
  const links = tokensOf(page, 'link', 'image').map(({ href }) => href);
  expect(links.filter((href) => !/^\w+:/.test(href) && isDead(href))).toEqual([]);
});

test('every picture is shown on some page, with a description', () => {
  const shown = pages.flatMap((page) =>
    tokensOf(page, 'image').map(({ href, text }) => ({ path: posix.join(posix.dirname(page), href), text })),
  );
  expect(shown.filter(({ text }) => text === '')).toEqual([]);
  const pictures = paths.filter((path) => path.startsWith('resources/screenshots/'));
  expect(new Set(shown.map(({ path }) => path))).toEqual(new Set(pictures));
});

/** A source file may be named by the end of its path, such as `owners.ts`. */
test.each(pages)('every source file and folder that %s names exists', (page) => {
  const isPath = (text) =>
    /^(?!dist\/)\w[\w./-]*\.(tsx?|[cm]js)$/.test(text) ||
    (/^[\w./-]+\/[\w./-]*$/.test(text) && folders.includes(text.split('/')[0]));
  const named = tokensOf(page, 'codespan')
    .map(({ text }) => text)
    .filter(isPath)
    .map((text) => text.replace(/\/$/, ''));
  expect(named.filter((name) => !paths.some((path) => `/${path}`.endsWith(`/${name}`)))).toEqual([]);
});
