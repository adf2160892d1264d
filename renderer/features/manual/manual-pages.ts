/** The pages of the manual, parsed. A *place* is a page's path in the repository, with an optional `#heading`. */
import { lexer, walkTokens, type MarkedToken } from 'marked';
import { present } from '../../../member/base/errors/assert.ts';
import { readHeading } from './heading.ts';

/** A heading and everything up to the next one. */
export interface Section {
  readonly title: string;
  readonly anchor: string;
  readonly tokens: readonly MarkedToken[];
  /** The source in lower case, for searching. */
  readonly text: string;
}

export interface Page {
  readonly path: string;
  readonly title: string;
  readonly sections: readonly Section[];
}

const sources = import.meta.glob<string>(
  ['../../../README.md', '../../../resources/docs/**/*.md', '../../../resources/samples/README.md'],
  { query: '?raw', import: 'default', eager: true },
);

/** The README's animation is left out, because it is larger than all pictures together and can't be paused. */
const pictures = import.meta.glob<string>(
  ['../../../resources/screenshots/*.webp', '!../../../resources/screenshots/failover.webp'],
  { query: '?url', import: 'default', eager: true },
);

/** The address in the app of the picture at this path in the repository. */
export function pictureAt(path: string): string | undefined {
  return pictures[`../../../${path}`];
}

function parse(path: string, source: string): Page {
  // Without extensions, the lexer returns only its own kinds of tokens.
  const all = lexer(source) as MarkedToken[];
  const headings = all.flatMap((token, at) => (token.type === 'heading' ? [{ at, ...readHeading(token.text) }] : []));
  const sections = headings.map(({ at, title, anchor }, index) => {
    const tokens = all.slice(at, headings[index + 1]?.at);
    return { title, anchor, tokens, text: tokens.map(({ raw }) => raw.toLowerCase()).join('') };
  });
  return { path, title: sections[0]?.title ?? path, sections };
}

export const pages: readonly Page[] = Object.entries(sources).map(([path, source]) =>
  parse(path.replace('../../../', ''), source),
);

export function pageAt(place: string): Page | undefined {
  return pages.find(({ path }) => path === place.split('#')[0]);
}

/** The place to which a relative link on the page at `path` leads. */
export function resolveLink(path: string, href: string): string {
  const { pathname, hash } = new URL(href, `https://manual/${path}`);
  return pathname.slice(1) + hash;
}

const indexPage = present(pageAt('resources/docs/index.md'), "the manual's index");

/** A link to a file outside the manual is left out. */
function pagesListedIn(section: Section): readonly Page[] {
  const listed: Page[] = [];

  void walkTokens([...section.tokens], (token) => {
    if (token.type !== 'link') return;
    const page = pageAt(resolveLink(indexPage.path, token.href));
    if (page !== undefined) listed.push(page);
  });

  return listed;
}

/** Each section of the index is a chapter. A page that the index links to again stays in its first chapter. */
function chaptersOf(sections: readonly Section[]): Record<string, readonly Page[]> {
  let placed = new Set<Page>();

  return Object.fromEntries(
    sections.map((section) => {
      const added = new Set(pagesListedIn(section)).difference(placed);
      placed = placed.union(added);
      return [section.title, [...added]];
    }),
  );
}

/** The index itself stands in for its introduction. */
export const chapters: Readonly<Record<string, readonly Page[]>> = {
  Contents: [indexPage],
  ...chaptersOf(indexPage.sections.slice(1)),
};

export interface Match {
  readonly page: Page;
  readonly section: Section;
}

/** The sections that contain every word. Those with the words in their heading come first. */
export function search(query: string): readonly Match[] {
  const words = query.toLowerCase().trim().split(/\s+/);
  const hasAll = (text: string): boolean => words.every((word) => text.includes(word));
  const rank = ({ section }: Match): number => (hasAll(section.title.toLowerCase()) ? 0 : 1);
  return Object.values(chapters)
    .flat()
    .flatMap((page) => page.sections.filter(({ text }) => hasAll(text)).map((section) => ({ page, section })))
    .toSorted((a, b) => rank(a) - rank(b));
}
