/** Shows which changes have been applied to each member. */
import { Bell, Check, FileCode2, LayoutTemplate, Undo2, X, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import type { DefinitionName, RolloutState } from '../../../electron/contract/connections.ts';
import { useLacks } from '../../shared/app/lab-context.tsx';
import { Icon } from '../../ui/icon.tsx';
import { VisibleRows } from '../../ui/visible-rows.tsx';

type MemberState = RolloutState['members'][number]['state'];

const kinds: Readonly<Record<DefinitionName['kind'], LucideIcon>> = {
  task: FileCode2,
  template: LayoutTemplate,
  handler: Bell,
};

const marks: Readonly<Record<MemberState, readonly [text: string, icon?: LucideIcon, tone?: string]>> = {
  waiting: ['not changed'],
  skipped: ['not changed'],
  changing: ['being changed'],
  watched: ['changed', Check, 'text-alive'],
  done: ['changed', Check, 'text-alive'],
  changed: ['changed', Check, 'text-alive'],
  restored: ['restored', Undo2, 'text-ink-2'],
  failed: ['still changed', X, 'text-dead'],
};

const sharedMarks: Readonly<Record<RolloutState['status'], string>> = {
  running: 'on all members at once',
  paused: 'on all members at once',
  done: 'changed on all members at once',
  'rolling-back': 'as before',
  'rolled-back': 'as before',
  // If the rollout could not be fully rolled back, show only a dash. The text next to the failure reason says whether
  // the new handlers are still in place.
  stuck: '–',
};

export function RolledOut({
  state: { lab, items, members, status },
}: {
  readonly state: RolloutState;
}): ReactElement | null {
  // True if the members run the original Kapacitor 1.5.4, which does not replicate handlers. Each member then needs its
  // own cell in a handler's row.
  const areOriginals = useLacks('members');
  // With more than five members, the columns would be too narrow.
  if (members.length > 5) return null;
  const cell = 'px-2 first:pl-5 last:pr-5';
  return (
    <table
      aria-label="Changes"
      aria-rowcount={items.length + 1}
      className="w-full shrink-0 border-t border-line-1 text-xs"
    >
      <thead className="text-2xs text-ink-3">
        <tr aria-rowindex={1} className="h-7 border-b border-line-1">
          <th className={cell}>Changes from {lab}</th>
          {members.map(({ name }) => (
            <th key={name} className={cell}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <VisibleRows as="tr" rows={items} keyOf={({ kind, id, topic }) => `${kind} ${topic ?? ''} ${id}`} rowPx={32}>
          {({ kind, id, skipped }, place, index) => (
            <tr {...place} aria-rowindex={index + 2} className="h-(--kl-h-row) border-b border-line-1 last:border-0">
              <th className={cell}>
                <span className="flex items-center gap-2">
                  <Icon of={kinds[kind]} size={14} className="text-ink-3" />
                  <b className="font-[550] text-ink-1">{id}</b>
                  <span className="text-ink-2">{kind}</span>
                </span>
              </th>
              {kind === 'handler' && !areOriginals ? (
                <td colSpan={members.length} className={`${cell} text-ink-2`}>
                  {sharedMarks[status]}
                </td>
              ) : (
                members.map(({ name, state }) => (
                  <td key={name} className={cell}>
                    <Mark of={skipped.includes(name) ? 'skipped' : state} />
                  </td>
                ))
              )}
            </tr>
          )}
        </VisibleRows>
      </tbody>
    </table>
  );
}

function Mark({ of: state }: { readonly of: MemberState }): ReactElement {
  const [text, icon, tone = ''] = marks[state];
  return (
    <span className={state === 'waiting' || state === 'skipped' ? 'text-ink-3' : 'flex items-center gap-1.5'}>
      {icon !== undefined && <Icon of={icon} size={14} className={tone} />}
      {text}
    </span>
  );
}
