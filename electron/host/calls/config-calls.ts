import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function configCalls(lab: Lab): CallGroup<'config'> {
  return {
    'config.read': async ({ name }) => valueOf(await lab.readConfig(name)),
    'config.check': async ({ name, text }) => valueOf(await lab.checkConfig(name, text)),
    'config.apply': async ({ name, text }) => valueOf(await lab.applyConfig(name, text)),
  };
}
