/** Looks at InfluxQL without parsing it, so that this works for every kind of statement. */
import { parseDuration } from './duration.ts';
import { scanRegex, scanToken, skipBlank, type Token } from './scan.ts';

/** After these, a slash begins a pattern and not a division. */
const beforePattern = new Set(['=~', '!~', ',', '(', '.', 'FROM', 'SELECT', 'BY']);

export function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let at = skipBlank(text, 0); at < text.length;) {
    const last = tokens.at(-1);
    const isPattern =
      text[at] === '/' && (last?.kind === 'symbol' || last?.kind === 'keyword') && beforePattern.has(last.text);
    const token = isPattern ? scanRegex(text, at) : scanToken(text, at);
    tokens.push(token);
    at = skipBlank(text, Math.max(token.end, at + 1));
  }
  return tokens;
}

/** The first duration with an unknown unit, such as `5min`. InfluxDB refuses it, but our parser reads `0s`, as 1.5.4 does. */
export function invalidDuration(tokens: readonly Token[]): string | undefined {
  return tokens.find(({ kind, text }) => kind === 'duration' && parseDuration(text) === undefined)?.text;
}

/** The statements in a request. A semicolon in a string, a name or a regex ends none. */
export function statementsIn(text: string): readonly string[] {
  const ends = text.includes(';')
    ? tokensOf(text).filter((token) => token.kind === 'symbol' && token.text === ';')
    : [];
  const starts = [0, ...ends.map(({ end }) => end)];
  return starts.map((start, index) => text.slice(start, ends[index]?.start));
}
