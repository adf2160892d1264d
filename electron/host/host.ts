/** The host for one lab. It implements all the per-cluster calls and streams defined in electron/contract. */
import type { ClusterCalls } from '../contract/requests.ts';
import { OwnVersions } from '../deploy/rules/own-versions.ts';
import { unfinishedFile } from '../deploy/rules/unfinished-file.ts';
import { labFiles } from '../lab/storage/lab-files.ts';
import type { Lab } from '../lab/lab.ts';
import type { ScenarioPlayer } from '../lab/scenarios/scenario-player.ts';
import { alignCalls } from './calls/align-calls.ts';
import { apiCalls } from './calls/api-calls.ts';
import { dataCalls } from './calls/data-calls.ts';
import { configCalls } from './calls/config-calls.ts';
import { exerciseCalls, exerciseRefusal } from './calls/exercise-calls.ts';
import { inboxCalls } from './calls/inbox-calls.ts';
import { faultCalls } from './calls/fault-calls.ts';
import { labCalls } from './calls/lab-calls.ts';
import { measureCalls } from './calls/measure-calls.ts';
import { memberCalls } from './calls/member-calls.ts';
import { ruleCalls } from './calls/rule-calls.ts';
import { scenarioCalls } from './calls/scenario-calls.ts';
import { serveContract, type Served, type ServeOptions } from './transport/serve-contract.ts';
import { labStreams } from './streams.ts';
import { troubleCalls } from './calls/trouble-calls.ts';
import { terminalCalls } from './calls/terminal-calls.ts';
import { Terminals } from './terminals.ts';
import { testCalls } from './calls/test-calls.ts';
import { backtestCalls } from './backtests.ts';
import { projectCalls } from './calls/project-calls.ts';

export interface HostOptions extends ServeOptions {
  readonly lab: Lab;
  readonly player: ScenarioPlayer;
  /** The folder in which new labs can be created. Null if the user specified a custom folder for this lab. */
  readonly home: string | null;
}

export interface Host extends Served {
  /** Stops the lab and releases the host's resources, such as its terminals. */
  close(): Promise<void>;
}

export function createHost(options: HostOptions): Host {
  const { lab, player } = options;
  const terminals = new Terminals();
  const api = apiCalls(lab);
  const ownVersions = new OwnVersions(() => labFiles.ruleVersions(lab.plan.dir));
  const record = unfinishedFile(() => labFiles.ruleChanges(lab.plan.dir), options.onTrouble);
  const calls: Omit<ClusterCalls, `${'connection' | 'rollout' | 'work'}.${string}`> = {
    ...labCalls(lab, options.home),
    ...memberCalls(lab),
    ...faultCalls(lab),
    ...dataCalls(lab),
    ...troubleCalls(lab),
    ...api,
    ...ruleCalls({ state: () => lab.store.state, api, record, ownVersions }),
    ...configCalls(lab),
    ...measureCalls(lab),
    ...alignCalls(lab),
    ...inboxCalls(lab),
    ...scenarioCalls(player),
    ...exerciseCalls(lab),
    ...terminalCalls(lab, terminals),
    ...testCalls(lab),
    ...projectCalls(lab),
    ...backtestCalls(lab.programs, async () => ({ project: lab.project.state?.dir })),
  };
  // Close the terminals when the lab stops. The members they talk to are gone, and the lab's watchdog
  // would kill the shells anyway.
  lab.store.watch(({ lab: { status } }) => {
    if (status === 'stopping') terminals.closeAll();
  });
  return {
    ...serveContract(calls, labStreams(lab, terminals), {
      ...options,
      refusalOf: (name) => exerciseRefusal(lab, name),
    }),
    async close() {
      terminals.closeAll();
      await lab.stop();
    },
  };
}
