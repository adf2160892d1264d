/** Sends requests and runs programs as a different local user. Only root can do this. */
import { spawn } from 'node:child_process';

/** A user ID that is unlikely to belong to a real account. */
const userId = 54_321;

/** Whether tests that involve other users can run. If not, they are skipped, with the reason in the test name. */
export const canBeOtherUser = process.platform === 'linux' && process.getuid?.() === 0;

export interface OtherUsersAnswer {
  readonly status: number;
  readonly body: string;
}

/** Sends one HTTP request from a process running as the other user. */
export async function callAsOtherUser(
  url: string,
  request: {
    readonly method?: string;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: string;
  } = {},
): Promise<OtherUsersAnswer> {
  const script = `
    const [url, request] = JSON.parse(process.argv[1]);
    fetch(url, request).then(async (answer) =>
      process.stdout.write(JSON.stringify({ status: answer.status, body: await answer.text() }), () => process.exit(0)));`;
  return JSON.parse(
    await runAsOtherUser(process.execPath, ['-e', script, JSON.stringify([url, request])]),
  ) as OtherUsersAnswer;
}

/** Runs a program as the other user. Returns its standard output, followed by its standard error. */
export function runAsOtherUser(program: string, words: readonly string[]): Promise<string> {
  const child = spawn(program, words, { uid: userId, gid: userId, cwd: '/', env: { PATH: process.env['PATH'] ?? '' } });
  let [output, trouble] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (trouble += text));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', () => resolve(output + trouble));
  });
}
