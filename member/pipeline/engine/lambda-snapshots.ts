/** The running totals of `count()`, `sigma()` and `spread()`. */
import { newFunctionState, type FunctionState, type LambdaStates } from '../../tick/lambda/state.ts';
import type { Group } from './groups.ts';
import { areNumbers, emptySnapshot, type StateSnapshots, type SnapshotValues } from './snapshots.ts';

const numbersPerState = 6;

/** For lambdas with a state for each group. Undefined if there are none. */
export function snapshotsOfLambdas(
  lambdas: readonly LambdaStates[],
  onTaken: (group: Group) => void,
): StateSnapshots | undefined {
  if (lambdas.length === 0) return undefined;

  return {
    shared: sharedTotals(lambdas.flatMap(({ shared }) => shared)),

    give(group) {
      const states = lambdas.map((lambda) => lambda.find(group));
      if (states.every((state) => state === undefined)) return emptySnapshot;
      return { values: listTotals(states.map((state) => state ?? newFunctionState())) };
    },

    read(group, { values }) {
      if (values.length === 0) {
        return () => {
          for (const lambda of lambdas) lambda.drop(group.number);
        };
      }
      if (!areNumbers(values, numbersPerState * lambdas.length)) return undefined;

      return () => {
        const states = lambdas.map((lambda) => lambda.of(group.number));
        setTotals(states, values);
        onTaken(group);
      };
    },
  };
}

/** For lambdas whose groups all share one state, as those of an alert do. Undefined if there are none. */
export function snapshotsOfUngroupedLambdas(lambdas: readonly LambdaStates[]): StateSnapshots | undefined {
  if (lambdas.length === 0) return undefined;

  const states = lambdas.flatMap((lambda) => [lambda.of(0), ...lambda.shared]);
  return { shared: sharedTotals(states), give: () => emptySnapshot, read: () => () => undefined };
}

function sharedTotals(states: readonly FunctionState[]): NonNullable<StateSnapshots['shared']> {
  return {
    give: () => listTotals(states),
    read: (values) =>
      areNumbers(values, numbersPerState * states.length) ? () => setTotals(states, values) : undefined,
  };
}

function listTotals(states: readonly FunctionState[]): SnapshotValues {
  return states.flatMap(({ count, sigma, spread }) => [count, sigma.mean, sigma.m2, sigma.n, spread.min, spread.max]);
}

function setTotals(states: readonly FunctionState[], numbers: readonly number[]): void {
  for (const [index, state] of states.entries()) {
    const [count = 0, mean = 0, m2 = 0, n = 0, min = 0, max = 0] = numbers.slice(index * numbersPerState);
    state.count = count;
    state.sigma = { mean, m2, n };
    state.spread = { min, max };
  }
}
