/** Applies a lab's changes to the cluster that the lab was copied from, one member at a time. */
import { GitCompare, RefreshCw, Undo2 } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import { createStore, useStore } from 'zustand';
import { canRollOut, effectOf, type RolloutChange } from '../../../electron/contract/connections.ts';
import type { RequestOutput } from '../../../electron/contract/requests.ts';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { languageOf } from '../../shared/text/definition-language.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useLab } from '../../shared/app/lab-context.tsx';
import { Comparing } from '../../shared/connections/comparing.tsx';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { counted, dayAndTime } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { wallNow } from '../../ui/clock.ts';
import { CheckField, SelectField } from '../../ui/fields.tsx';
import { EmptyPanel, ErrorPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { textDiff, TextDiffView } from '../../ui/text-diff.tsx';
import { ChangeChecks } from './checks.tsx';
import { BacktestOffer } from './backtest-offer.tsx';
import { Progress } from './progress.tsx';
import { ProjectChoices, ProjectRemarks } from './project-plan.tsx';
import { keyOf, useRollout, type Rollout, type Source } from './use-rollout.ts';
import { WhatHappens } from './what-happens.tsx';
import { ruleNameOf } from '../../../member/base/rule-name.ts';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';

/** The start times of the finished rollouts whose result the user has closed. */
const closed = createStore<readonly number[]>(() => []);

export default function RolloutView(): ReactElement {
  const state = useHost((host) => host.connection?.rollout ?? null);
  const seen = useStore(closed);
  if (state === null || seen.includes(state.startedAt)) return <Compare />;
  return <Progress state={state} onClose={() => closed.setState([...seen, state.startedAt], true)} />;
}

function UndoLast({ onUndo }: { readonly onUndo: (source: Source) => void }): ReactElement | null {
  const { bridge } = useLab();
  const [last, setLast] = useState<RequestOutput<'rollout.last'> | string>(null);
  useEffect(() => {
    void bridge
      .request('rollout.last', null)
      .then((answer) => setLast(answer.ok ? answer.value : answer.error.message));
  }, [bridge]);
  if (last === null) return null;
  if (typeof last === 'string') return <p className="ml-auto text-xs text-suspect">{last}</p>;
  return (
    <span className="ml-auto flex flex-wrap items-center justify-end gap-x-3 text-xs text-ink-3">
      Last rollout: from {last.lab}, {dayAndTime(last.at, wallNow())}
      <Button icon={Undo2} onClick={() => onUndo({ lab: last.lab, isUndo: true })}>
        Review its undo
      </Button>
    </span>
  );
}

function Compare(): ReactElement {
  const list = useTabsState((state) => state.list);
  const labs = list?.clusters.filter(({ connection, status }) => connection === null && status === 'running') ?? [];
  const [source, setSource] = useState<Source | null>(null);
  const name = useHost((host) => host.lab.plan.name);
  const rollout = useRollout(source);
  const canChange = useCanChange();
  const { project } = rollout;
  const count = rollout.chosen.size;
  const away = useHost((host) => host.members.find(({ process }) => process !== 'running')?.name ?? null);
  return (
    <>
      <ScreenHeader
        title="Tasks"
        actions={
          source !== null && (
            <>
              <Button icon={RefreshCw} isOff={rollout.changes === null} onClick={rollout.compare}>
                Compare again
              </Button>
              {canChange && (
                <Button look="primary" needs="change" isOff={count === 0 || away !== null} onClick={rollout.start}>
                  {count === 0 ? 'Roll out' : `Roll out ${counted(count, 'change')}`}
                </Button>
              )}
            </>
          )
        }
      />
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        <div className="flex flex-wrap items-end gap-3 border-b border-line-1 px-5 py-3">
          <SelectField
            label="Lab to roll out from"
            className="w-64"
            value={source === null || source.isUndo === true ? '' : source.lab}
            options={[
              { value: '', name: 'Choose a lab' },
              ...labs.map((each) => ({ value: each.name, name: each.name })),
            ]}
            onChange={(value) => setSource(value === '' ? null : { lab: value })}
          />
          {source !== null && project !== undefined && (
            <ProjectChoices source={source} project={project} onChange={setSource} />
          )}
          {!canChange && (
            <p className="text-xs text-ink-3">{name} is read-only. You can compare changes but not roll them out.</p>
          )}
          {canChange && away !== null && (
            <p className="text-xs text-suspect">{away} is not responding, so nothing can be rolled out.</p>
          )}
          {canChange && <UndoLast onUndo={setSource} />}
        </div>
        {project !== undefined && rollout.changes !== null && <ProjectRemarks project={project} />}
        {source === null ? (
          <EmptyPanel icon={GitCompare} title="Roll out changes from a lab">
            Copy {name} into a lab, change tasks and handlers there, then compare here. For a lab that follows a folder,
            its files are compared.
          </EmptyPanel>
        ) : (
          <Changes key={JSON.stringify(source)} source={source} rollout={rollout} />
        )}
      </div>
    </>
  );
}

function Changes({
  source: { lab, isUndo },
  rollout,
}: {
  readonly source: Source;
  readonly rollout: Rollout;
}): ReactElement {
  const { changes, error, chosen, choose } = rollout;
  const { isNarrow, isSlim } = useFrame();
  const [shown, setShown] = useState<string | null>(null);
  const [isWhole, setWhole] = useState(false);
  if (error !== null)
    return (
      <ErrorPanel title="The lab could not be compared with the cluster." original={error} onRetry={rollout.compare} />
    );
  if (changes === null) return <Comparing of="rollout.compare" what="Comparing the lab with the cluster" />;
  const change = changes.find((each) => keyOf(each) === shown) ?? changes[0];
  if (change === undefined)
    return (
      <EmptyPanel icon={GitCompare} title="Nothing to roll out">
        {isUndo === true ? 'The last rollout has already been undone.' : 'The lab has no changes to roll out.'}
      </EmptyPanel>
    );
  return (
    <div className={classes('flex min-h-0 flex-1', isSlim && 'flex-col overflow-y-auto')}>
      <div
        className={classes(
          'flex shrink-0 flex-col border-line-1',
          isSlim ? 'border-b' : 'w-[270px] overflow-y-auto border-r',
        )}
      >
        <h2 className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-4 pl-5 text-xs text-ink-3">
          <span className="truncate">
            {isUndo === true ? 'Undo the rollout from' : 'Changes in'} {lab}
          </span>
          <span className="ml-auto whitespace-nowrap text-ink-2">
            {chosen.size} of {changes.length} chosen
          </span>
        </h2>
        <ul aria-label="Changes" className="shrink-0">
          <VisibleRows as="li" rows={changes} keyOf={keyOf} rowPx={59}>
            {(each, place, index) => (
              <li
                {...place}
                {...positionIn(changes, index)}
                className={classes('border-b border-line-1 px-5 py-2.5', each === change && 'bg-focus-soft')}
              >
                <CheckField
                  label={each.id}
                  isOn={chosen.has(keyOf(each))}
                  isOff={!canRollOut(each)}
                  onChange={(isOn) => choose(each, isOn)}
                >
                  <button type="button" className="min-w-0 text-start" onClick={() => setShown(keyOf(each))}>
                    <span className="block font-[550]">
                      <ChangeName id={each.id} diffs={each.diffs} />
                    </span>
                    <Fact of={each} />
                  </button>
                </CheckField>
              </li>
            )}
          </VisibleRows>
        </ul>
        {isNarrow && !isSlim && <WhatHappens changes={changes} />}
      </div>
      <div className={classes('flex min-w-0 flex-1 flex-col', isSlim && 'shrink-0')}>
        <ChangeHead of={change} isWhole={isWhole} onWhole={setWhole} />
        <ChangeChecks of={change} />
        <Diffs of={change} isWhole={isWhole} />
        <BacktestOffer of={change} />
      </div>
      {(!isNarrow || isSlim) && <WhatHappens changes={changes} />}
    </div>
  );
}

interface DiffsProps {
  readonly of: RolloutChange;
  readonly isWhole: boolean;
}

function Diffs({ of: { kind, diffs }, isWhole }: DiffsProps): ReactElement {
  const count = useHost((host) => host.members.length);
  return (
    <div role="group" aria-label="Definition" tabIndex={0} className="min-h-0 flex-1 overflow-y-auto bg-sunken">
      {diffs.map(({ members, before, after }) => (
        <div key={members[0]} className="py-3">
          {members.length < count && <h3 className="px-5 pb-2 text-xs font-[550]">On {members.join(', ')}</h3>}
          <TextDiffView before={before} after={after} language={languageOf[kind]} isWhole={isWhole} />
        </div>
      ))}
    </div>
  );
}

interface ChangeHeadProps extends DiffsProps {
  readonly onWhole: (isWhole: boolean) => void;
}

/** The name comes from the change itself, because no member knows a new rule yet. */
function ChangeName({ id, diffs }: Pick<ChangeHeadProps['of'], 'id' | 'diffs'>): ReactElement {
  const name = ruleNameOf(id, diffs[0]?.after || diffs[0]?.before || '');
  return name === id ? <>{id}</> : <span title={id}>{name}</span>;
}

function ChangeHead({ of: { id, kind, diffs }, isWhole, onWhole }: ChangeHeadProps): ReactElement {
  const { added, removed } = textDiff(diffs[0]?.before ?? '', diffs[0]?.after ?? '');
  return (
    <div className="flex h-11 shrink-0 items-center gap-2.5 border-b border-line-1 pr-3.5 pl-5">
      <h2 className="truncate text-md font-semibold">
        <ChangeName id={id} diffs={diffs} />
      </h2>
      <Chip tone="line">{kind}</Chip>
      <span className="num text-xs whitespace-nowrap">
        <span className="text-alive">+{added}</span> <span className="text-dead">−{removed}</span>
      </span>
      <Segmented
        label="Lines to show"
        className="ml-auto"
        value={isWhole ? 'whole' : 'changes'}
        segments={[
          { value: 'changes', label: 'Changes' },
          { value: 'whole', label: kind === 'handler' ? 'Whole handler' : 'Whole script' },
        ]}
        onChange={(value) => onWhole(value === 'whole')}
      />
    </div>
  );
}

function Fact({ of: change }: { readonly of: RolloutChange }): ReactElement {
  const { kind, risk, needs, isAlsoChangedThere } = change;
  const fact = isAlsoChangedThere ? 'also changed in the cluster' : canRollOut(change) ? effectOf(change) : 'blocked';
  return (
    <span className={classes('text-xs', canRollOut(change) && risk === null ? 'text-ink-2' : 'text-suspect')}>
      {kind}, {fact}
      {needs.length > 0 && `, only with ${needs.map(({ id }) => id).join(', ')}`}
    </span>
  );
}
