import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function memberCalls(lab: Lab): CallGroup<'member'> {
  const nothing =
    (act: (name: string) => Promise<Parameters<typeof valueOf<void>>[0]>) =>
    async ({ name }: { name: string }) => {
      valueOf(await act(name));
      return null;
    };
  return {
    'member.add': async () => valueOf(await lab.members.addLikeOthers()),
    'member.remove': async ({ name }) => valueOf(await lab.members.remove(name)),
    'member.crash': nothing((name) => lab.faults.crash(name)),
    'member.freeze': nothing((name) => lab.faults.freeze(name)),
    'member.thaw': nothing((name) => lab.faults.thaw(name)),
    'member.stop': nothing((name) => lab.faults.stopMember(name)),
    'member.start': nothing((name) => lab.faults.startMember(name)),
  };
}
