/** The inspector section for what people have lately taken away from a cluster, such as a task or a handler. */
import { useMemo, type ReactElement } from 'react';
import { losses } from '../../../../electron/contract/change-lines.ts';
import { useMemberEvents } from '../../../shared/api/member-events.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { dayAndTime, figure } from '../../../state/selectors/words.ts';
import { useNow } from '../../../ui/use-now.ts';

const mostShown = 3;
const readEveryMs = 10_000;

export function LossesSection(): ReactElement | null {
  const answers = useMemberEvents(losses.query, readEveryMs);
  const now = useNow(5000);

  // `losses.in` merges the members' answers into one line for each loss.
  const lines = useMemo(() => {
    const changesByMember = new Map(answers.map(({ name, changes }) => [name, changes]));
    return losses.in(changesByMember);
  }, [answers]);
  if (lines.length === 0) return null;

  return (
    <Section title={losses.title}>
      <ul className="flex flex-col gap-1 text-xs break-words">
        {lines.slice(0, mostShown).map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            <Named text={text} /> <span className="num text-2xs text-ink-3">{dayAndTime(at, now)}</span>
          </li>
        ))}
      </ul>
      {lines.length > mostShown && (
        <p className="mt-1 text-xs text-ink-3">The timeline has {figure(lines.length - mostShown)} more.</p>
      )}
    </Section>
  );
}
