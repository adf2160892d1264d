/** Shows what somebody else has changed while a script was being edited, before that is overwritten. */
import type { ReactElement } from 'react';
import { getTask, getTemplate } from '../../../../member/api/routes/tasks.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { MemberApi } from '../../../shared/api/member-api.ts';
import type { TaskContent } from '../../../shared/api/tasks.ts';
import { listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { TextDiffView } from '../../../ui/text-diff.tsx';
import { ask } from '../../../shared/change-rule/questions.tsx';

/** The members that have each unexpected script. */
type OtherScripts = ReadonlyMap<string, readonly string[]>;

/** Reads the script anew, because the list on screen may be seconds old. `seenScripts` are the versions that the user has seen. */
export async function fetchOtherScripts(
  api: MemberApi,
  { id, isTemplate }: TaskContent,
  members: readonly string[],
  seenScripts: readonly string[],
): Promise<OtherScripts> {
  const request = isTemplate === true ? getTemplate(id, ['script']) : getTask(id, ['script']);
  const read = await Promise.all(members.map(async (member) => ({ member, answer: await api.read(member, request) })));

  // A member that can't be read is left out. It can't be changed either, and the save reports that.
  const others = read.flatMap(({ member, answer }) =>
    answer.ok && !seenScripts.includes(answer.value.script) ? [{ member, ...answer.value }] : [],
  );
  const byScript = grouped(others, ({ script }) => script);
  return new Map(Array.from(byScript, ([script, copies]) => [script, copies.map(({ member }) => member)]));
}

interface Conflict {
  readonly id: string;
  /** The script that the edit began with. */
  readonly base: string;
  readonly others: OtherScripts;
  /** Says what else somebody has changed, such as the rule's handler. */
  readonly remark: string | undefined;
}

/** Returns whether the user wants to overwrite the other changes. */
export function askToOverwrite(cluster: string, conflict: Conflict): Promise<boolean> {
  return ask(cluster, (answer) => (
    <OverwriteDialog {...conflict} onOverwrite={() => answer(true)} onClose={() => answer(false)} />
  ));
}

interface OverwriteDialogProps extends Conflict {
  readonly onOverwrite: () => void;
  readonly onClose: () => void;
}

function OverwriteDialog({ id, base, others, remark, onOverwrite, onClose }: OverwriteDialogProps): ReactElement {
  return (
    <Dialog
      label={`${id} has other changes`}
      role="alertdialog"
      isOpen
      onClose={onClose}
      width={720}
      foot={
        <span className="ml-auto flex gap-2">
          <Button look="ghost" onClick={onClose}>
            Keep editing
          </Button>
          <Button look="danger" onClick={onOverwrite}>
            Overwrite them
          </Button>
        </span>
      }
    >
      <div tabIndex={0} role="group" aria-label="The other changes" className="min-h-0 overflow-y-auto pb-4">
        {remark !== undefined && <p className="px-[22px] py-2">{remark}</p>}
        {Array.from(others, ([script, members]) => (
          <div key={members[0]}>
            <p className="px-[22px] py-2 text-ink-2">
              On {listed(members)}, the script differs from the one that you began with:
            </p>
            <TextDiffView before={base} after={script} className="bg-sunken py-2" />
          </div>
        ))}
      </div>
    </Dialog>
  );
}
