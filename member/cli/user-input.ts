/**
 * Reads permissions and passwords for `kapacitord user` and `kapacitorctl user`. Passwords come from the keyboard or
 * standard input, never from the command line, which every user on the machine can see.
 */
import { fstatSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { buffer as readAll } from 'node:stream/consumers';
import { Writable } from 'node:stream';
import { ReadStream } from 'node:tty';
import { decodeText } from '../base/files/text-decoding.ts';
import {
  grantedNames,
  everything,
  knownPermissions,
  limitedPermissions,
  type User,
} from '../services/users/permissions.ts';
import { Failure } from './client/failure.ts';
import { warn } from './client/warn.ts';

const shortestGoodPassword = 12;

/** Call this once the user has been added. `list` is the value of `-permissions`. */
export function warnOfEverything(name: string, list: string | undefined): void {
  if (list === undefined)
    warn(
      `${name} may do everything, even run commands, because -permissions was not given; on call, KapacitorSilence is enough`,
    );
}

/** Call this once the password has been set. */
export function warnOfShort(password: string): void {
  if (Array.from(password).length < shortestGoodPassword)
    warn(`the password has fewer than ${shortestGoodPassword} characters, so it is easy to guess`);
}

export function readPermissions(list: string | undefined, exitCode: number): User['permissions'] {
  if (list === undefined) return everything;
  const names: readonly string[] = [...knownPermissions, ...limitedPermissions];
  const permissions: Record<string, string[]> = {};
  for (const item of list.split(',').map((word) => word.trim())) {
    const [, permission = '', scope = ''] = /^(\w+)(?::(.+))?$/.exec(item) ?? [];
    if (!names.includes(permission) || (scope !== '' && permission !== 'WriteData'))
      throw new Failure(
        exitCode,
        `a permission must be ${names.join(', ')} or WriteData:DATABASE, not ${JSON.stringify(item)}`,
      );
    (permissions[scope] ??= []).push(permission);
  }
  return permissions;
}

export function shownPermissions(user: User): string {
  return grantedNames(user).join(',');
}

/**
 * On a terminal, prompts for the password twice without echoing it. Otherwise reads all of standard input except the
 * trailing newline.
 */
export async function readPassword(name: string): Promise<string> {
  const keyboard = process.stdin.isTTY ? process.stdin : windowsConsole();
  if (keyboard === null) return decodeText(await readAll(process.stdin)).text.replace(/\r?\n$/, '');
  const first = await ask(keyboard, `Password for ${name}: `);
  if ((await ask(keyboard, 'Once more: ')) === first) return first;
  throw new Failure(1, 'the passwords do not match');
}

/**
 * In the app, commands run in Electron. Windows attaches such a program to the console only for its output, so the
 * keyboard must be opened by name. Null if the input comes from a file or a pipe, or if there is no console.
 */
function windowsConsole(): ReadStream | null {
  if (process.platform !== 'win32' || !('electron' in process.versions)) return null;
  try {
    return fstatSync(0).isCharacterDevice() ? new ReadStream(openSync(String.raw`\\.\CONIN$`, 'r+')) : null;
  } catch {
    warn('there is no keyboard to ask for the password, so it is read from standard input');
    return null;
  }
}

function ask(input: ReadStream, question: string): Promise<string> {
  process.stderr.write(question);
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input, output: silent, terminal: true });
  return new Promise((resolve, reject) => {
    lines.once('SIGINT', () => lines.close());
    lines.once('close', () => reject(new Failure(1, 'cancelled')));
    lines.question('', (answer) => {
      resolve(answer);
      process.stderr.write('\n');
      lines.close();
    });
  });
}
