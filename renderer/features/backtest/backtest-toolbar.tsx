import { ChevronDown, Database, FileSpreadsheet } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import {
  changeBacktest,
  chooseCsv,
  csvEndings,
  useBacktest,
  type BacktestRun,
} from '../../shared/backtest/backtest-run.ts';
import { InfluxDialog } from '../../shared/backtest/influx-choice.tsx';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import { useNow } from '../../ui/use-now.ts';
import type { Subject } from './use-subjects.ts';
import { lengthText } from '../../../member/base/time/duration.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';

const ranges = [1, 24, 7 * 24, 14 * 24, 30 * 24, 90 * 24];

export const rangeName = (hours: number): string =>
  hours === 1 ? 'Last hour' : hours === 24 ? 'Last 24 hours' : `Last ${hours / 24} days`;

interface BacktestToolbarProps {
  readonly subjects: readonly Subject[];
  readonly subject: Subject | undefined;
  readonly influx: string;
  readonly onRun: (() => void) | null;
}

export function BacktestToolbar({ subjects, subject, influx, onRun }: BacktestToolbarProps): ReactElement {
  const { run, hours, file } = useBacktest();
  const [isAsking, setAsking] = useState(false);
  return (
    <div className="flex min-h-11 shrink-0 flex-wrap items-center gap-2 border-b border-line-1 py-1.5 pr-3.5 pl-5">
      <Choice
        label="Draft"
        value={subject ? ruleNameOf(subject.draft.task, subject.draft.script) : 'none'}
        items={subjects.map(({ draft: { task, script } }) => ({
          id: task,
          name: ruleNameOf(task, script),
          isChecked: task === subject?.draft.task,
          run: () => changeBacktest({ subject: task }),
        }))}
      />
      <Against isSame={!subject?.deployed} />
      {file === null ? (
        <>
          <Button icon={Database} spokenName="Choose InfluxDB" onClick={() => setAsking(true)}>
            {URL.canParse(influx) ? new URL(influx).host : 'Choose InfluxDB'}
          </Button>
          <Choice
            label=""
            value={rangeName(hours)}
            items={ranges.map((each) => ({
              name: rangeName(each),
              isChecked: each === hours,
              run: () => changeBacktest({ hours: each }),
            }))}
          />
        </>
      ) : (
        <Button icon={Database} onClick={() => changeBacktest({ file: null })}>
          Use InfluxDB
        </Button>
      )}
      <FileButton label="CSV file to backtest" accept={csvEndings} icon={FileSpreadsheet} onFile={chooseCsv}>
        <span className="max-w-56 truncate">{file?.name ?? 'CSV file'}</span>
      </FileButton>
      <span className="ml-auto flex items-center gap-3 text-xs text-ink-2">
        {run?.report.status === 'running' ? (
          <Progress run={run} />
        ) : (
          run !== null && (
            <Button look="primary" isOff={onRun === null} onClick={onRun ?? undefined}>
              Run again
            </Button>
          )
        )}
      </span>
      {isAsking && <InfluxDialog usual={influx} onClose={() => setAsking(false)} />}
    </div>
  );
}

/** Offers this tab's cluster and every other connection. `isSame` is true if this cluster has the draft, or no such task. */
function Against({ isSame }: { readonly isSame: boolean }): ReactElement {
  const { isCompared, against } = useBacktest();
  const own = useHost((host) => host.lab.plan.name);
  const clusters = useTabsState((state) => state.list)?.clusters ?? [];
  const others = clusters.filter(({ name, connection }) => connection !== null && name !== own).map(({ name }) => name);
  const chosen = isCompared ? (against ?? (isSame ? null : own)) : null;
  const items = [own, ...others].map((name) => ({
    name: `deployed on ${name}`,
    ...(name === own && isSame ? { isOff: true, detail: 'the same' } : {}),
    isChecked: name === chosen,
    run: () => changeBacktest({ isCompared: true, against: name === own ? null : name }),
  }));
  return (
    <Choice
      label="against"
      value={chosen === null ? 'nothing' : `deployed on ${chosen}`}
      items={[
        ...items,
        { name: 'nothing', isChecked: chosen === null, run: () => changeBacktest({ isCompared: false }) },
      ]}
    />
  );
}

function Choice({
  label,
  value,
  items,
}: {
  readonly label: string;
  readonly value: string;
  readonly items: readonly MenuItem[];
}): ReactElement {
  const trigger = (
    <Button>
      {label !== '' && <span className="font-normal text-ink-2">{label}</span>}{' '}
      <span className="max-w-56 truncate">{value}</span>
      <Icon of={ChevronDown} size={13} />
    </Button>
  );
  return <ButtonMenu label={label || 'Range'} groups={[items]} width={300} isLong trigger={trigger} />;
}

function Progress({ run: { job, report, began, cancel } }: { readonly run: BacktestRun }): ReactElement {
  const now = useNow(1_000);
  const [doneMs, allMs] = [report.reachedMs - job.fromMs, job.toMs - job.fromMs];
  const [unitMs, unit] =
    allMs > 2 * 86_400_000 ? [86_400_000, 'days'] : allMs > 7_200_000 ? [3_600_000, 'hours'] : [60_000, 'minutes'];
  const leftMs = ((now - began.at) * (job.toMs - report.reachedMs)) / (report.reachedMs - began.fromMs);
  return (
    <>
      <span className="num" hidden={allMs === 0}>
        <b className="font-semibold">
          {Math.floor(doneMs / unitMs)} of {Math.round(allMs / unitMs)} {unit}
        </b>
        {now - began.at > 2_000 && Number.isFinite(leftMs) && `, about ${lengthText(leftMs)} left`}
      </span>
      <Bar label="History read" fraction={allMs === 0 ? 0 : doneMs / allMs} className="w-32" />
      <Button onClick={cancel}>Cancel</Button>
    </>
  );
}
