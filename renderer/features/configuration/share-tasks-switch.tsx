import type { ReactElement } from 'react';
import { hasSharedTasks, withSharedTasks } from '../../../electron/contract/script-sharing.ts';
import { useCanChange, useHost, useMemberNames } from '../../shared/app/lab-context.tsx';
import { SwitchButton } from '../../ui/button.tsx';
import { useApply } from './use-apply.ts';
import type { Configs } from './use-configs.ts';

/** Sets `[cluster] share-tasks` in each member's file. Exercises teach that each member has its own tasks. */
export function ShareTasksSwitch({ configs }: { readonly configs: Configs }): ReactElement | null {
  const [apply, canChange, members] = [useApply(), useCanChange(), useMemberNames()];
  const isOffered = useHost(({ lab, exercise }) => lab.plan.isBundled && exercise === undefined);
  const files = [...configs].flatMap(([name, { value }]) => (value === null ? [] : [{ name, file: value.file }]));
  if (!isOffered || !canChange) return null;
  const change = (isOn: boolean): void => {
    const others = files.filter(({ file }) => hasSharedTasks(file) !== isOn);
    void apply.run(others.map(({ name, file }) => ({ name, text: withSharedTasks(file, isOn) })));
  };
  return (
    <SwitchButton
      label="Share tasks"
      title="A task that is saved on one member changes on all of them. Switching restarts the members, one by one."
      on={files.length > 0 && files.every(({ file }) => hasSharedTasks(file))}
      isOff={apply.progress !== null || files.length < members.length}
      onChange={change}
    >
      Share tasks
    </SwitchButton>
  );
}
