/**
 * The program that ssh calls to ask for a password, or whether to trust an unknown host. Trusts only the host key that
 * the user has confirmed. The password is passed through a named pipe, because the user's other programs can read ssh's
 * command line and environment while the tunnel is open.
 */
import { execFile } from 'node:child_process';
import { open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const script = `#!/bin/sh
case "$1" in
*fingerprint*)
  case "$1" in
  *"\${KL_HOST_KEY:-none}"*) echo yes ;;
  *) printf 'unknown host key: %s\\n' "$1" >&2; echo no ;;
  esac ;;
*)
  answer=
  [ -z "$KL_ANSWERS" ] || IFS= read -r answer < "$KL_ANSWERS"
  printf '%s\\n' "$answer" ;;
esac
`;

/**
 * The maximum number of prompts to answer. ssh may ask once for each key's passphrase, and once for the login password.
 */
const mostQuestions = 16;

export interface Askpass {
  /** The environment for ssh. */
  readonly env: NodeJS.ProcessEnv;
  /** Call this once ssh has logged in or given up. Nobody can read the password from then on. */
  readonly close: () => Promise<void>;
}

/** Writes the program into `folder`, and returns the environment that makes ssh call it. */
export async function prepareAskpass(
  folder: string,
  { password, hostKey }: { readonly password: string | null; readonly hostKey: string | null },
): Promise<Askpass> {
  const file = join(folder, 'askpass');
  await writeFile(file, script, { mode: 0o700 });

  const answers = password === null ? null : join(folder, 'answers');
  const pipe = answers === null ? null : await openAnswerPipe(answers, `${password ?? ''}\n`.repeat(mostQuestions));

  const env = {
    ...process.env,
    SSH_ASKPASS: file,
    SSH_ASKPASS_REQUIRE: 'force',
    // Older versions of ssh ignore SSH_ASKPASS unless DISPLAY is set.
    DISPLAY: process.env['DISPLAY'] ?? ':0',
    KL_ANSWERS: answers ?? '',
    KL_HOST_KEY: hostKey ?? '',
  };
  return { env, close: async () => pipe?.close() };
}

/** Writes the text to a named pipe, so that it exists only in memory, and only while the returned handle is open. */
async function openAnswerPipe(file: string, text: string) {
  await promisify(execFile)('mkfifo', ['-m', '600', file]);
  // Opened for reading too, because opening a pipe write-only blocks until there is a reader.
  const pipe = await open(file, 'r+');
  await pipe.write(text);
  return pipe;
}
