/** The lines that a change removes and adds, with secrets masked. */
import type { Language } from '@codemirror/language';
import { ChevronDown } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import type { FindSecrets } from '../../ui/hidden-text.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { TextDiffView } from '../../ui/text-diff.tsx';
import { secretsIn } from '../text/secrets.ts';
import { SideBySide } from './side-by-side.tsx';

const layouts = ['Changed lines', 'Whole text', 'Side by side'] as const;

interface ChangeDiffProps {
  readonly title: string;
  readonly before: string;
  readonly after: string;
  readonly language: Language | null;
  readonly secrets?: FindSecrets;
}

export function ChangeDiff({ title, secrets = secretsIn, ...texts }: ChangeDiffProps): ReactElement {
  const [layout, setLayout] = useState<(typeof layouts)[number]>('Changed lines');

  return (
    <div>
      <div className="mb-1 flex items-center justify-between gap-3 text-xs">
        <h3 className="min-w-0 font-medium break-words text-ink-3">{title}</h3>
        <ButtonMenu
          label="Lines to show"
          width={160}
          groups={[layouts.map((name) => ({ name, isChecked: name === layout, run: () => setLayout(name) }))]}
          trigger={
            <Button look="ghost" className="-mr-2 text-xs!">
              {layout} <Icon of={ChevronDown} size={14} />
            </Button>
          }
        />
      </div>
      <div role="group" aria-label="Definition" tabIndex={0} className="rounded-md border border-line-1 bg-sunken py-2">
        {layout === 'Side by side' ? (
          <SideBySide {...texts} secrets={secrets} />
        ) : (
          <TextDiffView {...texts} secrets={secrets} context={3} isWhole={layout === 'Whole text'} />
        )}
      </div>
    </div>
  );
}
