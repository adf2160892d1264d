/**
 * Asks the user to confirm changes. For a production cluster, the user must type the cluster’s name. A rule’s save
 * shows its diff and its effect. Any other change is shown as commands, because nothing says more exactly what will
 * happen.
 */
import { useState, type ReactElement, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { ruleNameOf } from '../../member/base/rules/rule-name.ts';
import { answerChanges, askedChanges, type SavedEdit } from '../shared/api/confirm-change.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { counted, listed } from '../state/selectors/words.ts';
import { Chip } from '../ui/chip.tsx';
import { classes } from '../ui/class-names.ts';
import { CopyButton } from '../ui/copy-button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { control } from '../ui/fields.tsx';
import { Fold } from '../ui/fold.tsx';
import { EditReview } from './edit-review.tsx';

export function ConfirmDialog(): ReactElement | null {
  const asked = useStore(askedChanges);
  const [typed, setTyped] = useState('');
  const ruleSave = useRuleSave(asked);
  if (asked === null) return null;

  // Some members get no request, but may be changed too, because they may be in a cluster with one that does.
  const { cluster, isProduction, changes, mates: alsoChanged } = asked;
  const canConfirm = !isProduction || typed === cluster;

  const answer = ({ isConfirmed }: { readonly isConfirmed: boolean }): void => {
    setTyped('');
    answerChanges(isConfirmed);
  };
  const cancel = (): void => answer({ isConfirmed: false });

  const members = [...new Set(changes.map(({ member }) => member))];
  const commands = <Commands lines={changes.map(({ command }) => command)} />;

  return (
    <Dialog
      label={dialogTitle(cluster, isProduction, ruleSave?.edit)}
      badge={isProduction && <Chip tone="line">production</Chip>}
      role="alertdialog"
      isOpen
      onClose={cancel}
      width={660}
      className={classes(ruleSave !== null && 'top-[4%]! max-h-[92%]!')}
      lead={isProduction && <NameField cluster={cluster} value={typed} onChange={setTyped} />}
      confirm={{
        children: alsoChanged.length > 0 ? 'Send the change' : `Change ${counted(members.length, 'member')}`,
        isOff: !canConfirm,
        onClick: () => answer({ isConfirmed: true }),
      }}
    >
      <div
        role="group"
        aria-label="The change"
        tabIndex={0}
        className="flex min-h-0 flex-col gap-3 overflow-y-auto px-[22px] pt-2 pb-3.5"
      >
        {ruleSave === null ? (
          <p className="-mt-2 text-ink-2">
            This {alsoChanged.length > 0 ? 'is sent to' : 'changes'} <b className="text-ink-1">{listed(members)}</b> in{' '}
            {cluster}.
          </p>
        ) : (
          <EditReview {...ruleSave} onLeave={cancel} />
        )}
        {alsoChanged.length > 0 && (
          <p className="text-ink-2">
            Whatever the cluster shares also changes on <b className="text-ink-1">{listed(alsoChanged)}</b>. It shares
            handlers, alerts and silences, and tasks and templates if <code>share-tasks</code> is on.
          </p>
        )}
        {ruleSave === null ? (
          <div className="grid grid-cols-1 gap-1.5">{commands}</div>
        ) : (
          <Fold summary="Show the commands">{commands}</Fold>
        )}
      </div>
    </Dialog>
  );
}

interface RuleSave {
  readonly edit: SavedEdit;
  readonly members: readonly string[];
  /** Such as `on all 3 members`. */
  readonly where: string;
}

/** The save of a rule among the changes, which gets a review. Null if there is none. */
function useRuleSave(asked: ReturnType<typeof askedChanges.getState>): RuleSave | null {
  const { store } = useLab().feed;
  const shownCluster = useStore(store, ({ host }) => host?.connection?.settings.name);
  const memberCount = useStore(store, ({ host }) => host?.members.length);

  // The review reads from the tab that is shown, so a change to another cluster can't have one.
  if (asked === null || asked.cluster !== shownCluster) return null;

  const savingChanges = asked.changes.filter(({ saves }) => saves !== undefined);
  const edit = savingChanges[0]?.saves;
  if (edit === undefined) return null;

  const members = [...new Set(savingChanges.map(({ member }) => member))];
  const isEverywhere = members.length > 1 && members.length === memberCount;
  return { edit, members, where: isEverywhere ? `on all ${memberCount} members` : `on ${listed(members)}` };
}

function dialogTitle(cluster: string, isProduction: boolean, edit: SavedEdit | undefined): string {
  if (edit !== undefined) return `Change ${ruleNameOf(edit.content.id, edit.content.script)} in ${cluster}?`;
  return isProduction ? 'Confirm a change in production' : 'Confirm this change';
}

function Commands({ lines }: { readonly lines: readonly string[] }): ReactNode {
  return [...new Set(lines)].map((command) => (
    <p key={command} className="flex shrink-0 items-start gap-2 rounded-sm bg-sunken py-1 pr-1 pl-2 shadow-line-1">
      <span className="min-w-0 flex-1 py-1 font-mono text-2xs break-words text-ink-2">{command}</span>
      <CopyButton label="Copy command" text={command} />
    </p>
  ));
}

function NameField({
  cluster,
  value,
  onChange,
}: {
  readonly cluster: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}): ReactElement {
  return (
    <label className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-1 text-ink-2">
      <span className="wrap-anywhere">
        Type <b className="font-semibold text-ink-1">{cluster}</b> to continue
      </span>
      <input
        value={value}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onChange(event.target.value)}
        className={classes(control, 'h-7 w-32! px-2 text-ink-1')}
      />
    </label>
  );
}
