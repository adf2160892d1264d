/** Finds the text of calls and literals in a script that parses. The syntax tree only says where each of them starts. */
import { utf8Length } from '../../base/bytes/utf8.ts';
import type { Position } from '../../tick/syntax/node.ts';
import { TokenStream } from '../../tick/syntax/token-stream.ts';
import type { TokenType } from '../../tick/syntax/token.ts';
import type { Span } from './finding.ts';

interface PlacedToken extends Span {
  readonly type: TokenType;
  readonly text: string;
}

export interface CallText {
  readonly name: Span;
  /** The text between the parentheses. */
  readonly args: Span;
}

export class ScriptText {
  readonly script: string;
  private readonly tokens: PlacedToken[] = [];
  /** Token indexes by byte offset, and by offset in the text. */
  private readonly byByte = new Map<number, number>();
  private readonly byOffset = new Map<number, number>();

  constructor(script: string) {
    this.script = script;
    const stream = new TokenStream(script);
    let [from, bytes] = [0, 0];
    while (stream.peek().type !== 'EOF') {
      const { type, text, position } = stream.next();
      stream.takeComment();
      while (bytes < position.offset && from < script.length) {
        const letter = String.fromCodePoint(script.codePointAt(from) ?? 0);
        bytes += utf8Length(letter);
        from += letter.length;
      }
      this.byByte.set(position.offset, this.tokens.length);
      this.byOffset.set(from, this.tokens.length);
      this.tokens.push({ type, text, from, to: from + text.length });
    }
  }

  /** The token at this position. Undefined for a node that is not written in the script, such as a variable's value. */
  tokenAt({ offset, line, char }: Position): PlacedToken | undefined {
    const token = this.tokens[this.byByte.get(offset) ?? -1];
    return token !== undefined && offsetOf(this.script, line, char) === token.from ? token : undefined;
  }

  /** Where a value ends whose last operand or name is this token. */
  endOfValue(last: Span): number {
    let index = this.byOffset.get(last.from) ?? this.tokens.length;
    while (['(', ')', ']', ','].includes(this.tokens[index + 1]?.type ?? '')) index++;
    return this.tokens[index]?.to ?? last.to;
  }

  /** Each place where this name is written. */
  spansOf(name: string): readonly Span[] {
    return this.tokens.filter(({ text }) => text === name);
  }

  /** The call whose name starts at `from`, followed by the properties that are set on it. */
  callsAt(from: number): readonly (CallText & { readonly text: string })[] {
    const calls: (CallText & { readonly text: string })[] = [];
    for (let index = this.byOffset.get(from) ?? -1; ; index += 2) {
      const [name, open] = [this.tokens[index], this.tokens[index + 1]];
      if (name === undefined || open?.type !== '(') return calls;
      index = this.closing(index + 1);
      calls.push({ name, text: name.text, args: { from: open.to, to: this.tokens[index]?.from ?? open.to } });
      if (this.tokens[index + 1]?.type !== '.') return calls;
    }
  }

  /** The last call of a property on the node whose name is at `node`. */
  property(node: Span, name: string): CallText | undefined {
    return this.callsAt(node.from).findLast(
      ({ text }, index) => index > 0 && text.toLowerCase() === name.toLowerCase(),
    );
  }

  /** Where the node's last property ends. */
  endOf(node: Span): number {
    return (this.callsAt(node.from).at(-1)?.args.to ?? node.to - 1) + 1;
  }

  /** Where the chain ends that leads to this node, which is before the node's `|`. */
  endBefore(node: Span): number {
    return this.tokens[(this.byOffset.get(node.from) ?? 0) - 2]?.to ?? node.from;
  }

  /** Where each argument of the node's own call ends. */
  argumentEnds(node: Span): readonly number[] {
    const open = (this.byOffset.get(node.from) ?? 0) + 1;
    const close = this.closing(open);
    const ends: number[] = [];
    for (let index = open + 1; index < close; index++) {
      if (this.tokens[index]?.type === '(') index = this.closing(index);
      const isLast = index + 1 === close || this.tokens[index + 1]?.type === ',';
      if (isLast && this.tokens[index]?.type !== ',') ends.push(this.tokens[index]?.to ?? 0);
    }
    return ends;
  }

  private closing(open: number): number {
    let depth = 0;
    for (let index = open; index < this.tokens.length; index++) {
      const type = this.tokens[index]?.type;
      if (type === '(') depth++;
      else if (type === ')' && --depth === 0) return index;
    }
    return this.tokens.length;
  }
}

/** TICKscript gives positions in UTF-8 bytes, but editors count UTF-16 code units. */
export function offsetOf(script: string, line: number, char: number): number {
  let offset = 0;
  for (let i = 1; i < line; i++) offset = script.indexOf('\n', offset) + 1;
  for (let bytes = 1; bytes < char && offset < script.length && script[offset] !== '\n';) {
    const letter = String.fromCodePoint(script.codePointAt(offset) ?? 0);
    bytes += utf8Length(letter);
    offset += letter.length;
  }
  return offset;
}

/** The line and column of an offset. Both start at 1. */
export function placeOf(script: string, offset: number): { readonly line: number; readonly column: number } {
  const lines = script.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}
