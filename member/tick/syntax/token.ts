import type { Comment, Position } from './node.ts';

/** A token's type doubles as its name in error messages. For an error token, `text` contains the message. */
export type TokenType =
  | 'ERR'
  | 'EOF'
  | 'var'
  | 'dbrp'
  | '='
  | '.'
  | '|'
  | '@'
  | 'identifier'
  | 'reference'
  | 'lambda'
  | 'number'
  | 'string'
  | 'duration'
  | '('
  | ')'
  | '['
  | ']'
  | ','
  | '!'
  | 'TRUE'
  | 'FALSE'
  | 'regex'
  | 'comment'
  /** `*` used as a value rather than as multiplication, as in `groupBy(*)`. */
  | 'star'
  | BinaryToken;

/** Binary operators. `-` can also be unary. `multiply` is the token for a `*` between two values. */
export type BinaryToken =
  | '+'
  | '-'
  | 'multiply'
  | '/'
  | '%'
  | 'AND'
  | 'OR'
  | '=='
  | '!='
  | '<'
  | '>'
  | '<='
  | '>='
  | '=~'
  | '!~';

export interface LexedToken {
  readonly type: TokenType;
  /** Bytes from the start of the script. */
  readonly offset: number;
  readonly text: string;
}

/** A token, along with the comment that precedes it. The parser later moves the comment to a syntax node. */
export interface Token {
  readonly type: TokenType;
  readonly position: Position;
  readonly text: string;
  comment: Comment | undefined;
}

/** The token's name in messages. */
export function tokenName(type: TokenType): string {
  switch (type) {
    case 'star':
    case 'multiply':
      return '*';
    case 'comment':
      return '//';
    default:
      return type;
  }
}
