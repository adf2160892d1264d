/** How often a script would have paged somebody, alone or beside the deployed version (backtest.md). */
import { ArrowLeft, History } from 'lucide-react';
import { useEffect, type ReactElement } from 'react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { useHost, useIsLab, useLab } from '../../shared/app/lab-context.tsx';
import { openScripts, useSession } from '../../shared/app/session.ts';
import {
  startBacktest,
  startCsvBacktest,
  useBacktest,
  type BacktestChoice,
  type BacktestRun,
} from '../../shared/backtest/backtest-run.ts';
import { addressWithLogin, useClusterInflux } from '../../shared/backtest/cluster-influx.ts';
import { useInfluxChoice } from '../../shared/backtest/influx-choice.tsx';
import { idOfFile } from '../../shared/project/use-project.ts';
import { TroubleLine } from '../../shared/screen-parts/list-parts.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { StartInflux } from '../../shared/try-script/start-influx.tsx';
import { Button } from '../../ui/button.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { EmptyPanel, Foot, LoadingPanel } from '../../ui/panels.tsx';
import { Estimate, hasVersions, isRunOf, jobUntilNow, type PlannedJob, type Versions } from './backtest-estimate.tsx';
import { BacktestResults } from './backtest-results.tsx';
import { BacktestToolbar, rangeName } from './backtest-toolbar.tsx';
import { useDeployed } from './use-deployed.ts';
import { useSubjects } from './use-subjects.ts';

export default function BacktestScreen(): ReactElement {
  const { bridge } = useLab();
  const { run, ...choice } = useBacktest();
  const subjects = useSubjects();
  const shownTask = useSession((state) => state.task);
  const subject =
    subjects?.find(({ draft }) => draft.task === (choice.subject ?? idOfFile(shownTask ?? ''))) ?? subjects?.[0];
  const clusterInflux = useClusterInflux();
  const influx = useInfluxChoice().influx ?? clusterInflux;
  const connection = useHost((host) => host.connection?.settings.name);
  const deployed = useDeployed(subject);
  const { file } = choice;
  const versions = subject !== undefined && deployed?.ok === true ? versionsOf(subject.draft, deployed.value) : null;
  const planned = versions !== null && file === null && URL.canParse(influx) ? planOf(versions, influx, choice) : null;
  const canStart = file === null ? planned !== null : versions !== null;
  const start = (): void => {
    if (file !== null && versions !== null) startCsvBacktest(file, versions);
    else if (planned !== null) startBacktest(bridge, jobUntilNow(planned));
  };

  // A file costs no server anything, so choosing one is enough to run it.
  const isFileNew = file !== null && run?.file !== file;
  useEffect(() => {
    if (isFileNew) start();
  });

  const isCurrent = (shown: BacktestRun): boolean =>
    file === null
      ? planned !== null && isRunOf(shown.job, planned)
      : versions !== null && hasVersions(shown.job, versions);
  const against = deployed?.ok && deployed.value ? ['--against', choice.against ?? connection ?? 'deployed.tick'] : [];
  const last = choice.hours % 24 === 0 ? `${choice.hours / 24}d` : `${choice.hours}h`;
  const offer = (
    <OfferCommand
      line={commandLine(
        'kapacitor-lab',
        'backtest',
        subject?.path ?? 'SCRIPT',
        '--influx',
        influx.replace(/\/\/[^/]*@/, '//') || 'URL',
        ...against,
        '--last',
        last,
      )}
    />
  );
  return (
    <div
      className="flex min-h-0 flex-1 flex-col"
      onKeyDown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && start()}
    >
      <ScreenHeader
        title="Backtest"
        lead={<Button look="ghost" bare icon={ArrowLeft} aria-label="Back to the rule" onClick={openScripts} />}
      />
      {file === null && offer}
      <BacktestToolbar subjects={subjects ?? []} subject={subject} influx={influx} onRun={canStart ? start : null} />
      {deployed?.ok === false && <TroubleLine isBad>{deployed.error}</TroubleLine>}
      {run !== null && run.file === file && run.job.draft.task === subject?.draft.task ? (
        <BacktestResults
          key={`${run.job.toMs} ${run.job.fromMs}`}
          run={run}
          isOutdated={deployed !== null && !isCurrent(run)}
        />
      ) : (
        <>
          <div data-region="canvas" className="min-h-0 flex-1 overflow-y-auto">
            {subjects === null ? (
              <LoadingPanel what="Reading the tasks" />
            ) : (
              <Invitation task={subject?.draft.task} {...{ influx, planned }} onStart={canStart ? start : null} />
            )}
          </div>
          <Foot>A backtest only reads history. No alert is sent.</Foot>
        </>
      )}
    </div>
  );
}

interface InvitationProps {
  readonly task: string | undefined;
  readonly influx: string;
  readonly planned: PlannedJob | null;
  readonly onStart: (() => void) | null;
}

/** Says what a backtest would run on, until one has run. */
function Invitation({ task, influx, planned, onStart }: InvitationProps): ReactElement {
  const { file, hours } = useBacktest();
  const isLab = useIsLab();
  const hasData = file !== null || URL.canParse(influx);

  const describe = (): string => {
    if (task === undefined) return 'There is no task to backtest yet.';
    if (!hasData) return 'Choose the InfluxDB that has the history, or a CSV file, above.';
    if (file !== null) return `Runs ${task} on ${file.name}.`;
    return `Runs ${task} on the history in ${new URL(influx).host}, ${rangeName(hours).toLowerCase()}.`;
  };

  const action =
    onStart === null ? (
      isLab && task !== undefined && !hasData && <StartInflux why="This lab has no InfluxDB of its own." />
    ) : (
      <div className="grid justify-items-center gap-3">
        {planned !== null && <Estimate of={planned} />}
        <Button look="primary" onClick={onStart}>
          Run backtest
        </Button>
      </div>
    );

  return (
    <EmptyPanel icon={History} title="How often would this have woken somebody?" action={action}>
      {describe()}
    </EmptyPanel>
  );
}

function versionsOf(own: ScriptVersion, deployed: ScriptVersion | null): Versions {
  return { draft: own.dbrps.length === 0 ? { ...own, dbrps: deployed?.dbrps ?? [] } : own, deployed };
}

function planOf(versions: Versions, address: string, choice: BacktestChoice): PlannedJob {
  const { skipVerify, hours } = choice;
  return { influx: addressWithLogin(address, choice), skipVerify, hours, ...versions };
}
