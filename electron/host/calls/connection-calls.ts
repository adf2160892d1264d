import type { ConnectionSecrets, ConnectionSettings } from '../../contract/connections.ts';
import type { RequestOutput } from '../../contract/requests.ts';
import { readAddress } from '../../remote/address.ts';
import { readConnections, type ConnectionBook } from '../../remote/connection-book.ts';
import { realNetwork, type ProbeNetwork } from '../../remote/probe/probe-network.ts';
import { RemoteCluster } from '../../remote/remote-cluster.ts';
import { StateStore } from '../../clusters/state-store.ts';
import type { LabFolder } from '../../lab/folder/lab-folder.ts';
import { chosenOf, contentsOf, copyIntoLab } from '../../remote/copy-to-lab.ts';
import { readConnection, type ClusterSetup } from '../../remote/read-connection.ts';
import type { CallGroup } from './call-group.ts';
import { connectionHost } from '../gateways/connection-gateway.ts';
import { HostFailure } from '../host-failure.ts';

const probeLimitMs = 10_000;

interface ConnectionCallOptions {
  readonly book: ConnectionBook;
  /** Whether a lab already has this name. */
  readonly isLab: (name: string) => boolean;
  readonly isRollingOut: (name: string) => boolean;
  /** Called with the names of connections that were changed or removed. */
  readonly onChanged: (names: readonly string[]) => void;
  readonly network?: ProbeNetwork;
  /** Starts the named lab unless it is already running. If `name` is null, starts a new lab. */
  readonly startLab: (name: string | null) => Promise<StartedLab>;
}

export interface StartedLab extends LabFolder {
  /**
   * True if the lab is new and contains only the sample definitions. Definitions copied into it may overwrite those.
   */
  readonly isNew: boolean;
}

export function connectionCalls(options: ConnectionCallOptions): CallGroup<'connections'> {
  const { book, isLab, isRollingOut, onChanged, startLab, network = realNetwork } = options;
  const refuseDuringRollout = (name: string): void => {
    if (isRollingOut(name))
      throw new HostFailure('wrong-state', `a rollout to ${name} is running; let it finish or roll it back first`);
  };
  const read = async (name: string): Promise<ClusterSetup> => {
    const settings = book.find(name);
    if (settings === undefined) throw new HostFailure('not-found', `there is no connection ${name}`);
    const definitions = await readConnection(settings, await book.secretsOf(name));
    if (!definitions.ok) throw new HostFailure('unreachable', definitions.error);
    return definitions.value;
  };
  return {
    'connections.probe': async ({ settings, secrets, before }) =>
      tried(settings, { ...(before === null ? {} : await book.secretsOf(before)), ...secrets }, network),
    'connections.readAddress': async ({ text }) => {
      const address = readAddress(text);
      if (!address.ok) throw new HostFailure('invalid-input', address.error);
      return address.value;
    },
    'connections.save': async ({ settings, secrets, before }) => {
      if (isLab(settings.name)) throw new HostFailure('refused', `there is already a lab named ${settings.name}`);
      if (before !== null) refuseDuringRollout(before);
      const saved = await book.save(settings, secrets, before);
      if (!saved.ok) throw new HostFailure('refused', saved.error);
      onChanged([settings.name, ...(before === null ? [] : [before])]);
      return { secretsIn: book.secretsKind };
    },
    'connections.remove': async ({ name }) => {
      refuseDuringRollout(name);
      const removed = await book.remove(name);
      onChanged([name]);
      if (!removed.ok) throw new HostFailure('unknown', removed.error);
      return null;
    },
    'connections.contents': async ({ name }) => contentsOf(await read(name)),
    'connections.copy': async ({ name, into, items }) => {
      const startedAt = Date.now();
      const definitions = chosenOf(await read(name), items);
      const lab = await startLab(into);
      const copied = await copyIntoLab(lab, name, definitions, lab.isNew);
      if (!copied.ok) throw new HostFailure('member-failed', copied.error);
      return { lab: lab.name, result: { items: [...copied.value], ms: Date.now() - startedAt } };
    },
    'connections.export': async ({ names }) => ({ text: book.export(names) }),
    'connections.read': async ({ text }) => {
      const read = readConnections(text);
      if (!read.ok) throw new HostFailure('invalid-input', read.error);
      return { connections: [...read.value] };
    },
  };
}

async function tried(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
  network: ProbeNetwork,
): Promise<RequestOutput<'connections.probe'>> {
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({ settings, secrets, store, network, onNoticed: () => undefined });
  await store.until(() => cluster.isKnown, probeLimitMs);
  cluster.close();
  const { connection, members } = store.state;
  const clusterId = members.find((member) => member.clusterId !== null)?.clusterId ?? null;
  return { clusterId, state: connection ?? { settings, reach: [], lacks: [], rollout: null, tunnel: null } };
}
