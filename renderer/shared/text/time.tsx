import type { ReactElement } from 'react';
import { clock, relativeTime, zone } from '../../state/selectors/words.ts';
import { useNow } from '../../ui/use-now.ts';
import { useSession } from '../app/session.ts';

interface TimeProps {
  readonly at: number;
  /** Formats the absolute time. */
  readonly format?: (at: number) => string;
  readonly className?: string;
}

/**
 * A time in a list, in the user's chosen format: absolute (in the chosen time zone) or relative. Holding Alt shows the
 * other format. Hovering over a relative time shows the absolute time.
 */
export function Time({ at, format = clock, className = 'num text-ink-3' }: TimeProps): ReactElement {
  const isRelative = useSession(({ timeStyle, isAltHeld }) => (timeStyle === 'relative') !== isAltHeld);
  // Re-render when the time zone setting changes. Otherwise the new zone would not be used until the list next changed.
  useSession((state) => state.clockZone);
  const text = format(at);
  if (isRelative) return <Relative at={at} title={`${text} ${zone(at)}`} className={className} />;
  return (
    <time dateTime={new Date(at).toISOString()} title={zone(at)} className={className}>
      {text}
    </time>
  );
}

function Relative({ at, title, className }: Omit<TimeProps, 'format'> & { readonly title: string }): ReactElement {
  const now = useNow(1000);
  return (
    <time dateTime={new Date(at).toISOString()} title={title} className={className}>
      {relativeTime(at, now)}
    </time>
  );
}
