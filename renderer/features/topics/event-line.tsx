import type { ReactElement } from 'react';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { Time } from '../../shared/text/time.tsx';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import type { RecentEvent } from './who-gets-it.ts';

export function EventLine({ event: { id, level, at } }: { readonly event: RecentEvent }): ReactElement {
  return (
    <span title={`${id} is ${level}`} className="flex min-w-0 items-center gap-1.5">
      <SeverityGlyph of={level} size={12} />
      <span className="sr-only">{level} </span>
      <span className="truncate">
        <Named text={id} />
      </span>{' '}
      <Time at={at} />
    </span>
  );
}
