import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function configCalls(lab: Lab): CallGroup<'config'> {
  return {
    'config.owners': async (wanted) => valueOf(await lab.config.setOwners(wanted)) ?? null,
    'config.applyInTurn': async (configs) => valueOf(await lab.config.applyInTurn(configs)),
    'config.endWait': async (order) => {
      lab.config.endWait(order);
      return null;
    },
    'config.read': async ({ name }) => valueOf(await lab.config.read(name)),
    'config.check': async ({ name, text }) => valueOf(await lab.config.check(name, text)),
    'config.apply': async ({ name, text }) => valueOf(await lab.config.apply(name, text)),
  };
}
