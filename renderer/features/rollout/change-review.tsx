/** One change of a rollout: its row in the list, and its diff with the evidence. */
import type { ReactElement } from 'react';
import { canRollOut, effectOf, type RolloutChange } from '../../../electron/contract/connections.ts';
import { inList } from '../../../electron/contract/verdict/problem.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useMemberNames } from '../../shared/app/lab-context.tsx';
import { openTask, useSession } from '../../shared/app/session.ts';
import { openBacktest } from '../../shared/backtest/backtest-run.ts';
import { ChangeDiff } from '../../shared/change-review/change-diff.tsx';
import { ChangeDetail, kindGroups, type ChangeRow } from '../../shared/change-review/change-list.tsx';
import { EditEffect } from '../../shared/tasks/edit-effect.tsx';
import { changesReceivers } from '../../shared/tasks/task-facts.ts';
import { languageOf } from '../../shared/text/definition-language.ts';
import { capital, counted, listed } from '../../state/selectors/words.ts';
import { LinkButton } from '../../ui/button.tsx';
import { textDiff } from '../../ui/text-diff.tsx';
import { keyOf, type Source } from './use-rollout.ts';
import { PassedChecks, Problems } from './checks.tsx';

/** The name comes from the change itself, because no member knows a new rule yet. */
const titleOf = ({ id, diffs: [first] }: RolloutChange): string => ruleNameOf(id, first?.after || first?.before || '');

function effectText(change: RolloutChange): string {
  if (change.risk !== null || change.state !== 'changed') return capital(effectOf(change));

  const { added, removed } = textDiff(change.diffs[0]?.before ?? '', change.diffs[0]?.after ?? '');
  return added + removed === 0 ? 'Changed' : `${counted(Math.max(added, removed), 'line')} changed`;
}

export function rowOf(change: RolloutChange, cluster: string): Omit<ChangeRow, 'isTicked'> {
  const { kind, risk, needs, checks, isAlsoChangedThere } = change;
  const isBlocked = !canRollOut(change);
  const hasWarning = checks.some(({ isWarning }) => isWarning);

  const blocked = isAlsoChangedThere ? `Also changed in ${cluster} since the copy` : 'Can’t be rolled out';
  const facts = [
    isBlocked ? blocked : effectText(change),
    hasWarning && !isBlocked && 'with a warning',
    needs.length > 0 && `only with ${listed(needs.map(({ id }) => id))}`,
  ];

  return {
    key: keyOf(change),
    group: kindGroups[kind],
    title: titleOf(change),
    note: facts.filter(Boolean).join(', '),
    tone: isBlocked || hasWarning || risk !== null ? 'warning' : 'plain',
    isLocked: isBlocked,
  };
}

export function ChangeReview({
  change,
  source,
}: {
  readonly change: RolloutChange;
  readonly source: Source;
}): ReactElement {
  const tabs = useTabs();
  const cluster = useSession((state) => state.cluster);
  const count = useMemberNames().length;
  const { kind, id, state, diffs, versions } = change;

  const members = diffs.flatMap((diff) => diff.members);
  const where = members.length === count && count > 1 ? `all ${count} members` : inList(members);
  const isInLab = kind === 'task' && state !== 'removed' && source.isUndo !== true;

  const openInLab = (): void => {
    tabs.open(source.lab);
    openTask(id);
  };

  return (
    <ChangeDetail
      label={`Change to ${id}`}
      title={titleOf(change)}
      sentence={members.length === 0 ? `${effectText(change)}.` : `${effectText(change)}, on ${where}.`}
      link={isInLab && <LinkButton onClick={openInLab}>Open in the lab</LinkButton>}
    >
      <Problems of={change} />
      {diffs.map(({ members: own, before, after }) => (
        <ChangeDiff
          key={own[0]}
          title={own.length < count ? `What changes on ${inList(own)}` : `What changes in ${cluster}`}
          before={before}
          after={after}
          language={languageOf[kind]}
        />
      ))}
      {versions !== null && <Replay key={id} id={id} versions={versions} />}
      <PassedChecks of={change} />
    </ChangeDetail>
  );
}

interface ReplayProps {
  readonly id: string;
  readonly versions: NonNullable<RolloutChange['versions']>;
}

/** What the change would have done to the cluster's last hour. */
function Replay({ id, versions: { before, after } }: ReplayProps): ReactElement {
  const draft = { task: id, ...after };
  const deployed = { task: id, ...before };
  const backtest = (): void =>
    openBacktest({ subject: id, hours: 7 * 24, given: { draft, deployed }, isCompared: true, against: null });

  return (
    <EditEffect draft={draft} saved={deployed} isRedirected={changesReceivers(deployed, draft)} onBacktest={backtest} />
  );
}
