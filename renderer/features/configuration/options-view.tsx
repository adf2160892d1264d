/** A connection's configuration: a form for each service, and what only kapacitor.conf sets. */
import { SlidersHorizontal } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { getEffectiveConfig } from '../../../member/api/routes/config.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { useHasService } from '../../shared/api/known-services.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useAnswering, useEachLive, useLive } from '../../shared/api/use-live.ts';
import { useCanChange, useHost, useMemberNames } from '../../shared/app/lab-context.tsx';
import { useWantedSearch } from '../../shared/app/session.ts';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { ChangeDialog } from '../../shared/services/change-dialog.tsx';
import { listEntries, titleOf } from '../../shared/services/entries.ts';
import type { ServiceChange } from '../../shared/services/service-change.ts';
import { Chip } from '../../ui/chip.tsx';
import { Marked } from '../../ui/marked.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { MemberChoice } from './member-choice.tsx';
import { configPages, type ConfigPage } from './services/config-pages.ts';
import { EntryForm } from './services/entry-form.tsx';
import { MarkChips } from './services/option-field.tsx';
import { marksOf, type Marks, type ReadConfig } from './services/option-marks.ts';

const slowly = { everyMs: 10_000 };

export default function OptionsView(): ReactElement {
  const [members, [answering], canChange] = [useMemberNames(), useAnswering(), useCanChange()];
  const [wanted, setWanted] = useState(answering);
  const [filter, setFilter] = useState(useWantedSearch());
  const [chosen, setChosen] = useState({ id: '', changesMade: 0 });
  const [change, setChange] = useState<ServiceChange | null>(null);
  const name = members.find((one) => one === wanted) ?? answering ?? members[0] ?? '';
  const member = useHost((host) => host.members.find((one) => one.name === name));
  const { value: entries, error } = useLive(name, listEntries, slowly);
  const effective = useLive(name, getEffectiveConfig, slowly).value;
  const others = useOtherConfigs(name);
  const marksOn = (one: ConfigPage) => marksOf(one, effective, others);
  const hasService = useHasService(name);
  const canAdd = (section: string): boolean => canChange && hasService(section);
  const pages = configPages(entries ?? [], effective?.options ?? {}, { filter: filter.trim().toLowerCase(), canAdd });
  const page = pages.find(({ id }) => id === chosen.id) ?? pages[0];
  const review = (next: ServiceChange): void => {
    setWanted(name);
    setChosen({ ...chosen, id: page?.id ?? '' });
    setChange(next);
  };
  const close = (isDone: boolean): void => {
    if (isDone && change !== null) setChosen({ id: titleOf(change), changesMade: chosen.changesMade + 1 });
    setChange(null);
  };
  return (
    <>
      <ScreenHeader
        title="Configuration"
        facts={
          <>
            <MemberChoice members={members} chosen={name} onChoose={setWanted} />
            {entries !== null && error !== null && <Chip tone="suspect">last known values</Chip>}
          </>
        }
        actions={<SearchField label="Filter options" value={filter} onChange={setFilter} className="w-44" />}
      />
      {entries === null && error === null && <LoadingPanel what={`Reading options from ${name}`} />}
      {entries === null && error !== null && (
        <ErrorPanel title="The options could not be read." original={error.message} onRetry={readAgain} />
      )}
      {entries !== null && page === undefined && <EmptyPanel icon={SlidersHorizontal} title="No matching options" />}
      {entries !== null && page !== undefined && (
        <div data-region="canvas" className="flex min-h-0 flex-1">
          <PageList pages={pages} current={page} marksOn={marksOn} onChoose={(id) => setChosen({ ...chosen, id })} />
          {'fixed' in page ? (
            <FixedOptions {...page} marks={marksOn(page)} />
          ) : (
            <EntryForm
              key={`${name} ${page.id} ${chosen.changesMade}`}
              {...page}
              entries={entries}
              marks={marksOn(page)}
              member={member}
              onChange={review}
            />
          )}
        </div>
      )}
      {change !== null && member !== undefined && <ChangeDialog first={member} change={change} onClose={close} />}
    </>
  );
}

function useOtherConfigs(own: string): readonly ReadConfig[] {
  const names = useAnswering().filter((name) => name !== own);
  const entries = useEachLive(names, listEntries, slowly);
  const effective = useEachLive(names, getEffectiveConfig, slowly);
  return names.map((name) => ({
    name,
    entries: entries.get(name)?.value ?? null,
    effective: effective.get(name)?.value ?? null,
  }));
}

function PageMark({ marks }: { readonly marks: readonly Marks[] }): ReactElement | null {
  if (marks.length === 0) return null;
  const differs = marks.some(({ difference }) => difference !== '');
  return (
    <span
      aria-hidden="true"
      className={`float-right pl-1 text-2xs leading-5 ${differs ? 'text-suspect' : 'text-ink-2'}`}
    >
      {differs ? 'differs' : 'overridden'}
    </span>
  );
}

interface PageListProps {
  readonly marksOn: (page: ConfigPage) => ReadonlyMap<string, Marks>;
  readonly pages: readonly ConfigPage[];
  readonly current: ConfigPage;
  readonly onChoose: (id: string) => void;
}

function PageList({ pages, current, marksOn, onChoose }: PageListProps): ReactElement {
  return (
    <nav aria-label="Sections" className="w-48 shrink-0 overflow-y-auto border-r border-line-1 px-2 pb-2.5">
      {Array.from(
        grouped(pages, ({ group }) => group),
        ([group, own]) => (
          <div key={group} role="group" aria-label={group}>
            <div className="px-2 pt-3 pb-1 text-xs font-medium text-ink-3">{group}</div>
            {own.map((page) => (
              <button
                key={page.id}
                type="button"
                aria-current={page.id === current.id || undefined}
                onClick={() => onChoose(page.id)}
                className="block h-[26px] w-full truncate rounded-sm px-2 text-left text-ink-2 hover:bg-hover aria-current:bg-press aria-current:text-ink-1"
              >
                <PageMark marks={[...marksOn(page).values()]} />
                {page.title}
              </button>
            ))}
          </div>
        ),
      )}
    </nav>
  );
}

function FixedOptions({
  title,
  fixed,
  marks,
}: Extract<ConfigPage, { fixed: unknown }> & { readonly marks: ReadonlyMap<string, Marks> }): ReactElement {
  return (
    <div role="region" aria-label={title} tabIndex={0} className="min-w-0 flex-1 overflow-y-auto">
      <p className="flex min-h-11 items-center border-b border-line-1 px-5 text-ink-2">
        To change these, edit kapacitor.conf on the server and restart the member.
      </p>
      <dl className="grid gap-3 px-5 py-4 text-xs">
        {fixed.map(([path, text]) => (
          <div key={path}>
            <dt className="mono break-all">{`${path} = ${text}`}</dt>
            <dd className="text-ink-3">
              <Marked text={optionAt(path)?.field.help ?? ''} />
              <MarkChips marks={marks.get(path)} />
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
