/** Prompts the user in the terminal. In scripts, answers are read line by line from standard input. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { print } from '../../member/base/terminal-text.ts';

const echo = new Writable({
  write(chunk: Buffer, _encoding, done) {
    if (!isHidden) process.stderr.write(chunk);
    done();
  },
});
let isHidden = false;
/** Not created until the first question is asked, because reading standard input keeps the program from exiting. */
let lines: AsyncIterator<string> | null = null;

/** Returns the answer, or an empty string at the end of the input. If `hidden`, the typed text is not shown. */
export async function ask(question: string, hidden = false): Promise<string> {
  const { stdin, stderr } = process;
  if (lines === null) {
    const reader = createInterface({ input: stdin, output: echo, terminal: stdin.isTTY });
    // From now on, Ctrl C arrives as a key and not as a signal, also after the last question.
    reader.on('SIGINT', () => {
      reader.close();
      process.emit('SIGINT');
    });
    lines = reader[Symbol.asyncIterator]();
  }
  print(stderr, question);
  isHidden = hidden;
  const { value, done } = await lines.next();
  if (hidden) print(stderr, '\n');
  return done === true ? '' : value;
}
