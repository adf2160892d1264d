import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function measureCalls(lab: Lab): CallGroup<'measure'> {
  return {
    'measure.run': async (order) => valueOf(await lab.config.measure(order)),
    'measure.past': () => lab.config.pastMeasurements(),
  };
}
