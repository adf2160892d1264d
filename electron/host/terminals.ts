/**
 * A real shell in a pseudo-terminal for each member. The prompt shows the member's name, `KAPACITOR_URL` points at the
 * member, and the command-line programs are on the PATH. A terminal keeps its recent output for pages that reconnect.
 */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import { release } from 'node:os';
import { delimiter } from 'node:path';
import type * as NodePty from '@lydell/node-pty';
import { errorText } from '../../member/base/errors/error-text.ts';
import { terminalCompletion } from '../../member/base/commands/completion.ts';
import type { TerminalNotice } from '../contract/notices.ts';
import { childEnvironment } from '../system/child-environment.ts';
import type { WatchdogLink } from '../lab/processes/watchdog-link.ts';
import { HostFailure } from './host-failure.ts';
import { powerShell } from './powershell.ts';
import { terminalVariables } from './terminal-variables.ts';

export interface TerminalRequest {
  readonly prompt: string;
  /** Shown above the first prompt. */
  readonly greeting?: string;
  /** `KAPACITOR_URL`, and what else the programs need. */
  readonly variables: Readonly<Record<string, string>>;
  readonly binFolder: string;
  /** The shell's working directory. */
  readonly folder: string;
  readonly columns: number;
  readonly rows: number;
  /** Kills the registered shells if the lab dies. */
  readonly watchdog?: Pick<WatchdogLink, 'add' | 'remove'>;
  readonly onEnd?: () => void;
}

const keptCharacters = 256 * 1024;
const terminalLimit = 40;
const hangUpLimitMs = 2_000;

interface Terminal {
  readonly pty: NodePty.IPty;
  readonly listeners: Set<(notice: TerminalNotice) => void>;
  kept: string;
  exitCode: number | null;
}

export class Terminals {
  private readonly terminals = new Map<string, Terminal>();

  open(request: TerminalRequest): string {
    if (this.terminals.size >= terminalLimit)
      throw new HostFailure('refused', `at most ${terminalLimit} terminals can be open`);
    const { file, words, environment } = shellFor(request);
    const pty = loadPty().spawn(file, words, {
      name: 'xterm-256color',
      cols: request.columns,
      rows: request.rows,
      cwd: request.folder,
      env: environment,
    });
    ignoreLateKeys(pty);
    const id = randomUUID();
    const kept = request.greeting === undefined ? '' : `${request.greeting}\r\n`;
    const terminal: Terminal = { pty, listeners: new Set(), kept, exitCode: null };
    this.terminals.set(id, terminal);
    request.watchdog?.add(pty.pid);
    pty.onData((data) => {
      terminal.kept = (terminal.kept + data).slice(-keptCharacters);
      for (const listener of terminal.listeners) listener({ kind: 'data', data });
    });
    pty.onExit(({ exitCode }) => {
      request.watchdog?.remove(pty.pid);
      request.onEnd?.();
      terminal.exitCode = exitCode;
      for (const listener of terminal.listeners) listener({ kind: 'exit', code: exitCode });
    });
    return id;
  }

  write(id: string, data: string): void {
    const terminal = this.find(id);
    if (terminal.exitCode === null) terminal.pty.write(data);
  }

  resize(id: string, columns: number, rows: number): void {
    const terminal = this.find(id);
    if (terminal.exitCode === null) terminal.pty.resize(columns, rows);
  }

  close(id: string): void {
    const terminal = this.find(id);
    this.terminals.delete(id);
    if (terminal.exitCode === null) hangUp(terminal);
  }

  /** Replays the buffered output, then streams new output. A terminal that no longer exists is reported as exited. */
  follow(id: string, listener: (notice: TerminalNotice) => void): () => void {
    const terminal = this.terminals.get(id);
    if (terminal === undefined) {
      listener({ kind: 'exit', code: 0 });
      return () => undefined;
    }
    if (process.platform === 'win32') listener({ kind: 'windows', build: Number(release().split('.')[2]) });
    if (terminal.kept !== '') listener({ kind: 'data', data: terminal.kept });
    if (terminal.exitCode !== null) listener({ kind: 'exit', code: terminal.exitCode });
    terminal.listeners.add(listener);
    return () => terminal.listeners.delete(listener);
  }

  tell(id: string, notice: TerminalNotice): void {
    for (const listener of this.find(id).listeners) listener(notice);
  }

  closeAll(): void {
    for (const id of this.terminals.keys()) this.close(id);
  }

  private find(id: string): Terminal {
    const terminal = this.terminals.get(id);
    if (terminal === undefined) throw new HostFailure('not-found', 'this terminal is closed');
    return terminal;
  }
}

/** The native module is loaded for the first terminal, so that all else works on a computer that it doesn't fit. */
function loadPty(): typeof NodePty {
  try {
    return createRequire(import.meta.url)('@lydell/node-pty') as typeof NodePty;
  } catch (error) {
    const [cause] = errorText(error).split('\n');
    throw new HostFailure(
      'refused',
      `The terminals' native module did not load on ${process.platform}-${process.arch}: ${cause} ` +
        'Install the app again, with a Node that is built for this processor. Everything else works without it.',
    );
  }
}

/**
 * On Windows, node-pty reports a shell's exit a second late, and doesn't listen for errors of its input pipe. A key in
 * that second has nowhere to go, and the exit follows.
 */
function ignoreLateKeys(pty: NodePty.IPty): void {
  const agent = Reflect.get(pty, '_agent') as { readonly inSocket: Socket } | undefined;
  agent?.inSocket.on('error', () => undefined);
}

/**
 * Signals the shell to exit. A shell that is busy or still starting may ignore the signal, so it is killed after a
 * timeout.
 */
function hangUp(terminal: Terminal): void {
  terminal.pty.kill();
  if (process.platform === 'win32') return;
  const insist = setTimeout(() => terminal.pty.kill('SIGKILL'), hangUpLimitMs);
  terminal.pty.onExit(() => clearTimeout(insist));
}

function shellFor(request: TerminalRequest): { file: string; words: string[]; environment: Record<string, string> } {
  // The shell expands its prompt, and a remote member's name comes from its cluster.
  const prompt = `${request.prompt.replaceAll(/[^\p{L}\p{N} #.:_-]/gu, '?')}$ `;
  const path = `${request.binFolder}${delimiter}${process.env['PATH'] ?? ''}`;
  const environment = childEnvironment({
    ...terminalVariables(process.env, process.platform),
    ...request.variables,
    // A typed password must not reach a file. Without its startup files, bash would also cut the user's history short.
    HISTFILE: '',
    PATH: path,
    PS1: prompt,
    TERM: 'xterm-256color',
    COLORTERM: 'truecolor',
    // Otherwise bash on macOS begins with advice to switch to zsh.
    BASH_SILENCE_DEPRECATION_WARNING: '1',
  });
  // The scripts that launch our command-line programs set this variable themselves. If it were set in the shell, every
  // Electron program started there would run as Node.
  delete environment['ELECTRON_RUN_AS_NODE'];
  if (process.platform === 'win32') return { ...powerShell(process.env['PATH'] ?? ''), environment };
  // Skips the user's own startup files: they would change the prompt and the PATH.
  const bash = ['/bin/bash', '/usr/bin/bash', '/usr/local/bin/bash', '/opt/homebrew/bin/bash'].find((file) =>
    existsSync(file),
  );
  return bash === undefined
    ? { file: '/bin/sh', words: ['-i'], environment }
    : {
        file: bash,
        words: ['--noprofile', '--norc', '-i'],
        environment: { ...environment, PROMPT_COMMAND: `${terminalCompletion('bash')}unset PROMPT_COMMAND` },
      };
}
