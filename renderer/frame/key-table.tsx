/** The dialog that lists the keyboard shortcuts, grouped by where they work. */
import type { ReactElement } from 'react';
import { keyGroups, keyText, type KeyGroup } from '../shared/app/keys.ts';
import { session, useSession } from '../shared/app/session.ts';
import { Kbd } from '../ui/chip.tsx';
import { Dialog } from '../ui/dialog.tsx';

export function KeyTable(): ReactElement {
  const isOpen = useSession((state) => state.isKeyTableOpen);

  return (
    <Dialog
      label="Keyboard shortcuts"
      isOpen={isOpen}
      onClose={() => session.setState({ isKeyTableOpen: false })}
      width={1_120}
      className="top-[4%]! max-h-[92%]!"
    >
      <div tabIndex={0} className="overflow-y-auto px-[22px] pb-1 -outline-offset-2">
        <div className="columns-[300px] gap-8">
          {keyGroups.map((group) => (
            <GroupTable key={group.title} group={group} />
          ))}
        </div>
      </div>
    </Dialog>
  );
}

function GroupTable({ group: { title, lines } }: { readonly group: KeyGroup }): ReactElement {
  return (
    <div className="break-inside-avoid pb-4">
      <table className="w-full text-xs">
        <caption className="mb-1 border-b border-line-2 pb-1 text-left font-semibold">{title}</caption>
        <tbody>
          {lines.map(({ keys, does }) => (
            <tr key={does} className="h-6">
              <th scope="row" className="font-normal text-ink-2 first-letter:uppercase">
                {does}
              </th>
              <td>
                <span className="flex justify-end gap-1 pl-2 whitespace-nowrap">
                  {keys.map((key) => (
                    <Kbd key={key}>{keyText(key)}</Kbd>
                  ))}
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
