import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function faultCalls(
  lab: Lab,
): CallGroup<'link'> & CallGroup<'faults'> & CallGroup<'alerts'> & CallGroup<'stir'> {
  return {
    'link.fault': async ({ links, fault }) => {
      valueOf(await lab.faults.linkFault(links, fault));
      return null;
    },
    'faults.inbox': async ({ member, fault }) => {
      valueOf(await lab.faults.inboxFault(member, fault));
      return null;
    },
    'faults.member': async ({ member, change }) => {
      valueOf(await lab.faults.memberFault(member, change));
      return null;
    },
    'stir.run': async ({ seed }) => valueOf(await lab.stir.run(seed)),
    'stir.stop': async () => {
      await lab.stir.stop();
      return null;
    },
    'faults.undo': async () => ({ undone: valueOf(await lab.faults.undo()) }),
    'faults.heal': async () => ({ healed: valueOf(await lab.faults.heal()) }),
    'alerts.test': async ({ topic, member }) => {
      valueOf(await lab.faults.testAlert(topic, member));
      return null;
    },
  };
}
