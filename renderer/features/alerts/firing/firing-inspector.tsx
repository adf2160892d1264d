/** Everything that is known about one firing alert. In a narrow window it is a drawer. */
import { BellOff, Eraser, UserCheck, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Firing } from '../../../shared/alerts/firing.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { openTask } from '../../../shared/app/session.ts';
import { Section } from '../../../shared/screen/inspector-parts.tsx';
import { counted, dayAndTime, numberOf } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip, RoundFigure, SeverityChip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { AlertDelivery } from './alert-delivery.tsx';
import { LevelChanges } from './level-changes.tsx';
import { eventsOf } from './level-history.ts';
import { longAge } from './state-words.ts';
import type { AlertActions } from './use-alert-actions.tsx';

interface InspectorProps {
  readonly alert: Firing;
  /** The alerts that the buttons act on. */
  readonly targets: readonly Firing[];
  /** The members that have been read. */
  readonly members: readonly string[];
  readonly hasStates: boolean;
  readonly taskName: string;
  readonly actions: AlertActions | null;
  readonly onClose: () => void;
}

export function FiringInspector({
  alert,
  targets,
  members,
  hasStates,
  taskName,
  actions,
  onClose,
}: InspectorProps): ReactElement {
  const { isNarrow } = useFrame();
  const now = useNow(1000);
  const { id, level, message, sinceMs, task, topic, tags } = alert;
  const seen = useHost((host) => host.alerts);
  const events = eventsOf(seen, alert);
  const isAcknowledged = targets.every(({ acknowledgement }) => acknowledgement !== undefined);
  return (
    <aside
      data-region="inspector"
      aria-label="Firing alert"
      tabIndex={0}
      className={classes(
        'flex w-[min(400px,100%)] shrink-0 flex-col overflow-y-auto bg-raised text-xs [overflow-wrap:anywhere]',
        isNarrow ? 'appear absolute inset-y-0 right-0 z-20 shadow-menu' : 'max-w-1/3 border-l border-line-1',
      )}
    >
      <Section>
        <div className="mt-1 flex items-center gap-2">
          <SeverityChip of={level} />
          <h2 className="min-w-0 flex-1 text-md font-semibold">{id}</h2>
          <CopyButton label="Copy ID" text={id} />
          {isNarrow && <Button look="ghost" bare icon={X} aria-label="Close inspector" onClick={onClose} />}
        </div>
        <p className="mt-1.5 text-sm whitespace-pre-wrap select-text">{message}</p>
        {actions !== null && (
          <div className="mt-2.5 flex flex-wrap items-center gap-2">
            <Button
              look={isAcknowledged ? 'plain' : 'primary'}
              icon={UserCheck}
              onClick={() => actions.acknowledge(targets)}
            >
              {isAcknowledged ? 'Unacknowledge' : 'Acknowledge'}
            </Button>
            <Button icon={BellOff} onClick={() => actions.silence(targets)}>
              Silence
            </Button>
            <Button icon={Eraser} onClick={() => actions.clear(targets)}>
              Clear
            </Button>
            {targets.length > 1 && <span className="text-ink-2">for {counted(targets.length, 'selected alert')}</span>}
          </div>
        )}
      </Section>
      <Section>
        <dl className="grid grid-cols-[52px_1fr] gap-y-1 [&>dt]:text-ink-3">
          <dt>Since</dt>
          <dd className="num">
            {dayAndTime(sinceMs, now)}, {longAge(now - sinceMs)}
          </dd>
          <dt>Task</dt>
          <dd>
            {task === undefined || task === '' ? (
              'unknown'
            ) : (
              <button type="button" className="font-[550] hover:underline" onClick={() => openTask(task)}>
                {taskName}
              </button>
            )}
          </dd>
          <dt>Topic</dt>
          <dd className="font-[550]">{topic}</dd>
          <dt>Tags</dt>
          <dd className="flex flex-wrap gap-1">
            {tags === undefined ? 'unknown' : Object.keys(tags).length === 0 && 'none'}
            {Object.entries(tags ?? {}).map(([name, value]) => (
              <Chip key={name} tone="line" className="mono max-w-full overflow-hidden">
                {name} <b className="font-normal text-ink-1">{value}</b>
              </Chip>
            ))}
          </dd>
        </dl>
      </Section>
      <Section title="Delivery">
        {hasStates ? <AlertDelivery alert={alert} events={events} /> : 'This Kapacitor doesn’t report deliveries.'}
      </Section>
      <MembersDiffer alert={alert} members={members} />
      <LevelChanges alert={alert} events={events} />
    </aside>
  );
}

function MembersDiffer({
  alert: { level, levels },
  members,
}: Pick<InspectorProps, 'alert' | 'members'>): ReactElement | null {
  const agreeing = members.filter((member) => levels[member] === level).length;
  if (agreeing === members.length) return null;
  return (
    <Section title="Members differ" note={`${agreeing} of ${members.length} say ${level}`}>
      {members.map((member) => (
        <p key={member} className="flex h-6 items-center gap-2">
          <RoundFigure isHollow={levels[member] !== level}>{numberOf(member)}</RoundFigure>
          <span className="mr-auto">{member}</span>
          {levels[member] !== undefined && <SeverityGlyph of={levels[member]} size={12} />}
          {levels[member] ?? 'does not list it'}
        </p>
      ))}
    </Section>
  );
}
