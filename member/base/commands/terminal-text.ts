/** Alerts' texts come from data and from receivers. A terminal must show them, and never obey them. */

/** Every control character but the tab and the two line endings. */
const steering = /(?![\t\n]|\r\n)\p{Cc}/gu;

/** Writes control characters like `\u001b`. Inside a JSON string that means the same, so JSON stays valid and equal. */
export function printable(text: string): string {
  return text.replace(steering, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** For a list with one item on each line, in which a text must not be able to pose as another item. */
export function onOneLine(text: string): string {
  return text.replace(/[\t\n\r]+/g, ' ');
}

/** Joins lines that may have text from data. */
export function joinLines(lines: readonly string[]): string {
  return lines.map(onOneLine).join('\n');
}

/** The commands print only through this, which `.tools/tidy.mjs` checks. */
export function print(stream: { write(text: string): unknown }, text: string): void {
  stream.write(printable(text));
}

/** Resolves once these streams have passed on all that was written. `process.exit` drops what a pipe has not taken yet. */
export async function flushed(
  ...streams: readonly { write(text: string, done: () => void): unknown }[]
): Promise<void> {
  await Promise.all(streams.map((stream) => new Promise<void>((resolve) => void stream.write('', () => resolve()))));
}
