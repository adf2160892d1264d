import type { ReactElement } from 'react';
import { splitName } from '../../state/selectors/short-names.ts';
import { useMemberNames } from '../app/lab-context.tsx';
import { useShownName } from './use-shown-names.ts';

/** A name that is too long loses the part that it shares with another member, and never what tells them apart. */
export function MemberName({ name }: { readonly name: string }): ReactElement {
  const shownName = useShownName();
  const [shared, own] = splitName(shownName(name), useMemberNames().map(shownName));

  return (
    <span title={shownName(name)} className="flex min-w-0 whitespace-pre">
      {shared !== '' && <span className="min-w-5 shrink-[10000] overflow-hidden text-ellipsis">{shared}</span>}
      <span className="overflow-hidden text-ellipsis">{own}</span>
    </span>
  );
}
