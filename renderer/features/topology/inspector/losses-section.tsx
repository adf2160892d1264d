/** The inspector section for what people have lately taken away from a cluster, such as a task or a handler. */
import { useMemo, type ReactElement } from 'react';
import { losses as takenAway } from '../../../../electron/contract/change-lines.ts';
import { useMemberEvents } from '../../../shared/api/member-events.ts';
import { Section } from '../../../shared/screen/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { dayAndTime, figure } from '../../../state/selectors/words.ts';
import { useNow } from '../../../ui/use-now.ts';

const mostLosses = 3;

export function LossesSection(): ReactElement | null {
  // `takenAway` has the query for such events, and its `in` turns the members' answers into one list of sentences.
  const pages = useMemberEvents(takenAway.query, 10_000);
  const now = useNow(5000);

  const losses = useMemo(() => {
    const changesByMember = new Map(pages.map(({ name, changes }) => [name, changes]));
    return takenAway.in(changesByMember);
  }, [pages]);
  if (losses.length === 0) return null;

  return (
    <Section title={takenAway.title}>
      <ul className="flex flex-col gap-1 text-xs break-words">
        {losses.slice(0, mostLosses).map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            <Named text={text} /> <span className="num text-2xs text-ink-3">{dayAndTime(at, now)}</span>
          </li>
        ))}
      </ul>
      {losses.length > mostLosses && (
        <p className="mt-1 text-xs text-ink-3">The timeline has {figure(losses.length - mostLosses)} more.</p>
      )}
    </Section>
  );
}
