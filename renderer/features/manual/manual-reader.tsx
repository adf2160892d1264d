/** The manual's contents and search on the left, and the open page on the right. */
import './manual.css';
import { ArrowLeft } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef, useState, type MouseEvent, type ReactElement, type ReactNode } from 'react';
import { present } from '../../../member/base/errors/assert.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { chapters, pageAt, pictureAt, resolveLink, search, type Page } from './manual-pages.ts';
import { renderMarkdown } from './markdown.tsx';

interface ReaderProps {
  readonly place: string;
  readonly onOpen: (place: string) => void;
}

interface Visit {
  readonly place: string;
  readonly scrollTop: number;
}

interface Trail {
  readonly earlier: readonly Visit[];
  /** The visit to which Back has just returned. */
  readonly returned: Visit | null;
}

export default function ManualReader({ place, onOpen }: ReaderProps): ReactElement {
  const page = present(pageAt(place), `the page ${place}`);
  const article = useRef<HTMLElement>(null);
  const [trail, setTrail] = useState<Trail>({ earlier: [], returned: null });
  const { earlier } = trail;
  const open = (next: string): void => {
    setTrail({ earlier: [...earlier, { place, scrollTop: article.current?.scrollTop ?? 0 }], returned: null });
    onOpen(next);
  };
  const goBack = (): void => {
    const returned = earlier.at(-1);
    if (returned === undefined) return;
    setTrail({ earlier: earlier.slice(0, -1), returned });
    onOpen(returned.place);
  };
  useLayoutEffect(() => {
    if (article.current === null) return;
    const section = article.current.querySelector<HTMLElement>(`[data-anchor="${place.split('#')[1] ?? ''}"]`);
    const { returned } = trail;
    article.current.scrollTop = returned?.place === place ? returned.scrollTop : (section?.offsetTop ?? 0);
  }, [place, trail]);
  const followLink = (event: MouseEvent): void => {
    const target =
      event.target instanceof Element ? event.target.closest<HTMLElement>('[data-place]')?.dataset['place'] : undefined;
    if (target === undefined) return;
    event.preventDefault();
    open(target);
  };
  return (
    <div className="flex min-h-0 flex-1 border-t border-line-2" onClick={followLink}>
      <Contents current={page}>
        <Button look="ghost" bare icon={ArrowLeft} aria-label="Back" isOff={earlier.length === 0} onClick={goBack} />
      </Contents>
      <article
        ref={article}
        tabIndex={0}
        aria-label={page.title}
        className="manual relative min-w-0 flex-1 overflow-y-auto"
      >
        {useMemo(() => renderPage(page), [page])}
      </article>
    </div>
  );
}

function renderPage({ path, sections }: Page): ReactNode {
  const link = (href: string, label: ReactNode): ReactNode => {
    if (href.startsWith('https://'))
      return (
        <a href={href} target="_blank" rel="noreferrer">
          {label}
        </a>
      );
    // Addresses in examples are only text.
    if (/^\w+:/.test(href)) return label;
    const target = resolveLink(path, href);
    if (pageAt(target) === undefined) return <span title={`In the repository: ${target}`}>{label}</span>;
    return (
      <a href={`#/${target}`} data-place={target}>
        {label}
      </a>
    );
  };
  const picture = (href: string, description: string): ReactNode => {
    const address = pictureAt(resolveLink(path, href));
    return address === undefined ? null : <img src={address} alt={description} />;
  };
  return sections.map(({ anchor, tokens }, index) => (
    <section key={`${path} ${index}`} data-anchor={anchor}>
      {renderMarkdown(tokens, { link, picture })}
    </section>
  ));
}

/** The list is several screens long, and a link or the palette may open any page. */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView?.({ block: 'nearest' });
}

function Contents({ current, children }: { readonly current: Page; readonly children: ReactNode }): ReactElement {
  const [query, setQuery] = useState('');
  const matches = query.trim() === '' ? null : search(query);
  const row = 'block w-full rounded-sm px-2 py-1 whitespace-normal hover:bg-press';
  return (
    <nav aria-label="Pages" className="flex w-60 max-w-[32%] shrink-0 flex-col border-r border-line-2">
      <div className="flex items-center gap-1 p-3">
        {children}
        <SearchField label="Search the manual" value={query} onChange={setQuery} className="min-w-0 flex-1" />
      </div>
      <div className="overflow-y-auto px-3 pb-3">
        {matches?.length === 0 && <p className="px-2 text-ink-2">No section contains all of these words.</p>}
        {matches?.map(({ page, section }, index) => (
          <button key={index} data-place={`${page.path}#${section.anchor}`} className={row}>
            {section.title}
            <span className="block text-2xs text-ink-3">{page.title}</span>
          </button>
        ))}
        {matches === null &&
          Object.entries(chapters).map(([name, listed]) => (
            <div key={name} role="group" aria-label={name}>
              <div className="px-2 pt-2 pb-1 text-2xs font-[550] text-ink-3">{name}</div>
              {listed.map(({ path, title }) => (
                <button
                  key={path}
                  ref={path === current.path ? bringIntoView : undefined}
                  data-place={path}
                  aria-current={path === current.path ? 'page' : undefined}
                  className={classes(row, path === current.path && 'bg-press')}
                >
                  {title}
                </button>
              ))}
            </div>
          ))}
      </div>
    </nav>
  );
}
