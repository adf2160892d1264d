/** Quotes the commands that the window shows, so that pasting one never runs text from a name or a message. */

export type Shell = 'posix' | 'windows';

/** The host and the page run on the same computer. Both have a `navigator`. */
declare const navigator: { readonly platform: string };

export const userShell: Shell = /^win/i.test(navigator.platform) ? 'windows' : 'posix';

/** In Windows PowerShell, `curl` is an alias for an unrelated command. */
export const curl = userShell === 'windows' ? 'curl.exe' : 'curl';

/** Quotes a word if a shell would otherwise split it or interpret characters in it. */
export function shellWord(word: string): string {
  return quotedFor(userShell, word);
}

/** Joins a program and its arguments, quoting each as needed. */
export function commandLine(...words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

export function quotedFor(shell: Shell, word: string): string {
  return shell === 'posix' ? posixWord(word) : windowsWord(word);
}

/** For sh, bash, zsh and fish. zsh expands a leading `=`, and fish reads `\\` and `\'` as escapes even in quotes. */
function posixWord(word: string): string {
  if (/^[\w./:@%+,-][\w./:@%+=,-]*$/.test(word)) return word;
  return `'${word.replaceAll(/'|\\(?=[\\']|$)/g, (special) => `'\\${special}'`)}'`;
}

/**
 * For PowerShell. Its double quotes are used because cmd.exe has no single ones: there, most words mean the same, and
 * no word can end the quotes and start another command.
 */
function windowsWord(word: string): string {
  if (/^(?:[\w./:\\+=][\w./:\\+=@-]*|-[\w-]*)$/.test(word)) return word;
  const escaped = word.replaceAll(/[$`\u201C-\u201E]/g, '`$&').replaceAll('"', '""');
  return `"${escaped.replaceAll('\n', '`n').replaceAll('\r', '`r')}"`;
}

/** Runs each command only if the one before it has succeeded. PowerShell 5, which comes with Windows, has no `&&`. */
export function inSequence(lines: readonly string[], shell = userShell): string {
  const [first = '', ...rest] = lines;
  return shell === 'posix' || rest.length === 0
    ? lines.join(' && ')
    : `${first}; if ($?) { ${inSequence(rest, shell)} }`;
}
