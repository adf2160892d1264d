/**
 * The syntax tree of a TICKscript. It consists of plain immutable data, with one exception: as in 1.5.4, a second
 * `.where()` on a `from` node changes the expression in the first one's `LambdaNode`.
 */

/** Where a node starts. `offset` and `char` count UTF-8 bytes. `line` and `char` start at 1, as in Go's errors. */
export interface Position {
  readonly offset: number;
  readonly line: number;
  readonly char: number;
}

/**
 * A comment's lines, without their leading slashes. The entry `'\n'` stands for a blank line between two comment
 * blocks.
 */
export interface Comment {
  readonly position: Position;
  readonly lines: readonly string[];
}

interface Common {
  readonly position: Position;
  readonly comment?: Comment | undefined;
}

export interface IntNode extends Common {
  readonly kind: 'int';
  readonly value: bigint;
  readonly base: 8 | 10;
}

export interface FloatNode extends Common {
  readonly kind: 'float';
  readonly value: number;
}

export interface DurationNode extends Common {
  readonly kind: 'duration';
  /** Nanoseconds. */
  readonly value: bigint;
  /** The literal as written in the script. Empty if the node was built from a variable's value, not parsed. */
  readonly literal: string;
}

export interface BoolNode extends Common {
  readonly kind: 'bool';
  readonly value: boolean;
}

export interface StringNode extends Common {
  readonly kind: 'string';
  readonly value: string;
  readonly isTripleQuoted: boolean;
}

export interface RegexNode extends Common {
  readonly kind: 'regex';
  readonly pattern: string;
  /** The text between the slashes, as written. Empty if the node was built from a variable's value, not parsed. */
  readonly literal: string;
}

export interface StarNode extends Common {
  readonly kind: 'star';
}

export interface ReferenceNode extends Common {
  readonly kind: 'reference';
  readonly name: string;
}

export interface IdentifierNode extends Common {
  readonly kind: 'identifier';
  readonly name: string;
}

export interface ListNode extends Common {
  readonly kind: 'list';
  readonly items: readonly Node[];
}

export type UnaryOperator = '-' | '!';
export type MathOperator = '+' | '-' | '*' | '/' | '%';
export type LogicalOperator = 'AND' | 'OR';
export type ComparisonOperator = '==' | '!=' | '<' | '>' | '<=' | '>=' | '=~' | '!~';
export type BinaryOperator = MathOperator | LogicalOperator | ComparisonOperator;

export interface UnaryNode extends Common {
  readonly kind: 'unary';
  readonly operator: UnaryOperator;
  readonly operand: Node;
}

/** The node's position is the operator's position. */
export interface BinaryNode extends Common {
  readonly kind: 'binary';
  readonly operator: BinaryOperator;
  readonly left: Node;
  readonly right: Node;
  readonly hasParens: boolean;
  readonly isMultiLine: boolean;
}

/**
 * The four call forms: `f(…)`, `|f(…)`, `.f(…)` and `@f(…)`. The `|`, `.` or `@` is stored in the enclosing
 * `ChainNode`, not in the call.
 */
export type CallKind = 'global' | 'chain' | 'property' | 'dynamic';

export interface CallNode extends Common {
  readonly kind: 'call';
  readonly callKind: CallKind;
  readonly name: string;
  readonly args: readonly Node[];
  readonly isMultiLine: boolean;
}

export interface LambdaNode extends Common {
  readonly kind: 'lambda';
  /** Undefined only in the empty placeholder for a required template variable, such as `var crit lambda`. */
  expression: Node | undefined;
}

export type ChainOperator = '|' | '.' | '@';

/** The node's position is the operator's position. */
export interface ChainNode extends Common {
  readonly kind: 'chain';
  readonly operator: ChainOperator;
  readonly left: Node;
  readonly right: Node;
}

export interface DbrpNode extends Common {
  readonly kind: 'dbrp';
  readonly database: ReferenceNode;
  readonly retentionPolicy: ReferenceNode;
}

export interface DeclarationNode extends Common {
  readonly kind: 'declaration';
  readonly name: IdentifierNode;
  readonly value: Node;
}

export interface TypeDeclarationNode extends Common {
  readonly kind: 'type-declaration';
  readonly name: IdentifierNode;
  readonly type: IdentifierNode;
}

export interface CommentNode {
  readonly kind: 'comment';
  readonly position: Position;
  readonly comment: Comment;
}

export type Node =
  | IntNode
  | FloatNode
  | DurationNode
  | BoolNode
  | StringNode
  | RegexNode
  | StarNode
  | ReferenceNode
  | IdentifierNode
  | ListNode
  | UnaryNode
  | BinaryNode
  | CallNode
  | LambdaNode
  | ChainNode;

export type StatementNode = Node | DbrpNode | DeclarationNode | TypeDeclarationNode | CommentNode;

export interface Program {
  readonly statements: readonly StatementNode[];
}

/**
 * An error in a script. `message` is ready to be shown as is. It includes the position if Kapacitor 1.5.4's message for
 * the same error does.
 */
export interface ScriptError {
  readonly message: string;
  readonly line: number;
  readonly char: number;
}
