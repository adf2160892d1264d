/**
 * Parses the subset of InfluxQL that batch queries need: SELECT statements, in the syntax of InfluxDB 1.8. As in
 * Kapacitor 1.8, only the syntax is checked. Functions and their arguments are left to the server that runs the query.
 */
import { parseDuration } from './duration.ts';
import { scanRegex, scanToken, skipBlank } from './scan.ts';
import type { Token } from './scan.ts';
import type { Expression, Fill, Measurement, Operator, SelectField, SelectStatement, Source } from './tree.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';

/** The text must be exactly one SELECT statement. */
export function parseSelect(text: string): Result<SelectStatement, string> {
  const parser = new Parser(text);
  try {
    return ok(parser.onlySelect());
  } catch (error) {
    if (error instanceof SyntaxRefusal) return err(error.message);
    throw error;
  }
}

/** Thrown only inside the parser, and caught in this file. */
class SyntaxRefusal extends Error {}

const otherStatements = ['DELETE', 'SHOW', 'CREATE', 'DROP', 'GRANT', 'REVOKE', 'ALTER', 'SET', 'KILL'];
const precedence: Readonly<Record<Operator, number>> = {
  OR: 1,
  AND: 2,
  '=': 3,
  '!=': 3,
  '=~': 3,
  '!~': 3,
  '<': 3,
  '<=': 3,
  '>': 3,
  '>=': 3,
  '+': 4,
  '-': 4,
  '|': 4,
  '^': 4,
  '*': 5,
  '/': 5,
  '%': 5,
  '&': 5,
};
const valueKinds = ['identifier', 'string', 'number', 'bool'];
/** Limits nesting to prevent a stack overflow. No real query is nested this deeply. */
const depthLimit = 200;

class Parser {
  private readonly text: string;
  private at = 0;
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  onlySelect(): SelectStatement {
    const statements: SelectStatement[] = [];
    for (let mayBegin = true; ;) {
      const token = this.peek();
      if (token.kind === 'end') break;
      if (this.take(';')) mayBegin = true;
      else if (!mayBegin) throw this.unexpected(token, [';']);
      else {
        statements.push(this.statement());
        mayBegin = false;
      }
    }
    const [only] = statements;
    if (only === undefined || statements.length > 1)
      throw new SyntaxRefusal(`query must be a single select statement, got ${statements.length} statements`);
    return only;
  }

  private statement(): SelectStatement {
    const token = this.next();
    if (token.kind === 'keyword' && otherStatements.includes(token.text))
      throw new SyntaxRefusal(`query is not a select statement ${JSON.stringify(this.text)}`);
    if (token.text !== 'SELECT' || token.kind !== 'keyword')
      throw this.unexpected(token, ['SELECT', ...otherStatements]);
    return this.select();
  }

  /** Parses what follows the word SELECT. */
  private select(): SelectStatement {
    const fields = this.list(() => this.field());
    const into = this.depth === 0 && this.take('INTO') ? this.target() : undefined;
    this.expect('FROM');
    return {
      fields,
      into,
      sources: this.list(() => this.source()),
      condition: this.take('WHERE') ? this.expression() : undefined,
      dimensions: this.dimensions(),
      fill: this.fill(),
      order: this.order(),
      limit: this.count('LIMIT'),
      offset: this.count('OFFSET'),
      seriesLimit: this.count('SLIMIT'),
      seriesOffset: this.count('SOFFSET'),
      timeZone: this.timeZone(),
    };
  }

  private field(): SelectField {
    const start = this.peek();
    const expression = this.regex() ?? this.expression();
    const compared = comparison(expression);
    if (compared !== undefined) {
      const place = this.placeOf(start.start);
      throw new SyntaxRefusal(
        `invalid operator ${compared} in SELECT clause at ${place}; operator is intended for WHERE clause`,
      );
    }
    return { expression, alias: this.take('AS') ? this.identifier() : '' };
  }

  private target(): Measurement {
    const names = this.segments();
    if (names.length < 3 && this.take(':')) {
      this.expect('MEASUREMENT');
      names.push('');
    }
    return measurementOf(names, undefined);
  }

  private source(): Source {
    if (this.take('(')) {
      this.expect('SELECT');
      const subquery = this.nested(() => this.select());
      this.expect(')');
      return subquery;
    }
    const pattern = this.regex();
    if (pattern !== undefined) return measurementOf([], pattern.pattern);
    const names = this.segments();
    return measurementOf(names, names.length < 3 ? this.regex()?.pattern : undefined);
  }

  private dimensions(): readonly Expression[] {
    if (!this.take('GROUP')) return [];
    this.expect('BY');
    return this.list(() => this.regex() ?? this.expression());
  }

  private fill(): Fill {
    if (!this.isAtWord('fill')) return { kind: 'null' };
    const call = this.expression();
    if (call.kind !== 'call') throw new SyntaxRefusal('fill must be a function call');
    const [value] = call.args;
    if (value === undefined || call.args.length !== 1)
      throw new SyntaxRefusal('fill requires an argument, e.g.: 0, null, none, previous, linear');
    if (value.kind === 'integer' || value.kind === 'number') return { kind: 'number', value: value.value };
    const word = value.kind === 'reference' ? value.name : '';
    if (word === 'null' || word === 'none' || word === 'previous' || word === 'linear') return { kind: word };
    throw new SyntaxRefusal('expected number argument in fill()');
  }

  private timeZone(): string | undefined {
    if (!this.isAtWord('tz')) return undefined;
    const call = this.expression();
    const [zone, ...more] = call.kind === 'call' ? call.args : [];
    if (zone?.kind === 'string' && more.length === 0) return zone.value;
    throw new SyntaxRefusal("tz requires the name of a time zone, e.g.: tz('Europe/Paris')");
  }

  private order(): SelectStatement['order'] {
    if (!this.take('ORDER')) return undefined;
    this.expect('BY');
    let name = '';
    const token = this.peek();
    if (token.kind === 'identifier') name = this.identifier();
    else if (token.text !== 'ASC' && token.text !== 'DESC')
      throw this.unexpected(this.next(), ['identifier', 'ASC', 'DESC']);
    const isDescending = this.take('DESC');
    if (!isDescending) this.take('ASC');
    if ((name !== '' && name !== 'time') || this.peek().text === ',')
      throw new SyntaxRefusal('only ORDER BY time supported at this time');
    return { name, isAscending: !isDescending };
  }

  private count(keyword: string): number {
    if (!this.take(keyword)) return 0;
    const token = this.next();
    if (token.text === '-' && scanToken(this.text, token.end).kind === 'integer')
      throw new SyntaxRefusal(`${keyword} must be >= 0 at ${this.placeOf(token.start)}`);
    if (token.kind !== 'integer') throw this.unexpected(token, ['integer']);
    return Number(token.text);
  }

  private expression(): Expression {
    return this.nested(() => this.binary(this.operand(), 0));
  }

  private nested<T>(parse: () => T): T {
    if (++this.depth > depthLimit) throw new SyntaxRefusal(`nested deeper than ${depthLimit} levels`);
    const parsed = parse();
    this.depth--;
    return parsed;
  }

  /** Operators with higher precedence are applied first. Those with equal precedence are applied from left to right. */
  private binary(left: Expression, above: number): Expression {
    let expression = left;
    for (;;) {
      const operator = operatorOf(this.peek());
      if (operator === undefined || precedence[operator] <= above) return expression;
      this.next();
      if (operator === '=~' || operator === '!~') {
        const pattern = this.regex();
        if (pattern === undefined) throw this.unexpected(this.next(), ['regex']);
        expression = { kind: 'binary', operator, left: expression, right: pattern };
      } else {
        const right = this.binary(this.operand(), precedence[operator]);
        expression = { kind: 'binary', operator, left: expression, right };
      }
    }
  }

  private operand(): Expression {
    const token = this.next();
    switch (token.kind) {
      case 'identifier':
        if (this.text[this.at] === '(') return this.call(token.text);
        this.at = token.start;
        return this.reference();
      case 'string':
        return { kind: 'string', value: token.text };
      case 'number':
      case 'integer':
      case 'duration':
        return this.numeric(token, '');
      case 'keyword':
        return this.keywordOperand(token);
      default:
        return this.symbolOperand(token);
    }
  }

  private keywordOperand(token: Token): Expression {
    if (token.text === 'TRUE' || token.text === 'FALSE') return { kind: 'boolean', value: token.text === 'TRUE' };
    if (token.text !== 'DISTINCT') throw this.unexpected(token, valueKinds);
    return this.text[this.at] === '(' ? this.call('distinct') : { kind: 'distinct', name: this.identifier() };
  }

  private symbolOperand(token: Token): Expression {
    if (token.text === '(' && token.kind === 'symbol') {
      const inner = this.expression();
      this.expect(')');
      return { kind: 'paren', inner };
    }
    if (token.text === '*' && token.kind === 'symbol') {
      if (!this.takeAt('::')) return { kind: 'wildcard', type: '' };
      const type = this.next();
      if (type.text !== 'FIELD' && type.text !== 'TAG') throw this.unexpected(type, ['field', 'tag']);
      return { kind: 'wildcard', type: type.text === 'TAG' ? 'tag' : 'field' };
    }
    if ((token.text === '-' || token.text === '+') && token.kind === 'symbol')
      return this.signed(token.text === '-' ? '-' : '');
    if (token.text === '/' && token.kind === 'symbol') {
      this.at = token.start;
      const pattern = this.regex();
      if (pattern !== undefined) return pattern;
    }
    throw this.unexpected(token, valueKinds);
  }

  private signed(sign: '' | '-'): Expression {
    const token = this.peek();
    if (token.kind === 'integer' || token.kind === 'number' || token.kind === 'duration')
      return this.numeric(this.next(), sign);
    if (token.kind !== 'identifier' && (token.kind !== 'symbol' || token.text !== '('))
      throw this.unexpected(token, ['identifier', 'number', 'duration', '(']);
    return sign === '' ? this.operand() : { kind: 'negated', inner: this.operand() };
  }

  private numeric(token: Token, sign: '' | '-'): Expression {
    const text = sign + token.text;
    if (token.kind === 'number') return { kind: 'number', value: Number(text) };
    if (token.kind === 'duration') return { kind: 'duration', valueNs: parseDuration(text) ?? 0n };
    const value = BigInt(text);
    if (value < -(2n ** 63n) || value >= 2n ** 64n)
      throw new SyntaxRefusal(`unable to parse integer at ${this.placeOf(token.start)}`);
    return { kind: 'integer', value };
  }

  private call(name: string): Expression {
    this.expect('(');
    const args = this.take(')') ? [] : this.list(() => this.regex() ?? this.expression());
    if (args.length > 0) this.expect(')');
    return { kind: 'call', name: name.toLowerCase(), args };
  }

  private reference(): Expression {
    const name = this.segments().join('.');
    if (!this.takeAt('::')) return { kind: 'reference', name, type: '' };
    const token = this.next();
    const type = token.text.toLowerCase();
    const types = ['float', 'integer', 'unsigned', 'string', 'boolean', 'field', 'tag'];
    if (!types.includes(type)) throw this.unexpected(token, types);
    return { kind: 'reference', name, type };
  }

  /** Parses `"db"."rp".name` or `db..name`. If a regex or `:MEASUREMENT` follows the last dot, the caller reads it. */
  private segments(): string[] {
    const start = skipBlank(this.text, this.at);
    const names = [this.identifier()];
    while (this.takeAt('.')) {
      const next = this.text[this.at];
      if (next === '/' || next === ':') break;
      names.push(next === '.' ? '' : this.identifier());
    }
    if (names.length > 3)
      throw new SyntaxRefusal(`too many segments in ${this.text.slice(start, this.at)} at line 1, char 1`);
    return names;
  }

  private regex(): { readonly kind: 'regex'; readonly pattern: string } | undefined {
    const start = skipBlank(this.text, this.at);
    if (this.text[start] !== '/') return undefined;
    const token = scanRegex(this.text, start);
    if (token.kind === 'bad') throw new SyntaxRefusal(`bad regex:  at ${this.placeOf(start - 1)}`);
    this.at = token.end;
    return { kind: 'regex', pattern: token.text };
  }

  private list<T>(item: () => T): T[] {
    const items = [item()];
    while (this.take(',')) items.push(item());
    return items;
  }

  private identifier(): string {
    const token = this.next();
    if (token.kind !== 'identifier') throw this.unexpected(token, ['identifier']);
    return token.text;
  }

  private isAtWord(word: string): boolean {
    const token = this.peek();
    return token.kind === 'identifier' && token.text.toLowerCase() === word;
  }

  private peek(): Token {
    return scanToken(this.text, skipBlank(this.text, this.at));
  }

  private next(): Token {
    const token = this.peek();
    this.at = token.end;
    return token;
  }

  /** Consumes the symbol or keyword if it comes next. */
  private take(wanted: string): boolean {
    const token = this.peek();
    if ((token.kind !== 'symbol' && token.kind !== 'keyword') || token.text !== wanted) return false;
    this.at = token.end;
    return true;
  }

  /** Consumes the symbol if it comes next, with no leading space. */
  private takeAt(symbol: string): boolean {
    return skipBlank(this.text, this.at) === this.at && this.take(symbol);
  }

  private expect(wanted: string): void {
    if (!this.take(wanted)) throw this.unexpected(this.next(), [wanted]);
  }

  private unexpected(found: Token, expected: readonly string[]): SyntaxRefusal {
    return new SyntaxRefusal(
      `found ${found.text}, expected ${expected.join(', ')} at ${this.placeOf(this.shownStart(found))}`,
    );
  }

  /**
   * Returns a token's position as Kapacitor 1.5.4 reports it. A string is reported one character before its opening
   * quote. The end of the input is reported one character past its real position.
   */
  private shownStart({ kind, start }: Token): number {
    if (kind === 'end') return start + 1;
    const quote = this.text[start];
    const isText = kind === 'string' || (kind === 'bad' && (quote === "'" || quote === '"'));
    return isText ? start - 1 : start;
  }

  private placeOf(at: number): string {
    const before = this.text.slice(0, at).padEnd(at).split('\n');
    return `line ${before.length}, char ${Array.from(before.at(-1) ?? '').length + 1}`;
  }
}

function operatorOf({ kind, text }: Token): Operator | undefined {
  if (kind !== 'symbol' && kind !== 'keyword') return undefined;
  return Object.hasOwn(precedence, text) ? (text as Operator) : undefined;
}

/** Finds an operator that returns a boolean, such as `=` or `AND`. These aren't allowed in the list after SELECT. */
function comparison(expression: Expression): Operator | undefined {
  if (expression.kind === 'paren' || expression.kind === 'negated') return comparison(expression.inner);
  if (expression.kind === 'call') return expression.args.map(comparison).find((found) => found !== undefined);
  if (expression.kind !== 'binary') return undefined;
  if (precedence[expression.operator] <= 3) return expression.operator;
  return comparison(expression.left) ?? comparison(expression.right);
}

function measurementOf(names: readonly string[], pattern: string | undefined): Measurement {
  const all = pattern === undefined ? names : [...names, ''];
  const [name = '', retentionPolicy = '', database = ''] = [...all].reverse();
  return { database, retentionPolicy, name, pattern };
}
