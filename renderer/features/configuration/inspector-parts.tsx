/** What the inspectors of a lab's file and of a connection's options have in common. */
import { Minus, PanelRightClose, Plus } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { sections, type OptionPlace } from '../../../member/config/schema.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { setInspector } from '../../shared/app/use-inspector.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { tradeOffTitle } from './option-words.ts';

export const factList =
  'grid grid-cols-[92px_1fr] gap-y-[5px] text-xs leading-[18px] [&_dd]:min-w-0 [&_dd]:break-words [&_dt]:text-ink-3';

export function InspectorPane({
  width = 'w-(--kl-w-inspector)',
  children,
}: {
  readonly width?: string;
  readonly children: ReactNode;
}): ReactElement {
  const { isNarrow } = useFrame();
  const place = isNarrow ? 'absolute inset-y-0 right-0 z-20 shadow-menu appear' : 'shrink-0 border-l border-line-1';
  return (
    <aside
      data-region="inspector"
      aria-label="Inspector"
      className={classes('flex min-h-0 flex-col overflow-y-auto bg-raised', width, place)}
    >
      <Button
        look="ghost"
        bare
        icon={PanelRightClose}
        iconSize={16}
        aria-label="Close inspector"
        onClick={() => setInspector({ isOpen: false, isNarrow })}
        className="absolute right-3 mt-2.5"
      />
      {children}
    </aside>
  );
}

export function OptionHead({ place: { section, key, field } }: { readonly place: OptionPlace }): ReactElement {
  return (
    <Part>
      {section !== '' && (
        <span className="mono text-xs text-ink-3">{sections[section].repeats ? `[[${section}]]` : `[${section}]`}</span>
      )}
      <h2 className="mono pr-8 text-md font-semibold">{key}</h2>
      <p className="mt-1 text-ink-2">
        <Marked text={field.help} />
      </p>
    </Part>
  );
}

export function TradeOff({ field }: Pick<OptionPlace, 'field'>): ReactElement | null {
  if (field.tradeOff === null) return null;
  return (
    <Part title={tradeOffTitle(field.kind)}>
      <ul className="grid gap-1 text-xs leading-[18px]">
        <li className="flex gap-2">
          <Icon of={Plus} size={13} className="mt-[3px] text-alive" />
          {field.tradeOff.gain}
        </li>
        <li className="flex gap-2">
          <Icon of={Minus} size={13} className="mt-[3px] text-dead" />
          {field.tradeOff.price}
        </li>
      </ul>
    </Part>
  );
}

export function Part({ title, children }: { readonly title?: string; readonly children: ReactNode }): ReactElement {
  return (
    <section className="border-b border-line-1 px-4 py-3 last:border-b-0">
      {title !== undefined && <h3 className="mb-1.5 text-xs font-medium text-ink-3">{title}</h3>}
      {children}
    </section>
  );
}
