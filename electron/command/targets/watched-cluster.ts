/** Reads a remote cluster's state for the commands that judge it: `status` and `ok-to-stop`. */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { ReadBudget } from '../../connections/read-budget.ts';
import { RemoteCluster } from '../../connections/remote-cluster.ts';
import { Surveys } from '../../connections/surveys.ts';
import type { HostState } from '../../contract/state.ts';
import { givenInflux, type InfluxAccess } from '../../deploy/server/influx-access.ts';
import { connectionHost } from '../../host/gateways/connection-gateway.ts';
import { StateStore } from '../../watch/state-store.ts';
import type { NamedCluster } from '../arguments/cluster-argument.ts';
import { resolveTarget } from './cluster-target.ts';

const reachLimitMs = 30_000;

interface WatchOptions {
  /** Called once nothing is left to ask the user, so that a line of progress can't cover a prompt. */
  readonly onConnecting?: () => void;
  /** The cluster is watched until this has resolved. */
  readonly linger?: (() => Promise<void>) | undefined;
  /** How the environment's login is used for the InfluxDB that a server names. */
  readonly influx?: Pick<InfluxAccess, 'logsInOnlyIfNeeded' | 'onTokenWithheld'>;
}

/** Connects as the app does, and waits until each member has answered or failed. The caller must close `remote`. */
export async function watchCluster(
  cluster: NamedCluster,
  skipVerify: boolean,
  home: string,
  { onConnecting, linger, influx }: WatchOptions = {},
): Promise<Result<{ readonly remote: RemoteCluster; readonly state: HostState }, string>> {
  const target = await resolveTarget({ cluster, skipVerify, isConfirmed: false }, process.env, home);
  if (!target.ok) return target;
  onConnecting?.();

  const store = new StateStore(connectionHost(target.value.settings));
  const remote = new RemoteCluster({ ...target.value, store, onNoticed: () => undefined });
  await store.until(() => remote.isKnown, reachLimitMs);

  // A busy member may need longer than one probe allows to check a login for the first time.
  await remote.retryUnreachable();
  await store.until(() => remote.isKnown, reachLimitMs);
  await remote.readNow();

  // Another tool may have set the variable to something else. The servers' own InfluxDB is then asked.
  const fromVariable = givenInflux(undefined, process.env);
  const access = {
    ...influx,
    address: fromVariable.ok ? fromVariable.value : undefined,
    variables: process.env,
    skipVerify,
  };
  const surveys = new Surveys({ store, cluster: remote, influxAccess: () => access });
  await surveys.readNow();

  if (linger !== undefined) {
    const budgets = new Map(store.state.members.map(({ name }) => [name, new ReadBudget()]));
    surveys.follow((member) => budgets.get(member) ?? null);
    await linger();
    surveys.close();
  }

  return ok({ remote, state: store.state });
}
