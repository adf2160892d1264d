/** A connection's terminals: shells on this computer, each with a relay to the members that ends with it. */
import { randomUUID } from 'node:crypto';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { relayedUrl } from '../../../member/api/relay.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import {
  openRelay,
  refusal,
  type Relay,
  type RelayAnswer,
  type RelayedChange,
  type RelayTargets,
} from '../../connections/relay.ts';
import type { RemoteCluster } from '../../connections/remote-cluster.ts';
import { rulesVariable } from '../../connections/terminal-rules.ts';
import type { Answer } from '../../contract/bridge.ts';
import { needsConfirmation, type ConnectionSettings } from '../../contract/connections.ts';
import { requests, type ClusterCalls, type RequestInput } from '../../contract/requests.ts';
import { cleanText } from '../../deploy/secrets.ts';
import { writeLaunchers } from '../../lab/processes/launchers.ts';
import type { Programs } from '../../system/programs.ts';
import type { StateStore } from '../../watch/state-store.ts';
import { shellCalls } from '../calls/terminal-calls.ts';
import { HostFailure } from '../host-failure.ts';
import { Terminals } from '../terminals.ts';

interface RemoteTerminalOptions {
  readonly settings: ConnectionSettings;
  readonly store: StateStore;
  readonly home: string;
  readonly programs: Programs;
  readonly cluster: () => RemoteCluster | null;
  /** Makes the call `api.change`, exactly as a page does. */
  readonly change: (input: unknown) => Promise<Answer<unknown>>;
}

interface Shell {
  id: string;
  /** What the user has typed to confirm each command, by its ID. Undefined means a refusal. */
  readonly answers: Map<string, Promise<string | undefined>>;
}

const longestCommand = 4_096;

export class RemoteTerminals {
  readonly shells = new Terminals();
  private readonly options: RemoteTerminalOptions;
  private readonly questions = new Map<string, (typed: string | undefined) => void>();
  private readonly relays = new Set<Relay>();

  constructor(options: RemoteTerminalOptions) {
    this.options = options;
  }

  get calls(): Partial<ClusterCalls> {
    return {
      ...shellCalls(this.shells),
      'terminal.open': async (order) => ({ id: await this.open(order) }),
      'connection.confirm': async ({ question, confirmed }) => {
        this.questions.get(question)?.(confirmed);
        return null;
      },
    };
  }

  suspend(): void {
    for (const relay of this.relays) relay.suspend();
  }

  private async open({ member, columns, rows }: RequestInput<'terminal.open'>): Promise<string> {
    const { settings, store, home, programs } = this.options;
    const api = store.state.members.find(({ name }) => name === member)?.api;
    if (api === undefined) throw new HostFailure('not-found', `${settings.name} has no member ${member}`);
    const binFolder = join(home, '.bin');
    await writeLaunchers(binFolder, ['kapacitor', 'kapacitorctl', 'kapacitor-lab'], programs);
    const shell: Shell = { id: '', answers: new Map() };
    const relay = await openRelay({
      memberAt: (address) => this.memberAt(address ?? member),
      change: (change) => this.change(shell, change),
    });
    try {
      if (this.options.cluster() === null) throw new HostFailure('wrong-state', `${settings.name} has been closed`);
      shell.id = this.shells.open({
        prompt: member,
        greeting: greetingOf(settings, member),
        variables: {
          KAPACITOR_URL: relayedUrl(relay.url, member),
          KAPACITOR_LAB_HOME: home,
          ...rulesVariable(settings, store.state.members, relay.url),
        },
        binFolder,
        folder: homedir(),
        columns,
        rows,
        onEnd: () => {
          this.relays.delete(relay);
          relay.close();
        },
      });
      this.relays.add(relay);
      return shell.id;
    } catch (error) {
      relay.close();
      throw error;
    }
  }

  private memberAt(address: string): ReturnType<RelayTargets['memberAt']> {
    const cluster = this.options.cluster();
    const name = cluster?.nameAt(address);
    if (name === undefined)
      return err(`${address} is not a member of ${this.options.settings.name}, so this terminal does not reach it`);
    const endpoint = cluster?.separateEndpoint(name) ?? null;
    const isOurs = this.options.store.state.connection?.reach.find((one) => one.member === name)?.isOurs === true;
    return endpoint === null ? err(`${name} is not responding`) : ok({ name, endpoint, isOurs });
  }

  private async change(shell: Shell, change: RelayedChange): Promise<RelayAnswer> {
    const { member, method, path, body, signal } = change;
    const { isProduction, isReadOnly } = this.options.settings;
    const { id, line } = change.command ?? { id: randomUUID(), line: `${method} ${path}` };
    const command = cleanText(line).slice(0, longestCommand);
    const isAsked = isProduction && !isReadOnly && needsConfirmation(change);
    if (isAsked && !shell.answers.has(id)) shell.answers.set(id, this.ask(shell, change, command));
    const confirmed = await shell.answers.get(id);
    if (signal.aborted || (isAsked && confirmed === undefined))
      return refusal(403, 'you did not confirm the change, so it was not sent');
    const answer = await this.options.change({ member, method, path, body, command, confirmed });
    if (answer.ok) return requests['api.change'].output.parse(answer.value);
    return refusal(answer.error.code === 'unreachable' ? 502 : 403, answer.error.message);
  }

  private ask(shell: Shell, { member, path, signal }: RelayedChange, command: string): Promise<string | undefined> {
    const question = randomUUID();
    const isForAll = /^\/(users|cluster)\b/.test(path);
    const members = isForAll ? this.options.store.state.members.map(({ name }) => name) : [member];
    return new Promise<string | undefined>((resolve) => {
      this.questions.set(question, resolve);
      signal.addEventListener('abort', () => resolve(undefined));
      this.shells.tell(shell.id, { kind: 'question', question, members, command });
    }).finally(() => this.questions.delete(question));
  }
}

function greetingOf({ name, isReadOnly }: ConnectionSettings, member: string): string {
  const how = isReadOnly ? `${name}, which is read-only` : name;
  return `This shell runs on your computer, not on the server. kapacitor and kapacitorctl reach ${member} through ${how}.`;
}
