/** Prompts the user in the terminal. In scripts, answers are read line by line from standard input. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { print } from '../../../member/base/commands/terminal-text.ts';

/** Shows what the user types, unless it is a secret. */
const echo = new Writable({
  write(chunk: Buffer, _encoding, done) {
    if (!isHidden) process.stderr.write(chunk);
    done();
  },
});
let isHidden = false;
/** The lines of standard input. Null until the first question, because reading them keeps the program from exiting. */
let lines: AsyncIterator<string> | null = null;

/** Asks a question, and returns the answer, which is empty at the end of the input. If `hidden`, typing is not shown. */
export async function ask(question: string, hidden = false): Promise<string> {
  lines ??= openInput();
  print(process.stderr, question);
  isHidden = hidden;

  const { value, done } = await lines.next();
  if (hidden || done === true) print(process.stderr, '\n');
  return done === true ? '' : value;
}

function openInput(): AsyncIterator<string> {
  // With a history, the up arrow would show an earlier secret.
  const reader = createInterface({ input: process.stdin, output: echo, terminal: process.stdin.isTTY, historySize: 0 });

  // From now on, Ctrl C arrives as a key and not as a signal, also after the last question.
  reader.on('SIGINT', () => {
    reader.close();
    process.emit('SIGINT');
  });
  return reader[Symbol.asyncIterator]();
}
