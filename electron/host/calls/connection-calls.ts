import type { Result } from '../../../member/base/errors/result.ts';
import type { ConnectionSecrets, ConnectionSettings } from '../../contract/connections.ts';
import type { RequestOutput } from '../../contract/requests.ts';
import { readAddress, splitAddresses } from '../../connections/address.ts';
import { accountName } from '../../connections/change-log.ts';
import { readConnections, type ConnectionRegistry } from '../../connections/connection-registry.ts';
import { RemoteCluster } from '../../connections/remote-cluster.ts';
import type { LongWork } from '../../deploy/server/reached-member.ts';
import { StateStore } from '../../watch/state-store.ts';
import type { LabFolder } from '../../lab/storage/lab-folder.ts';
import { chosenOf, contentsOf, copyIntoLab, shareScriptHandlers } from '../copy-to-lab.ts';
import {
  readConnection,
  readDeployedTask,
  readInfluxAddress,
  type ClusterSetup,
} from '../../connections/read-connection.ts';
import type { CallGroup } from './call-group.ts';
import { connectionHost } from '../gateways/connection-gateway.ts';
import { moveConnectionFiles } from '../connection-files.ts';
import { HostFailure } from '../host-failure.ts';
import { RunningWork } from '../running-work.ts';
import { sharingSetting } from '../../contract/script-sharing.ts';
import type { MemberSetting } from '../../lab/provisioning/member-setting.ts';

const probeLimitMs = 10_000;

interface ConnectionCallOptions {
  readonly book: ConnectionRegistry;
  /** The folder with the app's own files. */
  readonly home: string;
  /** Whether a lab already has this name. */
  readonly isLab: (name: string) => boolean;
  readonly isRollingOut: (name: string) => boolean;
  /** Called with the names of connections that were changed or removed. */
  readonly onChanged: (names: readonly string[]) => void;
  /** Starts the named lab unless it is already running. If `name` is null, starts a new lab. `settings` are added before a start. */
  readonly startLab: (name: string | null, settings: readonly MemberSetting[]) => Promise<StartedLab>;
}

export interface StartedLab extends LabFolder {
  /**
   * True if the lab is new and contains only the sample definitions. Definitions copied into it may overwrite those.
   */
  readonly isNew: boolean;
}

export function connectionCalls(options: ConnectionCallOptions): CallGroup<'connections' | 'work'> {
  const { book, isLab, isRollingOut, onChanged, startLab, home } = options;
  const refuseDuringRollout = (name: string): void => {
    if (isRollingOut(name))
      throw new HostFailure('wrong-state', `a rollout to ${name} is running; let it finish or roll it back first`);
  };
  const running = new RunningWork();
  return {
    'connections.probe': async ({ settings, secrets, before }) =>
      tried(book.withFound(settings, before), {
        ...(before === null ? {} : await book.loadSecrets(before)),
        ...secrets,
      }),
    'connections.readAddresses': async ({ text }) => {
      const words = (text.match(/\S+/g) ?? []).flatMap((part) => splitAddresses(part.replace(/,$/, '')));
      return words.filter(Boolean).map((word) => {
        const address = readAddress(word);
        if (!address.ok) throw new HostFailure('invalid-input', address.error);
        return address.value;
      });
    },
    'connections.save': async ({ settings, secrets, before }) => {
      if (isLab(settings.name)) throw new HostFailure('refused', `there is already a lab named ${settings.name}`);
      if (before !== null) refuseDuringRollout(before);
      const saved = await book.save(settings, secrets, before);
      if (!saved.ok) throw new HostFailure('refused', saved.error);
      onChanged([settings.name, ...(before === null ? [] : [before])]);
      if (before !== null && before !== settings.name) await moveConnectionFiles(home, before, settings.name);
      return { secretsIn: book.secretsKind };
    },
    'connections.remove': async ({ name }) => {
      refuseDuringRollout(name);
      const removed = await book.remove(name);
      onChanged([name]);
      if (book.trouble === null) await moveConnectionFiles(home, name, null);
      if (!removed.ok) throw new HostFailure('unknown', removed.error);
      return null;
    },
    'connections.contents': ({ name }) =>
      running.run(name, async (work) => contentsOf(await readSetup(book, name, work))),
    'connections.copy': ({ name, into, items, sharesScriptHandlers }) =>
      running.run(name, async (work) => {
        const startedAt = Date.now();
        const definitions = chosenOf(await readSetup(book, name, work), items);
        work.onProgress('Starting the lab');
        const lab = await startLab(into, sharesScriptHandlers === true ? [sharingSetting] : []);
        const copied = await copyIntoLab(lab, name, definitions, work);
        if (!copied.ok) throw new HostFailure('member-failed', copied.error);
        // A lab that was running lacks the option. Its restarts come last, because a handler
        // can't be created until the others see a restarted owner as alive.
        const shared = sharesScriptHandlers === true ? await shareScriptHandlers(lab, name, work) : undefined;
        if (shared?.ok === false) throw new HostFailure('member-failed', shared.error);
        return { lab: lab.name, result: { items: [...copied.value], ms: Date.now() - startedAt } };
      }),
    'connections.task': ({ name, id }) =>
      readFrom(book, name, (settings, secrets) => readDeployedTask(settings, secrets, id)),
    'connections.influx': ({ name }) => readFrom(book, name, readInfluxAddress),
    ...influxLoginCalls(book),
    ...running.calls,
    'connections.account': async () => accountName(),
    'connections.export': async ({ names }) => ({ text: book.export(names) }),
    'connections.read': async ({ text }) => {
      const read = readConnections(text);
      if (!read.ok) throw new HostFailure('invalid-input', read.error);
      return { connections: [...read.value] };
    },
  };
}

function influxLoginCalls(
  book: ConnectionRegistry,
): Pick<CallGroup<'connections'>, 'connections.influxLogin' | 'connections.keepInfluxLogin'> {
  const known = (name: string): string => {
    if (book.find(name) === undefined) throw new HostFailure('not-found', `there is no connection named ${name}`);
    return name;
  };
  return {
    'connections.influxLogin': async ({ name }) => book.loadInfluxLogin(known(name)),
    'connections.keepInfluxLogin': async ({ name, login }) => {
      const kept = await book.keepInfluxLogin(known(name), login);
      if (!kept.ok) throw new HostFailure('refused', kept.error);
      return { secretsIn: book.secretsKind };
    },
  };
}

async function tried(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
): Promise<RequestOutput<'connections.probe'>> {
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({ settings, secrets, store, onNoticed: () => undefined });
  await store.until(() => cluster.isKnown, probeLimitMs);
  cluster.close();
  const { connection, members } = store.state;
  const clusterId = members.find((member) => member.clusterId !== null)?.clusterId ?? null;
  return { clusterId, state: connection ?? { settings, reach: [], lacks: [], rollout: null, tunnel: null } };
}

function readSetup(book: ConnectionRegistry, name: string, work: LongWork): Promise<ClusterSetup> {
  return readFrom(book, name, (settings, secrets) => readConnection(settings, secrets, work));
}

async function readFrom<T>(
  book: ConnectionRegistry,
  name: string,
  read: (settings: ConnectionSettings, secrets: ConnectionSecrets) => Promise<Result<T, string>>,
): Promise<T> {
  const settings = book.find(name);
  if (settings === undefined) throw new HostFailure('not-found', `there is no connection ${name}`);
  const found = await read(settings, await book.loadSecrets(name));
  if (!found.ok) throw new HostFailure('unreachable', found.error);
  return found.value;
}
