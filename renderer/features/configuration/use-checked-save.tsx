/** A member ignores a key that it doesn't know, so a mistyped one would silently do nothing. Saving it asks first. */
import { useState, type ReactElement } from 'react';
import type { ConfigCheck } from '../../../electron/contract/configuration.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { capital } from '../../state/selectors/words.ts';
import { Dialog } from '../../ui/dialog.tsx';

interface Asked {
  readonly keys: ConfigCheck['warnings'];
  readonly save: () => Promise<void>;
}

export function useCheckedSave(name: string, text: string) {
  const { bridge } = useLab();
  const [asked, setAsked] = useState<Asked | null>(null);

  // The editor's own check may be of an earlier text.
  const checked = (save: () => Promise<void>) => async (): Promise<void> => {
    const check = await bridge.request('config.check', { name, text });
    const keys = check.ok ? check.value.warnings.filter(({ message }) => message.startsWith('unknown key')) : [];
    if (keys.length === 0) await save();
    else setAsked({ keys, save });
  };

  return { checked, question: asked && <Question asked={asked} onClose={() => setAsked(null)} /> };
}

function Question({ asked, onClose }: { readonly asked: Asked; readonly onClose: () => void }): ReactElement {
  const save = (): void => {
    onClose();
    void asked.save();
  };

  return (
    <Dialog
      label={asked.keys.length === 1 ? 'Save with an unknown key?' : 'Save with unknown keys?'}
      role="alertdialog"
      isOpen
      onClose={onClose}
      width={520}
      confirm={{ children: 'Save anyway', onClick: save }}
    >
      <ul className="grid gap-1.5 overflow-y-auto px-[22px] pb-[18px] break-words text-ink-2">
        {asked.keys.map(({ line, message }) => (
          <li key={message}>{line === null ? capital(message) : `Line ${line}: ${message}`}</li>
        ))}
      </ul>
    </Dialog>
  );
}
