/**
 * Shows a delivery as its recipient sees it: a simplified mock-up of the receiving app, in this app's own grey palette.
 */
import { Bell, Hash, Siren } from 'lucide-react';
import { useMemo, type ReactElement, type ReactNode } from 'react';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import type { LevelName } from '../../../electron/contract/state.ts';
import { clock, hourMinute } from '../../state/selectors/words.ts';
import { Chip, SeverityChip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { messageOf, type Message } from './message.ts';
import { readableNumber } from './readable.ts';

const card = 'w-full rounded-md bg-raised text-sm shadow-[inset_0_0_0_1px_var(--kl-line-2),0_1px_3px_rgb(0_0_0/.12)]';

export function DeliveryPreview({
  delivery,
  before,
}: {
  readonly delivery: InboxDelivery;
  /** The previous message on the same subject to the same recipients. */
  readonly before?: InboxDelivery | undefined;
}): ReactElement {
  const message = messageOf(delivery);
  switch (message.kind) {
    case 'chat': {
      const earlier = before === undefined ? null : messageOf(before);
      return (
        <div className={classes(card, 'px-[18px] pt-3.5 pb-4')}>
          {message.place !== '' && (
            <div className="mb-3 flex items-center gap-1.5 text-xs font-[550] text-ink-2">
              {message.place.startsWith('#') && <Icon of={Hash} size={13} />}
              {message.place.replace(/^#/, '')}
            </div>
          )}
          {before !== undefined && earlier?.kind === 'chat' && (
            <ChatLine message={earlier} level={before.level} at={before.at} isOld />
          )}
          <ChatLine message={message} level={delivery.level} at={delivery.at} />
        </div>
      );
    }
    case 'mail':
      return <Mail mail={message} at={delivery.at} />;
    case 'incident':
      return <Incident incident={message} at={delivery.at} />;
    case 'event':
      return <EventCard delivery={delivery} />;
  }
}

const bars: Readonly<Record<LevelName, string>> = {
  CRITICAL: 'border-critical',
  WARNING: 'border-suspect',
  INFO: 'border-info',
  OK: 'border-ok',
};

function ChatLine({
  message,
  level,
  at,
  isOld = false,
}: {
  readonly message: Extract<Message, { kind: 'chat' }>;
  readonly level: LevelName;
  readonly at: number;
  readonly isOld?: boolean;
}): ReactElement {
  return (
    <div className={classes('flex items-start gap-[11px]', isOld && 'mb-3.5')}>
      <span className="grid size-8 shrink-0 place-items-center rounded-[7px] bg-press text-ink-2">
        <Icon of={Bell} size={16} />
      </span>
      <div className="min-w-0 flex-1">
        <div className="flex items-center gap-1.5">
          <span className="font-semibold">{message.author}</span>
          <Chip className="h-4 px-[5px]">APP</Chip>
          <span className="num text-xs text-ink-3">{hourMinute(at)}</span>
        </div>
        <div
          className={classes(
            'mt-[5px] rounded-[2px] border-l-[3px] py-0.5 pl-[11px] break-words whitespace-pre-wrap',
            bars[level],
            isOld && 'text-ink-2',
          )}
        >
          {message.text}
        </div>
      </div>
    </div>
  );
}

function Mail({ mail, at }: { readonly mail: Extract<Message, { kind: 'mail' }>; readonly at: number }): ReactElement {
  const page = useMemo(() => mailPage(mail.html), [mail.html]);
  return (
    <div className={card}>
      <div className="border-b border-line-1 px-[18px] py-3.5">
        <div className="text-md font-semibold break-words">{mail.subject}</div>
        <div className="mt-2.5 flex items-center gap-2.5 text-xs">
          <span className="grid size-7 shrink-0 place-items-center rounded-full bg-press text-ink-2">
            {mail.from.charAt(0).toUpperCase()}
          </span>
          <span className="min-w-0 flex-1">
            <span className="block font-[550]">{mail.from}</span>
            <span className="text-ink-2">to {mail.to}</span>
          </span>
          <span className="num text-ink-3">{hourMinute(at)}</span>
        </div>
      </div>
      {/* An empty `sandbox` blocks scripts and forms. The content security policy blocks network access. */}
      <iframe title="Email body" sandbox="" srcDoc={page} className="block h-40 w-full rounded-b-md px-px pb-px" />
    </div>
  );
}

/** The iframe does not inherit styles, so the current colours and font are set explicitly. */
function mailPage(html: string): string {
  const style = getComputedStyle(document.documentElement);
  const [ink, paper] = ['--kl-ink-1', '--kl-raised'].map((name) => style.getPropertyValue(name));
  const body = 'margin:14px 18px;font:13px/20px system-ui,sans-serif;overflow-wrap:anywhere';
  return `<!doctype html><style>body{${body};color:${ink};background:${paper}}h1{font-size:17px}</style>${html}`;
}

function Incident({
  incident,
  at,
}: {
  readonly incident: Extract<Message, { kind: 'incident' }>;
  readonly at: number;
}): ReactElement {
  return (
    <div className={card}>
      <div className="flex items-start gap-[11px] border-b border-line-1 px-[18px] py-3.5">
        <span className="grid size-8 shrink-0 place-items-center rounded-[7px] bg-dead-soft text-dead">
          <Icon of={Siren} size={17} />
        </span>
        <span className="min-w-0 flex-1">
          <span className="block text-md font-semibold break-words">{incident.title}</span>
          <span className="text-xs text-ink-2">
            {incident.isOver ? 'Resolved' : 'Triggered'} at {hourMinute(at)}
          </span>
        </span>
        <Chip tone={incident.isOver ? 'alive' : 'dead'}>{incident.isOver ? 'resolved' : 'triggered'}</Chip>
      </div>
      {incident.fields.length > 0 && <Fields rows={incident.fields} className="px-[18px] py-3.5" />}
      {/* These only picture the receiving app's buttons, so screen readers skip them. */}
      {!incident.isOver && (
        <div aria-hidden="true" className="flex gap-2 px-[18px] pb-3.5 text-xs text-ink-3 select-none">
          <span className="rounded-sm px-2.5 py-1 shadow-line">Acknowledge</span>
          <span className="rounded-sm px-2.5 py-1 shadow-line">Resolve</span>
        </div>
      )}
    </div>
  );
}

function EventCard({ delivery }: { readonly delivery: InboxDelivery }): ReactElement {
  const { level, event, message, eventAt, fields } = delivery;
  const values = fields.map(([name, value]) => [name, readableNumber(value)] as const);
  return (
    <div className={classes(card, 'px-[18px] py-3.5')}>
      <div className="mb-2.5 flex items-center gap-2">
        <SeverityChip of={level} />
        <span className="min-w-0 text-md font-semibold break-words">{event}</span>
      </div>
      <Fields rows={[['Message', message], ['Time', clock(eventAt, 3)], ...values]} />
    </div>
  );
}

/** A list of names and their values. */
export function Fields({
  rows,
  label,
  className,
}: {
  readonly rows: readonly (readonly [name: string, value: ReactNode])[];
  readonly label?: string;
  readonly className?: string;
}): ReactElement {
  return (
    <dl
      aria-label={label}
      className={classes('grid grid-cols-[minmax(92px,auto)_minmax(0,1fr)] gap-x-4 gap-y-1 text-xs', className)}
    >
      {rows.map(([name, value], index) => (
        <div key={`${name} ${index}`} className="contents">
          <dt className="text-ink-3">{name}</dt>
          <dd className="break-words">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
