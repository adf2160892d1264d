/** A connection's configuration: its services, and what only kapacitor.conf sets. */
import { ChevronDown, PanelRightOpen } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { getEffectiveConfig } from '../../../member/api/routes/config.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useAnswering, useEachLive } from '../../shared/api/use-live.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useAreOriginals, useMemberNames } from '../../shared/app/lab-context.tsx';
import { useWantedSearch } from '../../shared/app/session.ts';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { ReadAge, TroubleLine } from '../../shared/screen-parts/list-parts.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { listEntries } from '../../shared/services/entries.ts';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { useRefusal } from '../../ui/refusals.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { ConfigPages } from './services/config-pages.tsx';

const everyMs = { services: 30_000, file: 60_000 };

export default function OptionsView(): ReactElement {
  const names = useMemberNames();
  const answering = useAnswering();
  const { isNarrow } = useFrame();
  const isInspectorOpen = useInspectorOpen();
  const refusal = useRefusal('configure');
  const [wanted, setWanted] = useState<string | null>(null);
  const [filter, setFilter] = useState(useWantedSearch());

  const member = names.find((name) => name === wanted) ?? null;
  const shown = member === null ? names : [member];
  // The last values of a member that doesn't respond are better than none.
  const asked = shown.some((name) => answering.includes(name))
    ? shown.filter((name) => answering.includes(name))
    : shown;
  const entries = useEachLive(asked, listEntries, { everyMs: everyMs.services });
  const effective = useEachLive(useAreOriginals() ? [] : asked, getEffectiveConfig, { everyMs: everyMs.file });
  const configs = useMemo(
    () =>
      Array.from(entries, ([name, { value }]) => ({
        name,
        entries: value,
        effective: effective.get(name)?.value ?? null,
      })),
    [entries, effective],
  );

  const isRead = configs.some((config) => config.entries !== null);
  const isWaiting = entries.size < asked.length;
  const error = [...entries.values()].find((live) => live.error !== null)?.error ?? null;
  const unread = shown.filter((name) => entries.get(name)?.error !== null);
  const failedReads = unread.flatMap((name) => entries.get(name)?.readAt ?? []);
  const scopes = [null, ...names].map((name) => ({
    name: name ?? 'All members',
    isChecked: name === member,
    run: () => setWanted(name),
  }));

  return (
    <>
      <ScreenHeader
        title="Configuration"
        choice={
          <ButtonMenu
            label="Member"
            isLong
            groups={[scopes]}
            trigger={
              <Button spokenName={`Member: ${member ?? 'all'}`}>
                {member ?? 'All members'} <Icon of={ChevronDown} size={14} />
              </Button>
            }
          />
        }
        actions={
          <>
            <SearchField
              label="Search all options"
              value={filter}
              onChange={setFilter}
              className="w-[220px] min-w-16"
            />
            {!isInspectorOpen && (
              <Button
                bare
                icon={PanelRightOpen}
                aria-label="Open inspector"
                onClick={() => setInspector({ isOpen: true, isNarrow })}
              />
            )}
          </>
        }
      />
      {isRead && unread.length > 0 && (
        <TroubleLine isBad={false}>
          The current values of {listed(unread)} are unknown.{' '}
          {failedReads.length > 0 && <ReadAge at={Math.min(...failedReads)} />}
        </TroubleLine>
      )}
      {isRead && <ConfigPages configs={configs} member={member} filter={filter.trim().toLowerCase()} />}
      {!isRead && (isWaiting || error === null) && (
        <LoadingPanel what={`Reading options from ${member ?? 'each member'}`} />
      )}
      {!isRead && !isWaiting && error !== null && (
        <ErrorPanel title={refusal ?? 'The options could not be read.'} original={error.message} onRetry={readAgain} />
      )}
    </>
  );
}
