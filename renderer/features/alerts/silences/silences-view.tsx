/** The cluster's silences. All members share them, so they are read from one. */
import { BellOff, Plus } from 'lucide-react';
import { useMemo, useRef, useState, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { tagTermsOf } from '../../../../member/alerts/matchers/tag-terms.ts';
import type { SilenceView } from '../../../../member/api/silences.ts';
import { silenceLists, useAlertViewCounts, useFiring } from '../../../shared/alerts/use-firing.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { nothingYet } from '../../../shared/query/live.ts';
import { greyWhenStale, NoMatches, ReadAge, UnknownList } from '../../../shared/screen-parts/list-parts.tsx';
import { Fact, ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { counted, figure, zone } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { EmptyPanel, ErrorPanel, Foot, LoadingPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { closeSilence, openSilence, useOpenSilence } from './silence-draft.ts';
import { SilenceList } from './silence-list.tsx';
import { SilencePane } from './silence-pane.tsx';

const none: readonly Firing[] = [];

export default function SilencesView(): ReactElement {
  const firing = useFiring();
  const { isNarrow } = useFrame();
  const member = firing.capable[0] ?? firing.members[0] ?? '';
  const { value, error, readAt } = useLives(silenceLists, member === '' ? [] : [member]).get(member) ?? nothingYet;
  const [text, setText] = useState('');
  const open = useOpenSilence();
  const canChange = useCanChange() && value !== null;
  const alerts = firing.alerts ?? none;
  const box = useRef<HTMLDivElement>(null);
  const shown = useMemo(
    () => value?.silences.filter((silence) => textOf(silence).includes(text.trim().toLowerCase())) ?? [],
    [value, text],
  );
  const count = (status: SilenceView['status']): string =>
    figure(value?.silences.filter((one) => one.status === status).length ?? 0);
  const create = canChange && (
    <Button needs="silence" icon={Plus} bare={isNarrow} aria-label="New silence" onClick={() => openSilence({})}>
      {!isNarrow && 'New silence'}
    </Button>
  );
  const close = (): void => {
    closeSilence();
    requestAnimationFrame(() => box.current?.querySelector<HTMLElement>('[role=grid]')?.focus());
  };
  return (
    <div ref={box} className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Alerts"
        counts={useAlertViewCounts()}
        facts={
          readAt !== null && (
            <>
              <Fact>
                <b className="num">{count('active')}</b> active
              </Fact>
              <Fact>
                <b className="num">{count('upcoming')}</b> upcoming
              </Fact>
              <Fact>{counted(alerts.filter(({ silence }) => silence !== undefined).length, 'alert')} silenced</Fact>
              <ReadAge at={readAt} />
            </>
          )
        }
        actions={
          <>
            <SearchField label="Search silences" value={text} onChange={setText} className="w-48 min-w-20" />
            {create}
          </>
        }
      />
      <div data-region="canvas" className="flex min-h-0 flex-1">
        <div className={isNarrow && open !== undefined ? 'hidden' : 'flex min-h-0 min-w-0 flex-1 flex-col'}>
          {value === null ? (
            <Unread error={error} />
          ) : value.silences.length === 0 && error?.code === 'unreachable' ? (
            <UnknownList what="silences" emptyAt={readAt} />
          ) : value.silences.length === 0 ? (
            <EmptyPanel
              icon={BellOff}
              title="No silences"
              action={
                canChange && (
                  <Button needs="silence" icon={Plus} onClick={() => openSilence({})}>
                    New silence
                  </Button>
                )
              }
            >
              A silence holds back the messages of some alerts for a while.
            </EmptyPanel>
          ) : shown.length === 0 ? (
            <NoMatches what="silences" onClear={() => setText('')} />
          ) : (
            <SilenceList silences={shown} alerts={alerts} canChange={canChange} />
          )}
          {value !== null && <Foot>Times are in {zone(wallNow())}</Foot>}
          <OfferCommand line="kapacitor silence list" />
        </div>
        {open !== undefined && (
          <SilencePane key={open.serial} silence={open.silence} alerts={alerts} member={member} onClose={close} />
        )}
      </div>
    </div>
  );
}

function textOf({ reason, author, login, 'ended-by': endedBy, match }: SilenceView): string {
  return [
    reason,
    author,
    login,
    endedBy,
    match.topic,
    match.id,
    match.task,
    ...tagTermsOf(match).map((term) => term.join('')),
  ]
    .join(' ')
    .toLowerCase();
}

function Unread({ error }: Pick<typeof nothingYet, 'error'>): ReactElement {
  if (error === null) return <LoadingPanel what="Reading the silences" />;
  if (error.code === 'not-found')
    return <EmptyPanel icon={BellOff} title="These members are too old to have silences" />;
  return <ErrorPanel title="The silences could not be read." original={error.message} onRetry={readAgain} />;
}
