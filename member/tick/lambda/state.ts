/** The state of one lambda's stateful functions for one group. */
export interface FunctionState {
  count: number;
  sigma: { mean: number; m2: number; n: number };
  spread: { min: number; max: number };
}

/**
 * The states of one lambda in one node. Each group has its own state, created when first needed. If the lambda refers
 * to a variable that holds another lambda, that nested lambda has a single state for all groups, as in 1.5.4.
 */
export class LambdaStates {
  private readonly groups: (FunctionState | undefined)[] = [];
  readonly shared: readonly FunctionState[];

  constructor(nestedLambdas: number) {
    this.shared = Array.from({ length: nestedLambdas }, newFunctionState);
  }

  of(group: number): FunctionState {
    return (this.groups[group] ??= newFunctionState());
  }

  find(group: number): FunctionState | undefined {
    return this.groups[group];
  }

  *numbers(): Iterable<number> {
    for (let group = 0; group < this.groups.length; group++) if (this.groups[group] !== undefined) yield group;
  }

  /** Call this when a group has ended. If the group appears again later, it starts with a new state. */
  drop(group: number): void {
    this.groups[group] = undefined;
  }
}

export function newFunctionState(): FunctionState {
  return { count: 0, sigma: { mean: 0, m2: 0, n: 0 }, spread: { min: Infinity, max: -Infinity } };
}
