/** How often a script would have paged somebody, alone or beside the deployed version (backtest.md). */
import { ArrowLeft, History } from 'lucide-react';
import type { ReactElement } from 'react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import { useHost, useIsLab, useLab } from '../../shared/app/lab-context.tsx';
import { openScripts, useSession } from '../../shared/app/session.ts';
import { startBacktest, useBacktest, type BacktestChoice } from '../../shared/backtest/backtest-run.ts';
import { addressWithLogin, useClusterInflux } from '../../shared/backtest/cluster-influx.ts';
import { useInfluxChoice } from '../../shared/backtest/influx-choice.tsx';
import { idOfFile } from '../../shared/project/use-project.ts';
import { TroubleLine } from '../../shared/screen/list-parts.tsx';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { StartInflux } from '../../shared/try/start-influx.tsx';
import { Button } from '../../ui/button.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { EmptyPanel, Foot, LoadingPanel } from '../../ui/panels.tsx';
import { Estimate, isRunOf, jobUntilNow, type PlannedJob } from './backtest-estimate.tsx';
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
  const isLab = useIsLab();
  const connection = useHost((host) => host.connection?.settings.name);
  const deployed = useDeployed(subject);
  const planned =
    subject !== undefined && URL.canParse(influx) && deployed?.ok === true
      ? planOf(subject.draft, deployed.value, influx, choice)
      : null;
  const start = (): void => void (planned !== null && startBacktest(bridge, jobUntilNow(planned)));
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
      {offer}
      <BacktestToolbar
        subjects={subjects ?? []}
        subject={subject}
        influx={influx}
        onRun={planned === null ? null : start}
      />
      {deployed?.ok === false && <TroubleLine isBad>{deployed.error}</TroubleLine>}
      {run !== null && run.job.draft.task === subject?.draft.task ? (
        <BacktestResults
          key={`${run.job.toMs} ${run.job.fromMs}`}
          run={run}
          isOutdated={planned === null ? deployed !== null : !isRunOf(run.job, planned)}
        />
      ) : (
        <>
          <div data-region="canvas" className="min-h-0 flex-1 overflow-y-auto">
            {subjects === null ? (
              <LoadingPanel what="Reading the tasks" />
            ) : (
              <EmptyPanel
                icon={History}
                title="How often would this have woken somebody?"
                action={
                  planned !== null ? (
                    <div className="grid justify-items-center gap-3">
                      <Estimate of={planned} />
                      <Button look="primary" onClick={start}>
                        Run backtest
                      </Button>
                    </div>
                  ) : (
                    isLab &&
                    subject !== undefined &&
                    !URL.canParse(influx) && <StartInflux why="This lab has no InfluxDB of its own." />
                  )
                }
              >
                {subject === undefined
                  ? 'There is no task to backtest yet.'
                  : URL.canParse(influx)
                    ? `Runs ${subject.draft.task} on the history in ${new URL(influx).host}, ${rangeName(choice.hours).toLowerCase()}.`
                    : 'Choose the InfluxDB that has the history, above.'}
              </EmptyPanel>
            )}
          </div>
          <Foot>A backtest only reads history. No alert is sent.</Foot>
        </>
      )}
    </div>
  );
}

function planOf(
  own: ScriptVersion,
  deployed: ScriptVersion | null,
  address: string,
  choice: BacktestChoice,
): PlannedJob {
  const { skipVerify, hours } = choice;
  const draft = own.dbrps.length === 0 ? { ...own, dbrps: deployed?.dbrps ?? [] } : own;
  return { influx: addressWithLogin(address, choice), skipVerify, hours, draft, deployed };
}
