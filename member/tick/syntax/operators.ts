import type { BinaryOperator } from './node.ts';
import type { TokenType } from './token.ts';

/** Operators with a higher number bind more tightly. Those with equal numbers are applied from left to right. */
export const bindingPower: Readonly<Record<BinaryOperator, number>> = {
  OR: 0,
  AND: 1,
  '==': 2,
  '!=': 2,
  '=~': 2,
  '!~': 2,
  '>': 3,
  '>=': 3,
  '<': 3,
  '<=': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  '%': 5,
};

export function binaryOperatorOf(type: TokenType): BinaryOperator | undefined {
  if (type === 'multiply') return '*';
  return isOperator(type) ? type : undefined;
}

function isOperator(type: string): type is BinaryOperator {
  return Object.hasOwn(bindingPower, type);
}
