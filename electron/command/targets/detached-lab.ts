/** Starts a lab in a background process, which outlives the command and reports to it until the lab is ready. */
import { spawn } from 'node:child_process';
import { fstatSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { shellWord } from '../../contract/shell-word.ts';
import { portOffset } from '../../lab/provisioning/port-offset.ts';
import { labFiles } from '../../lab/storage/lab-files.ts';
import type { LabFolder } from '../../lab/storage/lab-folder.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import type { Context } from '../command.ts';
import type { EventLine } from '../output/event-lines.ts';

/** What the background process sends: that the lab is ready, in both forms of output, or that a member is slow to start. */
type ChildMessage = { readonly line: EventLine; readonly text: string } | { readonly slow: string };

const detachedVariable = 'LAB_DETACHED_CHILD';

/** Whether `startDetached` has started this process. */
export function isDetachedChild(): boolean {
  return process.env[detachedVariable] === '1';
}

/** Lets the command that has started this process print a message. */
export function sendToParent(message: ChildMessage): void {
  process.send?.(message);
}

/**
 * Runs `kapacitor-lab` with these arguments in the background. Resolves once the lab is ready or has failed to start. The
 * result is the exit code that this process should use.
 */
export function startDetached(
  folder: LabFolder,
  words: readonly string[],
  { programs, output }: Pick<Context, 'programs' | 'output'>,
): Promise<number> {
  mkdirSync(folder.dir, { recursive: true, mode: 0o700 });
  const logFile = labFiles.hostLog(folder.dir);
  const log = openSync(logFile, 'a', 0o600);
  const logStart = fstatSync(log).size;

  const child = spawn(process.execPath, [programs.lab, ...words, '--dir', folder.dir, '--json'], {
    env: { ...childEnvironment(), ...labVariables(), [detachedVariable]: '1' },
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
  });

  return new Promise((resolve) => {
    child.on('message', (message: ChildMessage) => {
      if ('slow' in message) return output.trouble(message.slow);

      const stopCommand = `kapacitor-lab down --dir ${shellWord(folder.dir)}`;
      output.event(message.line);
      output.block(
        `${message.text}\n\nThe lab keeps running as process ${child.pid ?? ''}. To stop it: ${stopCommand}`,
      );

      child.disconnect();
      child.unref();
      resolve(0);
    });

    child.on('exit', (code) => {
      const errors = readLoggedErrors(logFile, logStart);
      for (const error of errors) output.trouble(error);
      if (errors.length === 0)
        output.trouble(`the lab did not start (exit status ${code ?? 'unknown'}); see ${logFile}`);
      resolve(code ?? 1);
    });
  });
}

function readLoggedErrors(logFile: string, fromByte: number): readonly string[] {
  const text = readFileSync(logFile).subarray(fromByte).toString();
  const lines = text.match(/^kapacitor-lab: .*$/gm) ?? [];
  return lines.map((line) => line.replace('kapacitor-lab: ', ''));
}

/** Environment variables that the background process needs, but that `childEnvironment` removes. */
function labVariables(): Record<string, string> {
  const home = process.env['KAPACITOR_LAB_HOME'];
  return { KAPACITOR_LAB_PORT_OFFSET: String(portOffset()), ...(home !== undefined && { KAPACITOR_LAB_HOME: home }) };
}
