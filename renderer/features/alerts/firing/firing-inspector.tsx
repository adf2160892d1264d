/** Everything that is known about one firing alert. In a narrow window it is a drawer. */
import { ChevronDown, UserCheck, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { age, counted, dayAndTime, numberOf } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { RoundFigure, SeverityChip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { AlertMoment } from '../alert-moment.tsx';
import { AlertFacts, InspectorPane } from '../inspector-pane.tsx';
import { AlertDelivery } from './alert-delivery.tsx';
import { alertTitle } from './alert-words.ts';
import { isFromHandler } from './firing-rows.ts';
import { LevelChanges } from './level-changes.tsx';
import type { AlertActions } from './use-alert-actions.tsx';
import { useAlertPast } from './use-alert-past.ts';

interface InspectorProps {
  readonly alert: Firing;
  /** The alerts that the buttons act on. */
  readonly targets: readonly Firing[];
  /** The members that have been read. */
  readonly members: readonly string[];
  readonly hasStates: boolean;
  readonly actions: AlertActions | null;
  readonly onClose: () => void;
}

const expiries = [
  ['Acknowledge for 1 hour', '1h'],
  ['Acknowledge for 4 hours', '4h'],
  ['Acknowledge for 1 day', '1d'],
] as const;

export function FiringInspector({
  alert,
  targets,
  members,
  hasStates,
  actions,
  onClose,
}: InspectorProps): ReactElement {
  const { isNarrow } = useFrame();
  const now = useNow(1000);
  const { id, level, message, sinceMs } = alert;
  const past = useAlertPast(alert, members);

  const allMembers = useHost((host) => host.members);
  const copyId = async (): Promise<void> => {
    const isCopied = await copyText(id);
    showNote({ title: isCopied ? 'ID copied.' : 'Could not copy the ID.', text: id });
  };

  return (
    <InspectorPane label="Firing alert" isDrawer={isNarrow}>
      <Section className="pt-2!">
        <div className="flex items-center gap-2">
          <h2 className="min-w-0 text-md font-semibold">
            <button
              type="button"
              title={`Copy the ID ${id}`}
              onClick={() => void copyId()}
              className="line-clamp-3 whitespace-normal hover:underline"
            >
              <Named text={alertTitle(alert, allMembers).join(' ')} />
            </button>
          </h2>
          <SeverityChip of={level} />
          <Button
            look="ghost"
            bare
            icon={X}
            aria-label="Close inspector"
            className="-mr-1.5 ml-auto"
            onClick={onClose}
          />
        </div>
        <p className="mt-0.5 text-sm whitespace-pre-wrap text-ink-2 select-text">{message}</p>
        {actions !== null && <AlertButtons targets={targets} actions={actions} />}
      </Section>
      <Section title="Delivery">
        {hasStates ? (
          <AlertDelivery alert={alert} past={past} actions={actions} />
        ) : (
          'This Kapacitor doesn’t report deliveries.'
        )}
      </Section>
      <AlertMoment key={`${alert.topic} ${id}`} alert={alert} change={{ atMs: sinceMs, level }} isOpen />
      <MembersDiffer alert={alert} members={members} />
      <LevelChanges alert={alert} past={past} />
      <Section>
        <AlertFacts alert={alert} hasTask={!hasStates || !isFromHandler(alert)}>
          <dt>Since</dt>
          <dd className="num">
            {dayAndTime(sinceMs, now)}, {age(now - sinceMs)}
          </dd>
        </AlertFacts>
      </Section>
    </InspectorPane>
  );
}

function AlertButtons({
  targets,
  actions,
}: {
  readonly targets: readonly Firing[];
  readonly actions: AlertActions;
}): ReactElement {
  const isAcknowledged = targets.every(({ acknowledgement }) => acknowledgement !== undefined);
  const limits = expiries.map(([name, length]) => ({ name, run: () => void actions.acknowledge(targets, length) }));
  const keyHint = (key: string): string => `Key: ${key} in the list, where Space selects several alerts`;

  return (
    <div className="mt-3 flex flex-wrap items-center gap-2">
      <span className="flex">
        <Button
          needs="silence"
          look={isAcknowledged ? 'plain' : 'primary'}
          icon={UserCheck}
          title={keyHint('A')}
          className={classes(!isAcknowledged && 'rounded-r-none')}
          onClick={() => actions.acknowledge(targets)}
        >
          {isAcknowledged ? 'Unacknowledge' : 'Acknowledge'}
        </Button>
        {!isAcknowledged && (
          <ButtonMenu
            label="Expiry"
            groups={[limits]}
            trigger={
              <Button
                needs="silence"
                look="primary"
                bare
                icon={ChevronDown}
                aria-label="Stop repeats for a limited time"
                className="rounded-l-none border-l border-ink-3"
              />
            }
          />
        )}
      </span>
      <Button needs="silence" title={keyHint('S')} onClick={() => actions.silence(targets)}>
        Silence
      </Button>
      <Button needs="change" title={keyHint('Delete')} onClick={() => actions.clear(targets)}>
        Clear
      </Button>
      {targets.length > 1 && <span className="text-ink-2">for {counted(targets.length, 'selected alert')}</span>}
    </div>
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
