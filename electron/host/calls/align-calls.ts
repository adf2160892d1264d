import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function alignCalls(lab: Lab): CallGroup<'align'> {
  return {
    'align.compare': async () => valueOf(await lab.config.compare()),
    'align.run': async (order) => ({ items: valueOf(await lab.config.align(order)) }),
  };
}
