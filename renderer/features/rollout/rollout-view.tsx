/** Applies a lab's changes to the cluster that the lab was copied from, one member at a time. */
import { GitCompare } from 'lucide-react';
import { awayText } from '../../../electron/contract/member-names.ts';
import { useMemo, useState, type ReactElement } from 'react';
import { createStore, useStore } from 'zustand';
import { copyIntoLab, openClusterMenu, useSession } from '../../shared/app/session.ts';
import {
  ChangeList,
  CompareAgain,
  kindGroups,
  ReviewColumns,
  useWhyNoChange,
} from '../../shared/change-review/change-list.tsx';
import { wantedDeployment } from '../../shared/tasks/deploy-rule.ts';
import { useTaskSharing } from '../../shared/tasks/task-sharing.ts';
import { useCanChange, useHost } from '../../shared/app/lab-context.tsx';
import { Comparing } from '../../shared/connections/comparing.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { counted } from '../../state/selectors/words.ts';
import { Button, LinkButton } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ActionBar, EmptyPanel, ErrorPanel } from '../../ui/panels.tsx';
import { ChangeReview, rowOf } from './change-review.tsx';
import { Progress } from './progress.tsx';
import { ProjectChoices, ProjectRemarks } from './project-plan.tsx';
import { BackToTasks, LabChoice, LastRollout, RolloutStart, useOwnCopy } from './rollout-start.tsx';
import { keyOf, useRollout, type Rollout, type Source } from './use-rollout.ts';
import { WhatHappens } from './what-happens.tsx';

/** The start times of the finished rollouts whose result the user has closed. */
const closed = createStore<readonly number[]>(() => []);

export default function RolloutView(): ReactElement {
  const state = useHost((host) => host.connection?.rollout ?? null);
  const seen = useStore(closed);
  const [next, setNext] = useState<Source | null>(null);
  const cluster = useSession((now) => now.cluster);
  const wanted = useStore(wantedDeployment, (one) => (one?.connection === cluster ? one : null));

  const isSuperseded = wanted !== null && state?.status === 'done' && state.startedAt < wanted.at;
  if (state === null || seen.includes(state.startedAt) || isSuperseded)
    return <Compare key={wanted?.at} first={wanted === null ? next : { lab: wanted.lab, task: wanted.task }} />;

  const close = (source: Source | null): void => {
    setNext(source);
    if (wanted !== null && wanted.at <= state.startedAt) wantedDeployment.setState(null, true);
    closed.setState([...seen, state.startedAt], true);
  };
  return <Progress state={state} onClose={() => close(null)} onUndo={() => close({ lab: state.lab, isUndo: true })} />;
}

function Compare({ first }: { readonly first: Source | null }): ReactElement {
  const cluster = useSession((state) => state.cluster);
  const copy = useOwnCopy();
  const [wanted, setSource] = useState(first);
  const source = wanted ?? copy ?? null;
  const rollout = useRollout(source);

  if (source === null)
    return (
      <>
        <ScreenHeader title="Roll out" lead={<BackToTasks />} />
        {copy === null && <RolloutStart onSource={setSource} />}
      </>
    );

  return (
    <>
      <ScreenHeader
        title={titleOf(source)}
        lead={<BackToTasks />}
        choice={
          <>
            <span className="text-ink-2">from</span>
            <LabChoice chosen={source.lab} onSource={setSource} />
          </>
        }
        actions={
          <>
            <CompareAgain at={rollout.at} onClick={rollout.compare} />
            <Button onClick={() => copyIntoLab(cluster)}>Copy into a lab</Button>
          </>
        }
      />
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        <Changes source={source} rollout={rollout} onSource={setSource} />
        <Footer rollout={rollout} />
      </div>
    </>
  );
}

function titleOf({ isUndo, task }: Source): string {
  if (isUndo === true) return 'Undo the rollout';
  return task === undefined ? 'Roll out' : `Deploy ${task}`;
}

function whyNothing({ isUndo, task, lab }: Source): string {
  if (isUndo === true) return 'The last rollout has already been undone.';
  return task === undefined
    ? `Change rules or handlers in ${lab}, and compare again.`
    : `${lab} has no change to ${task} that the cluster lacks.`;
}

interface ChangesProps {
  readonly source: Source;
  readonly rollout: Rollout;
  readonly onSource: (source: Source) => void;
}

const kindOrder = Object.keys(kindGroups);

function Changes({ source, rollout, onSource }: ChangesProps): ReactElement {
  const { error, project, chosen, choose } = rollout;
  const cluster = useSession((state) => state.cluster);
  const canChange = useWhyNoChange() === null;
  const [shown, setShown] = useState<string | null>(null);

  const changes = useMemo(
    () => rollout.changes?.toSorted((a, b) => kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind)) ?? [],
    [rollout.changes],
  );
  const rows = useMemo(() => changes.map((one) => rowOf(one, cluster)), [changes, cluster]);
  const change = changes.find((one) => keyOf(one) === shown) ?? changes[0];
  const tick = (key: string, isOn: boolean): void => {
    const ticked = changes.find((one) => keyOf(one) === key);
    if (ticked !== undefined) choose(ticked, isOn);
  };

  const list = (
    <>
      {project !== undefined && <ProjectChoices source={source} project={project} onChange={onSource} />}
      {project !== undefined && rollout.changes !== null && <ProjectRemarks project={project} />}
      <ChangeList
        label="Changes"
        rows={rows.map((row) => ({ ...row, isTicked: canChange ? chosen.has(row.key) : null }))}
        chosen={change && keyOf(change)}
        onChoose={setShown}
        onTick={tick}
      />
      <LastRollout onSource={onSource} />
    </>
  );

  return (
    <ReviewColumns list={list}>
      {rollout.changes === null && <Comparing of="rollout.compare" what="Comparing the lab with the cluster" />}
      {error !== null && (
        <ErrorPanel
          title="The lab could not be compared with the cluster."
          original={error}
          onRetry={rollout.compare}
        />
      )}
      {error === null && change !== undefined && <ChangeReview change={change} source={source} />}
      {error === null && rollout.changes?.length === 0 && (
        <EmptyPanel icon={GitCompare} title="Nothing to roll out">
          {whyNothing(source)}
        </EmptyPanel>
      )}
    </ReviewColumns>
  );
}

function Footer({ rollout: { changes, chosen, start } }: { readonly rollout: Rollout }): ReactElement {
  const whyNot = useWhyNoChange();
  const isReadOnly = !useCanChange();
  const away = useHost(awayText);
  const { sharers } = useTaskSharing();
  const [showsDetails, setShowsDetails] = useState(false);

  const button = (
    <Button look="primary" needs="change" isOff={chosen.size === 0 || away !== null} onClick={start}>
      {chosen.size === 0 ? 'Roll out' : `Roll out ${counted(chosen.size, 'change')}`}
    </Button>
  );
  const pace =
    sharers.length > 1
      ? 'Shared tasks change on all members at once.'
      : 'Tasks change on one member at a time, a minute apart.';

  return (
    <ActionBar actions={isReadOnly ? <Button onClick={openClusterMenu}>Allow changes…</Button> : button}>
      {whyNot !== null && `${whyNot} You can only compare.`}
      {whyNot === null && away !== null && <span className="text-suspect">{away}, so nothing can be rolled out.</span>}
      {whyNot === null && away === null && `${pace} If one runs into trouble, everything is rolled back.`}{' '}
      <LinkButton onClick={() => setShowsDetails(true)}>Details</LinkButton>
      <Dialog label="What will happen" isOpen={showsDetails} onClose={() => setShowsDetails(false)} width={480}>
        <WhatHappens changes={changes ?? []} />
      </Dialog>
    </ActionBar>
  );
}
