/**
 * A tunnel through an SSH host, opened by the system's own ssh, so that agents, keys, jump hosts and known hosts work
 * as the user expects. Each remote member is reached through its own local Unix socket, which only the current user can
 * open.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { TunnelSettings } from '../../contract/connections.ts';
import { prepareAskpass } from './askpass.ts';
import { noTunnelsOnWindows, sshFailure, type SshFailure } from './ssh-failure.ts';

/** The local end of the way to one remote port. */
export interface Entrance {
  readonly socketPath: string;
}

const openLimitMs = 15_000;
const readyWord = 'tunnel-is-open';

/**
 * A shell script that runs ssh and terminates it when this process exits for any reason. The script notices the exit
 * because its standard input closes.
 */
const leash = `exec 3<&0
"$@" 3<&- </dev/null & ssh=$!
{ while read -r _ <&3; do :; done; kill $ssh; } 2>/dev/null & reader=$!
wait $ssh; code=$?
kill $reader 2>/dev/null
exit $code`;

/** One running ssh process, to which forwarded ports are added as they are needed. */
export class SshTunnel {
  /** Resolves with the reason when the tunnel closes. */
  readonly ended: Promise<SshFailure>;
  private readonly folder: string;
  private readonly target: string;
  private readonly process: ChildProcess;
  private readonly entrances = new Map<string, Promise<Result<Entrance, SshFailure>>>();
  private sockets = 0;

  private constructor(folder: string, target: string, process: ChildProcess, ended: Promise<SshFailure>) {
    this.folder = folder;
    this.target = target;
    this.process = process;
    this.ended = ended;
  }

  /**
   * Starts ssh, and waits until it has logged in. Host keys are added to the `knownHosts` file, which defaults to the
   * user's known_hosts file.
   */
  static async open(
    settings: TunnelSettings,
    password: string | null,
    knownHosts: string | null = null,
  ): Promise<Result<SshTunnel, SshFailure>> {
    if (process.platform === 'win32') return err(noTunnelsOnWindows);

    const folder = await mkdtemp(join(tmpdir(), 'kl-ssh-'));
    const answers = await prepareAskpass(folder, { password, hostKey: settings.hostKey });
    const { env } = answers;
    const target = settings.user === null ? settings.host : `${settings.user}@${settings.host}`;
    const hosts = knownHosts === null ? [] : ['-o', `UserKnownHostsFile=${knownHosts}`];
    const words = ['ssh', ...sshArguments(settings, folder), ...hosts, target];

    // Run ssh detached, so that Ctrl-C in a terminal does not close the tunnel while a rollback still needs it.
    const ssh = spawn('sh', ['-c', leash, 'ssh-tunnel', ...words], { env, stdio: 'pipe', detached: true });

    let text = '';
    ssh.stderr.setEncoding('utf8').on('data', (part: string) => {
      text = (text + part).slice(-20_000);
    });
    const ended = new Promise<SshFailure>((resolve) => {
      ssh.on('error', (error) => resolve(sshFailure(error.message)));
      ssh.on('close', () => resolve(sshFailure(text)));
    });
    void ended.then(() => rm(folder, { recursive: true, force: true }));

    const ready = new Promise<'ready'>((resolve) => {
      ssh.stdout.setEncoding('utf8').on('data', (part: string) => {
        if (part.includes(readyWord)) resolve('ready');
      });
    });
    const timer = setTimeout(() => ssh.kill(), openLimitMs);
    const first = await Promise.race([ready, ended]);
    clearTimeout(timer);

    await answers.close();
    return first === 'ready' ? ok(new SshTunnel(folder, target, ssh, ended)) : err(first);
  }

  /** Returns the local endpoint that forwards to this host and port at the far end of the tunnel. */
  async entranceTo(host: string, port: number): Promise<Result<Entrance, SshFailure>> {
    const key = `${host}:${port}`;
    const adding = this.entrances.get(key) ?? this.addEntrance(host, port);
    this.entrances.set(key, adding);

    const entrance = await adding;
    if (!entrance.ok) this.entrances.delete(key);
    return entrance;
  }

  close(): void {
    this.process.stdin?.end();
    this.process.kill();
  }

  private async addEntrance(host: string, port: number): Promise<Result<Entrance, SshFailure>> {
    const socketPath = join(this.folder, String(this.sockets++));
    const far = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;

    const failure = await new Promise<string | null>((resolve) => {
      const words = ['-S', controlPath(this.folder), '-O', 'forward', '-L', `${socketPath}:${far}`, this.target];
      execFile('ssh', words, { timeout: openLimitMs }, (error, _out, text) =>
        resolve(error === null ? null : text.trim() || error.message),
      );
    });

    if (failure === null) return ok({ socketPath });
    return err({ text: failure, cause: `The tunnel is open, but ssh could not forward to ${far}.`, hostKey: null });
  }
}

/** What the user has not typed is left to their SSH configuration, but for what the tunnel itself needs. */
function sshArguments({ port, keyFile }: TunnelSettings, folder: string): readonly string[] {
  const options = {
    ControlMaster: 'yes',
    ControlPath: controlPath(folder),
    ControlPersist: 'no',
    StreamLocalBindMask: '0177',
    ConnectTimeout: '8',
    ServerAliveInterval: '5',
    ServerAliveCountMax: '3',
    NumberOfPasswordPrompts: '1',
    PermitLocalCommand: 'yes',
    LocalCommand: `echo ${readyWord}`,
  };

  const keyArguments = keyFile === null ? [] : ['-i', keyFile, '-o', 'IdentitiesOnly=yes'];
  const optionArguments = Object.entries(options).flatMap(([name, value]) => ['-o', `${name}=${value}`]);
  const portArguments = port === null ? [] : ['-p', String(port)];
  return ['-N', '-T', ...portArguments, ...keyArguments, ...optionArguments];
}

const controlPath = (folder: string): string => join(folder, 'control');
