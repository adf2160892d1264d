/** Bugs for the draws of `oracle/script-handlers.ts`. A seed's remainder by five is its draw. */
import type { PlantedBug } from './planted-bugs.ts';

export const scriptBugs: readonly PlantedBug[] = [
  {
    name: 'every member owns its script topics alone (rule D13)',
    file: 'alerts/step/owners.ts',
    right: 'const ids = view.isInitialized',
    wrong: 'const ids = false',
    seed: 20,
  },
  {
    name: 'members share the handlers in scripts without the option (rule D13)',
    file: 'pipeline/nodes/alert/definition/node-topics.ts',
    right: 'sharesHandler?.(kind) === true',
    wrong: 'true',
    seed: 11,
  },
  {
    name: 'a member without the option owns a script topic, and nobody else does (rule D13)',
    file: 'alerts/step/owners.ts',
    right: 'scripts.get(id)?.has(topic) !== false',
    wrong: 'scripts.get(id)?.has(topic) === ids.every((one) => scripts.get(one)?.has(topic))',
    seed: 12,
  },
  {
    name: 'the others wait for a member whose script has no handler (rule D13)',
    file: 'alerts/step/owners.ts',
    right: 'scripts.get(id)?.has(topic) !== false',
    wrong: 'true',
    seed: 13,
  },
  {
    name: "a script topic's name has the number of its node (rule D13)",
    file: 'pipeline/nodes/alert/definition/node-topics.ts',
    right: 'taskId, node.mark, shared',
    wrong: 'taskId, node.name, shared',
    seed: 34,
  },
];
