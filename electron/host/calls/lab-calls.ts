import { ok } from '../../../member/base/errors/result.ts';
import { markCommand, withMark } from '../../contract/marks.ts';
import { commandLine } from '../../contract/shell-word.ts';
import type { Lab } from '../../lab/lab.ts';
import { folderFor } from '../../lab/storage/lab-folder.ts';
import type { PlanOptions } from '../../lab/provisioning/plan.ts';
import { saveProfile } from '../../lab/profile/save-profile.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';
import { withTaskSharing } from '../../lab/provisioning/member-setting.ts';

/** `home` is the folder in which new labs can be created. It is null if the user chose this lab's folder. */
export function labCalls(lab: Lab, home: string | null): CallGroup<'lab'> {
  return {
    'lab.plan': async ({ members, redundancy, delayPerMemberMs, data, isUnjoined, sharesTasks, freshPorts }) => {
      const options: Partial<PlanOptions> = {
        ...(members === undefined ? {} : { members }),
        ...(isUnjoined === undefined ? {} : { isUnjoined }),
        ...(sharesTasks === undefined ? {} : { settings: withTaskSharing(lab.plan.settings, sharesTasks) }),
        ...(redundancy === undefined ? {} : { redundancy }),
        ...(delayPerMemberMs === undefined ? {} : { delayPerMemberMs }),
        ...(data === undefined
          ? {}
          : { data: typeof data === 'string' ? { kind: data } : { kind: 'url', url: data.url } }),
        ...(members === undefined || home === null ? {} : await folderFor(home, members, lab.plan.dir)),
      };
      valueOf(await lab.replan(options, freshPorts ?? false));
      return null;
    },
    'lab.past': async () => [...(await lab.activity.past()).changes],
    'lab.start': async () => {
      // No need to await: a startup error is reported in the state, along with the step that failed.
      void lab.start();
      return null;
    },
    'lab.cancel': async () => {
      valueOf(lab.cancel());
      return null;
    },
    'lab.stop': async () => {
      void lab.stop();
      return null;
    },
    'lab.profile': async (exercise) =>
      valueOf(
        await lab.act(commandLine('kapacitor-lab', 'save', `${lab.plan.name}.kaplab`), (running) =>
          saveProfile(running, exercise),
        ),
      ),
    'lab.mark': async (mark) => {
      const marked = await lab.act(markCommand(mark), async ({ context }) => {
        context.journal.write({ kind: 'mark', mark });
        lab.store.change({ part: 'marks', value: withMark(lab.store.state.marks ?? [], mark) });
        return ok(null);
      });
      return valueOf(marked);
    },
    'lab.prepareImport': async ({ from, influx }) => valueOf(await lab.inbox.prepareImport(from, influx)),
  };
}
