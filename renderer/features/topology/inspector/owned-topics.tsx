/** The inspector section that lists the topics which a member owns, and what it is doing for each. */
import type { ReactElement } from 'react';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { allWaits } from '../../../state/selectors/deliveries.ts';
import { memberOf } from '../../../state/selectors/names.ts';
import { ranksOf } from '../../../state/selectors/topics.ts';
import { rankWord } from '../../../state/selectors/words.ts';
import { RoundFigure } from '../../../ui/chip.tsx';
import { positionIn, VisibleRows } from '../../../ui/visible-rows.tsx';
import { describeDuty } from './member-texts.ts';

export function OwnedTopicsSection({ name }: { readonly name: string }): ReactElement | null {
  const host = useWorld((world) => world.host);
  if (host === null) return null;

  const heldEvents = allWaits(host);
  const isRunning = memberOf(host.members, name)?.process === 'running';

  const owned = host.topics.flatMap((topic) => {
    const rank = ranksOf(host, topic)[name];
    const isOwner = rank !== undefined;
    return isOwner ? [{ topic: topic.topic, handlers: topic.handlers, rank }] : [];
  });

  if (owned.length === 0) {
    return (
      <Section title="Owner of">
        <p className="text-xs text-ink-3">This member owns no topics. It forwards its alerts to the owners.</p>
      </Section>
    );
  }

  return (
    <Section title="Owner of">
      <ul aria-label="Owned topics" tabIndex={0} className="max-h-64 overflow-y-auto">
        <VisibleRows as="li" rows={owned} keyOf={({ topic }) => topic} rowPx={24}>
          {(row, place, index) => {
            const duty = describeDuty({ name, isRunning }, row, heldEvents);
            return (
              <li {...place} {...positionIn(owned, index)} className="flex h-6 items-center gap-2 text-xs">
                <RoundFigure>{rankWord(row.rank)}</RoundFigure>
                <span className="truncate font-[550]">
                  <Named text={row.topic} />
                </span>
                <span className={`ml-auto shrink-0 ${duty.isWarning ? 'text-suspect' : 'text-ink-2'}`}>
                  {duty.text}
                </span>
              </li>
            );
          }}
        </VisibleRows>
      </ul>
    </Section>
  );
}
