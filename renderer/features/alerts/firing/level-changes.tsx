/** The latest changes of a firing alert's level. */
import type { ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { firingLists } from '../../../shared/alerts/use-firing.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { age, dayAndTime, figure } from '../../../state/selectors/words.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { openHistoryOf } from '../history/open-history.ts';
import { levelSpans } from './level-spans.ts';
import type { AlertPast } from './use-alert-past.ts';

export function LevelChanges({
  alert,
  past: { changes, keeper, error },
}: {
  readonly alert: Firing;
  readonly past: AlertPast;
}): ReactElement {
  const oneIn = useHost((host) => host.connection?.eventsOneIn ?? 1);
  const now = useNow(1000);
  // The current level is known only up to the member's last answer.
  const readAt = useLives(firingLists, [alert.member]).get(alert.member)?.readAt ?? 0;
  const spans = levelSpans(changes ?? [], alert, readAt);
  const isSampled = keeper === null && oneIn > 1;
  if (changes === null || spans.length === 0 || isSampled) {
    const reason = (): string => {
      if (changes === null) return error === null ? 'Reading the history' : 'The history could not be read.';
      if (keeper !== null) return 'The history has no change of this alert’s level.';
      const seen = isSampled ? `follows only one in ${figure(oneIn)} events` : 'has seen none of its events';
      return `The members keep no history of it, and the app ${seen}.`;
    };
    return (
      <Section title="Level changes" note="unknown" className="text-ink-2">
        {reason()}
      </Section>
    );
  }
  return (
    <Section title="Level changes" note={keeper === null ? 'as seen by the app' : undefined}>
      <ul aria-label="Level changes" className="grid gap-2">
        {spans
          .slice(-8)
          .reverse()
          .map(({ level, from, to, end }, index) => (
            <li key={index} className="flex items-center gap-2">
              <SeverityGlyph of={level} size={13} />
              <span className="w-16">{level}</span> <span className="num text-ink-3">{dayAndTime(from, now)}</span>{' '}
              <span className="num ml-auto text-ink-2">
                {end === 'unknown' ? 'end unknown' : `${age(to - from)}${end === 'ongoing' ? ' so far' : ''}`}
              </span>
            </li>
          ))}
      </ul>
      <button type="button" className="mt-1.5 h-6 font-[550] hover:underline" onClick={() => openHistoryOf(alert)}>
        Show in History
      </button>
    </Section>
  );
}
