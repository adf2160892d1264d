/** Compares tasks, templates, handlers and options across all members, and makes them equal. */
import { ChevronDown, Equal } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { alignCommand, itemName } from '../../../electron/contract/alignment.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { hasMod } from '../../shared/app/keys.ts';
import { useHost, useIsLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { Comparing } from '../../shared/connections/comparing.tsx';
import {
  ChangeList,
  CompareAgain,
  kindGroups,
  ReviewColumns,
  useWhyNoChange,
  type ChangeRow,
} from '../../shared/change-review/change-list.tsx';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { useReportedDifference } from '../../shared/verdict/known-differences.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { ActionBar, EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { DifferenceDetail, FindingDetail } from './difference-detail.tsx';
import { rowNote } from './row-words.ts';
import {
  itemCommand,
  oddMember,
  rowsOf,
  startsTicked,
  stepsFor,
  suggestedVersion,
  versionOn,
  type Row,
  type Step,
  type Version,
} from './rows.ts';
import { changedMembers, changesText, useAlign, type Align } from './use-align.ts';
import { useComparison, type Compared } from './use-comparison.ts';
import { useFindings, type Findings } from './use-findings.ts';
import { WhatWasCompared } from './what-was-compared.tsx';

export default function DifferencesView(): ReactElement {
  const compared = useComparison();
  const isLab = useIsLab();
  const { value, error, again } = compared;
  if (value !== null && error === null) return <Body comparison={value} compared={compared} />;

  const waiting = isLab ? (
    <LoadingPanel what="Comparing the members" />
  ) : (
    <Comparing of="align.compare" what="Comparing the members" />
  );
  return (
    <>
      <ScreenHeader title="Differences" />
      {error === null ? (
        waiting
      ) : (
        <ErrorPanel
          title="The members could not be compared."
          original={error.message}
          next={error.code === 'refused' ? undefined : 'Start a member, or check its log.'}
          onRetry={again}
        />
      )}
    </>
  );
}

/** What the user has decided about a row. A version is known by its text, which outlasts a new comparison. */
interface Decision {
  readonly text: string | undefined;
  readonly isTicked: boolean;
}

function useDecisions(rows: readonly Row[]) {
  const [decisions, setDecisions] = useState<ReadonlyMap<string, Decision>>(new Map());
  const odd = useMemo(() => oddMember(rows), [rows]);

  const decidedVersion = (row: Row): Version | undefined =>
    row.versions.find(({ text }) => text === decisions.get(row.key)?.text);
  const isTicked = (row: Row): boolean => {
    const decision = decisions.get(row.key);
    return decision === undefined ? startsTicked(row, odd) : decision.isTicked && decidedVersion(row) !== undefined;
  };
  const decide = (row: Row, version: Version | undefined, isOn: boolean): void =>
    setDecisions((known) => new Map(known).set(row.key, { text: version?.text, isTicked: isOn && !row.item.isShared }));

  return { versionOf: (row: Row) => decidedVersion(row) ?? suggestedVersion(row), isTicked, decide };
}

function Body({
  comparison,
  compared,
}: {
  readonly comparison: Comparison;
  readonly compared: Compared;
}): ReactElement {
  const canSync = useWhyNoChange() === null;
  const members = useMemberNames().filter((name) => comparison.unread.every(({ member }) => member !== name));
  const all = useMemo(() => rowsOf(comparison), [comparison]);
  const rows = useMemo(() => all.filter(({ isDifferent }) => isDifferent), [all]);
  const [syncedAt, setSyncedAt] = useState(0);
  const findings = useFindings(comparison, rows, syncedAt);
  const { versionOf, isTicked, decide } = useDecisions(rows);
  const [wanted, setWanted] = useState<string | null>(null);

  const again = (): Promise<void> => {
    const comparing = compared.again();
    readAgain();
    return comparing;
  };
  const align = useAlign(() => {
    setSyncedAt(wallNow());
    return again();
  });

  const titleOfRow = ({ item }: Row): string => (item.kind === 'option' ? findings.optionTitle(item.id) : item.id);
  const listed: readonly ChangeRow[] = [
    ...rows.map((row) =>
      listRow(row, {
        title: titleOfRow(row),
        isTicked: isTicked(row),
        hasVersion: versionOf(row) !== undefined,
        canSync,
        align,
      }),
    ),
    ...findings.all.map(({ key, title, note }) => ({ key, group: kindGroups.option, title, note, isTicked: null })),
  ];
  useReportedDifference('all', listed.length > 0);

  const chosen = listed.find(({ key }) => key === wanted) ?? listed[0];
  const row = rows.find(({ key }) => key === chosen?.key);
  const finding = findings.all.find(({ key }) => key === chosen?.key);
  const wishes = rows.flatMap((one) => {
    const version = versionOf(one);
    return canSync && version !== undefined && isTicked(one) ? { row: one, version } : [];
  });
  const steps = stepsFor(wishes);

  const tick = (key: string, isOn: boolean): void => {
    const ticked = rows.find((one) => one.key === key);
    if (ticked !== undefined) decide(ticked, versionOf(ticked), isOn);
  };
  const match = (member: string): void => {
    for (const one of rows) decide(one, versionOn(one, member), true);
  };
  const keys = (event: KeyboardEvent): void => {
    const at = listed.findIndex((one) => one === chosen);
    if (event.key === 'F7') setWanted((listed[at + (event.shiftKey ? -1 : 1)] ?? chosen)?.key ?? null);
    else if (event.key === 'Enter' && hasMod(event) && steps.length > 0 && !align.isRunning) void align.run(steps);
    else return;
    event.preventDefault();
  };

  return (
    <>
      <ScreenHeader
        title="Differences"
        facts={
          listed.length > 0 && (
            <span className="text-sm text-ink-2">The members differ in {counted(listed.length, 'place')}.</span>
          )
        }
        actions={
          <>
            <CompareAgain at={compared.at} onClick={again} />
            {canSync && rows.length > 0 && <MatchMenu members={members} onMatch={match} />}
          </>
        }
      />
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col" onKeyDown={keys}>
        <ReviewColumns
          list={
            <>
              {listed.length > 0 && (
                <ChangeList label="Differences" rows={listed} chosen={chosen?.key} onChoose={setWanted} onTick={tick} />
              )}
              <WhatWasCompared
                key={String(listed.length === 0)}
                comparison={comparison}
                equal={all.filter(({ isDifferent }) => !isDifferent)}
                findings={findings}
                startsOpen={listed.length === 0}
              />
            </>
          }
        >
          {row !== undefined && (
            <DifferenceDetail
              row={row}
              title={titleOfRow(row)}
              chosen={versionOf(row)}
              canSync={canSync && !row.item.isShared}
              onChoose={(version) => decide(row, version, true)}
            />
          )}
          {finding !== undefined && <FindingDetail finding={finding} />}
          {listed.length === 0 && (
            <EmptyPanel icon={Equal} title={emptyTitle(comparison, findings)}>
              Compared {counted(all.length + comparison.equalOptions, 'item')} on {counted(members.length, 'member')}{' '}
              and found no differences.
            </EmptyPanel>
          )}
        </ReviewColumns>
        {rows.length > 0 && <Footer steps={steps} align={align} />}
      </div>
    </>
  );
}

function MatchMenu({
  members,
  onMatch,
}: {
  readonly members: readonly string[];
  readonly onMatch: (member: string) => void;
}): ReactElement {
  return (
    <ButtonMenu
      label="Match one member"
      width={260}
      groups={[members.map((name) => ({ name, run: () => onMatch(name) }))]}
      trigger={
        <Button>
          Match one member <Icon of={ChevronDown} size={14} />
        </Button>
      }
    />
  );
}

interface RowState {
  readonly title: string;
  readonly isTicked: boolean;
  readonly hasVersion: boolean;
  readonly canSync: boolean;
  readonly align: Align;
}

function listRow(row: Row, { title, isTicked, hasVersion, canSync, align }: RowState): ChangeRow {
  const result = align.results.get(row.key);
  const hasTick = canSync && !row.item.isShared;
  const isOpen = hasTick && !hasVersion;

  return {
    key: row.key,
    group: kindGroups[row.item.kind],
    title,
    note: result?.text ?? (isOpen ? `${rowNote(row)}. Choose one` : rowNote(row)),
    tone: result?.state === 'failed' ? 'bad' : 'plain',
    isTicked: hasTick ? isTicked : null,
    isLocked: align.isRunning || isOpen,
  };
}

function emptyTitle({ unread }: Comparison, { gaps }: Findings): string {
  if (unread.length > 0) return 'Some members could not be compared';
  return gaps.length === 0 ? 'All members match' : 'No differences in what could be compared';
}

function Footer({ steps, align }: { readonly steps: readonly Step[]; readonly align: Align }): ReactElement {
  const isLab = useIsLab();
  const members = useHost((host) => host.members);
  const whyNot = useWhyNoChange();
  if (whyNot !== null) return <ActionBar>{whyNot} You can only compare.</ActionBar>;

  const changed = changedMembers(steps);
  const commands = steps.flatMap(({ member, like, items }) =>
    isLab
      ? alignCommand(member, like, items.map(itemName))
      : items.map((item) => itemCommand(memberOf(members, member), item)),
  );
  const target = changed.length > 1 ? counted(changed.length, 'member') : (changed[0] ?? '');

  return (
    <ActionBar
      actions={
        <Button look="primary" isOff={steps.length === 0 || align.isRunning} onClick={() => align.run(steps)}>
          Sync {target}
        </Button>
      }
    >
      {steps.length === 0 ? 'Choose a version, or tick what should change.' : `${changesText(steps)}.`}
      {steps.length > 0 && changed.length < members.length && ' The other members stay as they are.'}
      {steps.length > 0 && <OfferCommand line={commands.join('\n')} />}
    </ActionBar>
  );
}
