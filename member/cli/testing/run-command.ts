import { present } from '../../base/errors/assert.ts';
import { Connection } from '../client/connection.ts';
import { kapacitor } from '../kapacitor-program.ts';

/** Runs a `kapacitor` command in this process, and returns what it prints. An underscore stands for a space in a word. */
export function runCommand(api: { url: string }, line: string): Promise<string> {
  return runWords(
    api,
    line.split(' ').map((word) => word.replaceAll('_', ' ')),
  );
}

export async function runWords({ url }: { url: string }, [name = '', ...args]: readonly string[]): Promise<string> {
  const connection = new Connection({ url: new URL(url).origin, skipVerify: false, userAgent: 'test' });
  const printed: string[] = [];
  const context = { connection, out: (text: string) => printed.push(text), interrupted: new AbortController().signal };
  await present(kapacitor.commands[name], 'a known command').run(context, args);
  return printed.join('');
}
