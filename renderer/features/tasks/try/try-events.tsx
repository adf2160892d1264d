/** Lists the events that would fire, their recipients, and anything else that the script would send or write. */
import type { ReactElement } from 'react';
import { firedEvents } from '../../../../member/authoring/preview/fired-events.ts';
import type { PreviewAlert, PreviewEffect, PreviewShown } from '../../../../member/authoring/preview/outcome.ts';
import { Time } from '../../../shared/text/time.tsx';
import { msOf } from '../../../shared/try/try-chart.ts';
import { valueText } from '../../../shared/try/try-words.ts';
import { figure } from '../../../state/selectors/words.ts';
import { SeverityChip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { alertSubject } from '../life/left-behind.ts';

/** The maximum number of outgoing writes and requests to show per node. A node may produce one for every point. */
const shownEffects = 20;

/** `isCompact` is for a narrow pane: the ID and the recipients become a tooltip. */
export function TryEvents({
  of: shown,
  isCompact = false,
}: {
  readonly of: PreviewShown;
  readonly isCompact?: boolean;
}): ReactElement {
  const events = firedEvents(shown);
  const targets = targetsOf(shown.alerts);
  const sending = shown.nodes.filter(({ sent }) => sent.length > 0);
  const head = 'sticky top-0 bg-canvas px-2.5 py-1 text-start font-medium text-ink-3';
  if (events.length + sending.length === 0)
    return <p className="m-auto px-5 text-xs text-ink-2">Nobody would be notified, and nothing would be written.</p>;
  return (
    // A scrollable area must be focusable, so that it can be scrolled with the keyboard.
    <div
      tabIndex={0}
      role="region"
      aria-label="Events that would fire"
      className={classes(
        'relative min-h-0 flex-1 overflow-auto px-2.5 text-xs',
        !isCompact && 'border-t border-line-1',
      )}
    >
      {isCompact && (
        <ul className="px-1.5">
          {events.map((event, index) => (
            <li
              key={`${event.timeNs} ${event.id} ${index}`}
              title={`${event.id} goes to ${targets.get(event.node)}`}
              className="grid min-h-8 grid-cols-[auto_auto_minmax(0,1fr)_minmax(0,2fr)] items-center gap-x-2.5 border-b border-line-1 py-1 wrap-anywhere"
            >
              <SeverityGlyph of={event.level} size={13} />
              <span className="sr-only">{event.level}</span>
              <Time at={msOf(event.timeNs)} className="text-ink-3" />
              <b className="font-[550]">{alertSubject(event)}</b>
              <span className="text-ink-2">{event.message.replace(`${event.id} is ${event.level}`, event.level)}</span>
            </li>
          ))}
        </ul>
      )}
      {!isCompact && events.length > 0 && (
        <table className="num w-full">
          <thead>
            <tr>
              {['Time', 'Level', 'Event', 'Message', 'Goes to'].map((name) => (
                <th key={name} className={head}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {events.map(({ timeNs, level, id, message, node }, index) => (
              // The same event may fire twice at the same time, so the key also needs the index.
              <tr key={`${timeNs} ${id} ${index}`} className="border-t border-line-1 align-top">
                <td className="px-2.5 py-1 whitespace-nowrap">
                  <Time at={msOf(timeNs)} className="text-ink-2" />
                </td>
                <td className="px-2.5 py-1">
                  <SeverityChip of={level} />
                </td>
                <td className="px-2.5 py-1 font-medium">{id}</td>
                <td className="px-2.5 py-1 text-ink-2">{message}</td>
                <td className="px-2.5 py-1 text-ink-2">{targets.get(node)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {shown.cutAlerts > 0 && <p className="px-2.5 py-1.5 text-ink-3">{figure(shown.cutAlerts)} more not shown.</p>}
      {sending.map(({ name, sent, cutSent }) => (
        <div key={name} className="px-2.5 py-2">
          <span className="mono font-medium">{name}</span>
          <span className="text-ink-2"> would also send:</span>
          <ul className="mono mt-1 grid gap-0.5 text-ink-2">
            {sent.slice(0, shownEffects).map((effect, index) => (
              <li key={`${index} ${effect.kind}`} className="overflow-hidden text-ellipsis whitespace-nowrap">
                {effectText(effect)}
              </li>
            ))}
          </ul>
          {sent.length + cutSent > shownEffects && (
            <p className="mt-1 text-ink-3">{figure(sent.length + cutSent - shownEffects)} more not shown.</p>
          )}
        </div>
      ))}
    </div>
  );
}

/** Where each alert node sends its events: the kinds of its inline handlers or, if it has none, its topic. */
function targetsOf(alerts: readonly PreviewAlert[]): ReadonlyMap<string, string> {
  const targets = new Map<string, Set<string>>();
  for (const { node, topic, handlers } of alerts) {
    const known = targets.get(node) ?? new Set<string>();
    targets.set(node, known);
    if (handlers.length === 0) known.add(`topic ${topic}`);
    for (const { kind } of handlers) known.add(kind);
  }
  return new Map([...targets].map(([node, names]) => [node, [...names].join(', ')]));
}

function effectText(effect: PreviewEffect): string {
  switch (effect.kind) {
    case 'http-post':
      return `POST ${effect.target}  ${effect.body}`;
    case 'influx-write':
      return `write to ${effect.database}.${effect.retentionPolicy}: ${effect.lines.trimEnd()}`;
    case 'loopback':
      return `write back to ${effect.database}.${effect.retentionPolicy}: ${effect.lines.trimEnd()}`;
    case 'influx-query':
      return effect.statement;
    case 'scale':
      return `scale ${effect.name} to ${effect.replicas}`;
    case 'log':
      return `log ${effect.message} ${logged(effect)}`;
  }
}

function logged({ tags = {}, values = {} }: Extract<PreviewEffect, { kind: 'log' }>): string {
  return Object.entries({ ...tags, ...values })
    .map(([key, value]) => `${key}=${valueText(value)}`)
    .join(' ');
}
