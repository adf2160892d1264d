import type { Lab } from '../../lab/lab.ts';
import { shownUrl } from '../../lab/lab-context.ts';
import { labFiles } from '../../lab/storage/lab-files.ts';
import type { CallGroup } from './call-group.ts';
import { HostFailure } from '../host-failure.ts';
import type { Terminals } from '../terminals.ts';

export function terminalCalls(lab: Lab, terminals: Terminals): CallGroup<'terminal'> {
  return {
    'terminal.open': async ({ member, columns, rows }) => {
      const planned = lab.plan.members.find(({ name }) => name === member);
      if (planned === undefined) throw new HostFailure('not-found', `there is no ${member} in this lab`);
      const watchdog = lab.running?.context.watchdog;
      if (watchdog === undefined) throw new HostFailure('wrong-state', 'terminals open once the lab has started');
      const { dir } = lab.plan;
      const id = terminals.open({
        prompt: member,
        variables: { KAPACITOR_URL: shownUrl(lab.plan, planned.api), KAPACITOR_LAB_DIR: dir },
        binFolder: labFiles.bin(dir),
        folder: dir,
        columns,
        rows,
        watchdog,
      });
      return { id };
    },
    ...shellCalls(terminals),
  };
}

export function shellCalls(terminals: Terminals): Omit<CallGroup<'terminal'>, 'terminal.open'> {
  return {
    'terminal.write': async ({ id, data }) => {
      terminals.write(id, data);
      return null;
    },
    'terminal.resize': async ({ id, columns, rows }) => {
      terminals.resize(id, columns, rows);
      return null;
    },
    'terminal.close': async ({ id }) => {
      terminals.close(id);
      return null;
    },
  };
}
