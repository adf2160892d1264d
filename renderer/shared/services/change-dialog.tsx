/** Takes a change to one member, offers a test there, and then takes it to the rest. A wrong key on all would lose every page. */
import { useState, type ReactElement } from 'react';
import type { LabMember } from '../../../electron/contract/state.ts';
import { saveReaches } from '../../../member/api/effective-config.ts';
import { getEffectiveConfig } from '../../../member/api/routes/config.ts';
import { useMemberApi } from '../api/member-api.ts';
import { useEachLive } from '../api/use-live.ts';
import { useHost, useMemberNames } from '../app/lab-context.tsx';
import { counted, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField } from '../../ui/fields.tsx';
import { textOf, titleOf } from './entries.ts';
import { sendChanges, type Outcomes } from './service-calls.ts';
import { shownValues, withoutIntended, type ServiceChange } from './service-change.ts';
import { ServiceTest } from './service-test.tsx';

interface ChangeDialogProps {
  readonly first: LabMember;
  readonly change: ServiceChange;
  /** True if the change is meant for the first member, so that the others start unticked. */
  readonly isForOne?: boolean;
  /** `isDone` is false if the user goes back to the form, for example to correct a key. */
  readonly onClose: (isDone: boolean) => void;
}

const verbs = { edit: 'Change', add: 'Add', remove: 'Remove' };

export function ChangeDialog({ first, change, isForOne = false, onClose }: ChangeDialogProps): ReactElement {
  const api = useMemberApi();
  const [outcomes, setOutcomes] = useState<Outcomes>({});
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({});
  const [hasTestFailed, setTestFailed] = useState(false);
  const otherMembers = useOthers(first.name, change);
  const others = otherMembers.filter(({ isReached }) => !isReached);
  const sharers = otherMembers.filter(({ isReached }) => isReached).map(({ member }) => member.name);
  const isTried = outcomes[first.name] === null;
  const isTicked = (name: string): boolean => ticks[name] ?? !isForOne;
  const rest = others.flatMap(({ member, change: own }) =>
    own === null || !isTicked(member.name) || outcomes[member.name] === null ? [] : { member, change: own },
  );
  const isDone = isTried && rest.length === 0;
  const send = async (): Promise<void> => {
    const sent = await sendChanges(api, isTried ? rest : [{ member: first, change }], isTried ? first : undefined);
    setOutcomes((before) => ({ ...before, ...sent }));
  };
  const firstStep = sharers.length === 0 ? first.name : counted(sharers.length + 1, 'member');
  const next = isTried ? `${counted(rest.length, 'other member')}${hasTestFailed ? ' anyway' : ''}` : firstStep;
  return (
    <Dialog
      label={`${verbs[change.kind]} ${titleOf(change)}`}
      isOpen
      onClose={() => onClose(isDone)}
      width={640}
      foot={
        <span className="ml-auto flex gap-2">
          <Button look="ghost" onClick={() => onClose(false)}>
            Back to the form
          </Button>
          {/* The key keeps a second press of Enter from skipping the test. */}
          <Button
            key={String(isTried)}
            look={hasTestFailed ? 'ghost' : 'primary'}
            isOff={isTried && others.some(({ isRead }) => !isRead)}
            onClick={isDone ? () => onClose(true) : send}
          >
            {isDone ? 'Done' : `Save on ${next}`}
          </Button>
        </span>
      }
    >
      <div className="grid min-h-0 gap-3.5 overflow-y-auto px-[22px] pb-[18px]">
        <Summary change={change} />
        <div className="grid gap-1.5">
          <h3 className="text-xs font-medium text-ink-3">First</h3>
          <MemberOutcome name={first.name} outcome={outcomes[first.name]} note="" />
          {sharers.length > 0 && (
            <p className="text-ink-2">
              It shares this service with {listed(sharers)}, so the change applies there at once, before you can test
              it.
            </p>
          )}
          {isTried && change.kind !== 'remove' && (
            <ServiceTest member={first} entry={change} onFailed={setTestFailed} />
          )}
          {others.length > 0 && <h3 className="mt-2 text-xs font-medium text-ink-3">Then</h3>}
          {others.map(({ member: { name }, change: own, note }) => (
            <CheckField
              key={name}
              label={name}
              isOn={own !== null && isTicked(name)}
              isOff={own === null || outcomes[name] === null}
              onChange={(isOn) => setTicks({ ...ticks, [name]: isOn })}
            >
              <MemberOutcome name={name} outcome={outcomes[name]} note={note} />
            </CheckField>
          ))}
        </div>
      </div>
    </Dialog>
  );
}

/** What each other member gets. A value that the first member declares as its own is not for the others either. */
function useOthers(first: string, change: ServiceChange) {
  const members = useHost((host) => host.members);
  const declared = useEachLive(useMemberNames(), getEffectiveConfig, { everyMs: 10_000 });
  const configOf = (name: string) => declared.get(name)?.value ?? undefined;
  const intendedOf = (name: string) => configOf(name)?.['intended-differences'];
  return members
    .filter(({ name }) => name !== first)
    .map((member) => {
      const own = intendedOf(member.name);
      const { change: left, skipped } = withoutIntended(change, [...(intendedOf(first) ?? []), ...(own ?? [])]);
      const isRead = declared.has(member.name) && declared.has(first);
      const doubt =
        member.process === 'running' ? 'It does not say what is meant to differ there.' : 'It is not responding.';
      const note =
        skipped.length > 0 ? `It keeps its own ${listed(skipped)}, as declared.` : isRead && !own ? doubt : '';
      const reaches = (options: readonly string[]): boolean =>
        saveReaches(configOf(first), configOf(member.name), change.section, options);
      const isReached = change.kind === 'edit' ? Object.keys(change.values).some((key) => reaches([key])) : reaches([]);
      return { member, change: left, note, isRead, isReached };
    });
}

function Summary({ change }: Pick<ChangeDialogProps, 'change'>): ReactElement {
  if (change.kind === 'remove')
    return (
      <p className="text-ink-2">
        Handlers that use this entry can no longer send. An entry of kapacitor.conf stays, but loses every value that
        was set here. To turn such an entry off, change <span className="mono">enabled</span> instead.
      </p>
    );
  return (
    <>
      <ul className="mono rounded-sm bg-sunken px-3 py-2 text-xs break-words whitespace-pre-wrap shadow-line-1">
        {Object.entries(shownValues(change)).map(([key, value]) => (
          <li key={key}>{`${key} = ${value === null ? 'the value from the file' : textOf(value) || '""'}`}</li>
        ))}
      </ul>
      <p className="text-ink-2">
        A value that is set here applies at once, and overrides kapacitor.conf, also after a restart.
      </p>
    </>
  );
}

function MemberOutcome({
  name,
  outcome,
  note,
}: {
  readonly name: string;
  readonly outcome: string | null | undefined;
  readonly note: string;
}): ReactElement {
  return (
    <span role="status" className="min-w-0 break-words">
      <b className="font-[550]">{name}</b>
      {outcome === null && <span className="text-alive"> has the change.</span>}
      {typeof outcome === 'string' && <span className="text-dead"> has not confirmed the change: {outcome}</span>}{' '}
      <span className="text-xs text-ink-3">{note}</span>
    </span>
  );
}
