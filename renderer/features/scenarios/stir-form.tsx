import { Dices } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { stirSeed } from '../../../electron/contract/stir.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { Button } from '../../ui/button.tsx';
import { TextField } from '../../ui/fields.tsx';
import { Icon } from '../../ui/icon.tsx';

/** Starts a stir, with a seed of the user's choice or a random one. */
export function StirForm(): ReactElement {
  const actions = useActions();
  const [text, setText] = useState('');
  const seed = text.trim() === '' ? undefined : Number(text);
  const isValid = stirSeed.optional().safeParse(seed).success;
  return (
    <section aria-label="Chaos test" className="rounded-md bg-raised p-4 shadow-line">
      <h2 className="flex items-center gap-2.5 text-md font-semibold tracking-[-.01em]">
        <Icon of={Dices} size={16} className="text-ink-3" />
        Chaos test
      </h2>
      <p className="mt-1.5 text-ink-2">
        Members, links and the inbox fail at random for a minute. Then the lab heals them and checks that the alerts
        arrived. The same seed draws the same faults.
      </p>
      <div className="mt-3 flex items-start gap-2">
        <TextField
          label="Seed"
          placeholder="random"
          className="w-56"
          value={text}
          onChange={setText}
          error={isValid ? null : 'Must be a whole number with up to 9 digits.'}
        />
        <Button icon={Dices} className="mt-5" isOff={!isValid} onClick={() => void actions.stir(seed)}>
          Run chaos test
        </Button>
      </div>
    </section>
  );
}
