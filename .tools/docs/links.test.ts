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

function linksOf(page) {
  return tokensOf(page, 'link').map(({ href }) => posix.join(posix.dirname(page), href.split('#')[0]));
}

const index = 'resources/docs/index.md';

test('the index leads to every page of the manual', () => {
  const listed = [index, ...linksOf(index)];
  expect(pages.filter((page) => page.startsWith('resources/docs/') && !listed.includes(page))).toEqual([]);
});

test('each path has at most five guides, begins in the README, and leads from one guide to the next', () => {
  const routes = tokensOf(index, 'paragraph').filter(({ text }) => text.includes('→'));
  expect(routes).toHaveLength(3);
  for (const route of routes) {
    const guides = route.tokens.filter(({ type }) => type === 'link').map(({ href }) => `resources/docs/${href}`);
    expect(guides.length).toBeLessThanOrEqual(5);
    expect(linksOf('README.md')).toContain(guides[0]);
    for (const [at, next] of guides.slice(1).entries()) {
      const [, ending] = readFileSync(join(root, guides[at]), 'utf8').split('\n## Next\n');
      expect(`${guides[at]}: ${ending}`).toContain(`](${posix.basename(next)})`);
    }
  }
});

/** Copies of released files stay on people's servers, so this list only grows. */
test.each([
  // compose.yml and kubernetes.yml
  'guides/containers.md',
  'reference/sizing.md',
  // kapacitor.conf
  'guides/operating.md',
  // The app's menus and buttons
  'guides/first-steps.md',
  'guides/scenarios.md#actions',
  'reference/commands.md',
  'reference/configuration.md',
  'reference/handlers.md',
  'reference/nodes.md',
  'reference/scenario-files.md#actions',
])('%s, to which a release points, still exists', (place) => {
  const [file, anchor] = place.split('#');
  expect(pages).toContain(`resources/docs/${file}`);
  expect([undefined, ...anchors.get(`resources/docs/${file}`)]).toContain(anchor);
});

test('in the manual, only the changelog names earlier releases', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const naming = pages
    .filter((page) => /^README|^resources\//.test(page))
    .filter((page) =>
      (readFileSync(join(root, page), 'utf8').match(/(?<![\d.])0\.\d+\.0\b(?!\.\d)/g) ?? []).some(
        (one) => one !== version,
      ),
    );
  expect(naming.map((page) => posix.basename(page))).toEqual(['changelog.md']);
});
