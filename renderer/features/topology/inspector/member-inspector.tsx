/** The inspector for one member: its status, why it is suspected, what it owns, and its process. */
import { LogOut, Route, ScrollText, SquareTerminal, Undo2 } from 'lucide-react';
import type { ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { useHost, useIsLab, useWorld } from '../../../shared/app/lab-context.tsx';
import { openAlert, openLog, openTerminal } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { badgeIcons } from '../../../shared/map/member-ring.tsx';
import { InspectorHead, Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Time } from '../../../shared/text/time.tsx';
import { useShownName } from '../../../shared/text/use-shown-names.ts';
import { faultWords, statusWord } from '../../../state/selectors/member-words.ts';
import { memberFacts, shownStatus, type MemberFacts } from '../../../state/selectors/members.ts';
import { memberOf } from '../../../state/selectors/names.ts';
import { releaseOf } from '../../../state/selectors/releases.ts';
import { clock, countdown } from '../../../state/selectors/words.ts';
import { Bar } from '../../../ui/bar.tsx';
import { Button } from '../../../ui/button.tsx';
import { Chip, StatusChip } from '../../../ui/chip.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { OutlookButton } from '../failover/outlook-menu.tsx';
import { BeliefSection } from './belief-matrix.tsx';
import { LargeFigure } from './large-figure.tsx';
import { OwnedTopicsSection } from './owned-topics.tsx';
import { MemberProblems } from './problem-sections.tsx';
import { ProcessSection } from './process-section.tsx';
import { ReachSection } from './reach-section.tsx';
import { TakeoverSections, useTakeoverAlert } from './takeover-sections.tsx';

export function MemberInspector({ name }: { readonly name: string }): ReactElement | null {
  const host = useWorld((world) => world.host);
  const shownName = useShownName();
  const member = host === null ? undefined : memberOf(host.members, name);
  if (host === null || member === undefined) return null;

  const facts = memberFacts(host, member);

  return (
    <>
      <InspectorHead title={shownName(name)} id={member.id} chips={<Chips facts={facts} />} />
      {/* `deadAt` is when a suspected member will be declared dead. */}
      {facts.deadAt !== null && facts.suspectSince !== null && (
        <Countdown from={facts.suspectSince} until={facts.deadAt} />
      )}
      <ReachSection name={name} />
      <TakeoverSections name={name} />
      <ProcessNote member={member} />
      <MemberProblems name={name} />
      <WhySection facts={facts} />
      <BeliefSection />
      <OwnedTopicsSection name={name} />
      <ProcessSection member={member} release={releaseOf(host.members, name)} />
      <Foot facts={facts} />
    </>
  );
}

function Chips({ facts }: { readonly facts: MemberFacts }): ReactElement {
  return (
    <>
      <StatusChip of={shownStatus(facts)}>{statusWord(facts)}</StatusChip>
      {facts.badge !== null && (
        <Chip tone={facts.byFault ? 'fault' : 'dead'}>
          <Icon of={badgeIcons[facts.badge]} size={11} />
          {facts.badge}
        </Chip>
      )}
      {faultWords(facts).map((word) => (
        <Chip key={word} tone="fault">
          {word}
        </Chip>
      ))}
    </>
  );
}

/** The time that a suspected member has left. */
function Countdown({ from, until }: { readonly from: number; readonly until: number }): ReactElement {
  const now = useNow(100);
  const left = Math.max(0, until - now);

  return (
    <Section>
      <LargeFigure value={countdown(left)}>left to answer before it is declared dead</LargeFigure>
      <Bar
        label="Suspicion time left"
        fraction={left / Math.max(1, until - from)}
        fill="bg-suspect-fill"
        className="mt-2"
        valueText={countdown(left)}
      />
    </Section>
  );
}

function ProcessNote({ member }: { readonly member: LabMember }): ReactElement | null {
  // Faults injected by the lab need no explanation here, because the member's badge already shows them. The
  // connection checks explain a member that can't be reached.
  if (member.reason === null || member.byFault || member.process === 'unreachable') return null;
  return (
    <Section title="Why this member isn't running">
      <p className="font-mono text-xs break-words text-ink-2">{member.reason}</p>
    </Section>
  );
}

const mostWhyLines = 12;
const whyTitles: Partial<Record<MemberFacts['status'], string>> = { dead: 'Why dead', suspect: 'Why suspect' };

/**
 * Explains why a member is suspected. Lists the failed probes (with their times and
 * the members that relayed them), the members that confirmed the suspicion, and the verdict.
 */
function WhySection({ facts }: { readonly facts: MemberFacts }): ReactElement | null {
  const lines = useWorld((world) => world.facts.why[facts.name]);
  if (lines === undefined || lines.length === 0) return null;

  const title = whyTitles[facts.status] ?? 'What happened';

  return (
    <Section title={title}>
      <ol
        tabIndex={0}
        aria-label={title}
        className="grid max-h-40 grid-cols-[auto_1fr] gap-x-2 gap-y-1 overflow-y-auto text-xs"
      >
        {lines.slice(-mostWhyLines).map((line, index) => (
          <li key={`${line.at}-${index}`} className="contents">
            <Time at={line.at} format={(at) => clock(at, 1)} />
            <span className={line.strong ? 'font-[550]' : ''}>{line.text}</span>
          </li>
        ))}
      </ol>
    </Section>
  );
}

function Foot({ facts: { name, process, badge } }: { readonly facts: MemberFacts }): ReactElement {
  const actions = useActions();
  // The alert that this member is waiting to take over, or has just taken over.
  const takeoverAlert = useTakeoverAlert(name);
  const isLab = useIsLab();
  const hasOthers = useHost((host) => host.members.length > 1);
  const hasFault = useHost((host) => host.faults.some(({ members }) => members.includes(name)));

  // A badge, such as `crashed`, marks a process that doesn't run normally.
  const canHeal = isLab && process !== 'starting' && (hasFault || badge !== null);

  return (
    <div className="sticky bottom-0 mt-auto flex flex-wrap items-center gap-1.5 border-t border-line-1 bg-raised py-2.5 pr-2 pl-4">
      {canHeal && (
        <Button look="primary" icon={Undo2} spokenName={`Heal ${name}`} onClick={() => actions.healMember(name)}>
          Heal
        </Button>
      )}
      {!isLab && <OutlookButton name={name} />}
      {isLab && <Button icon={ScrollText} bare aria-label="Log" title="Log" onClick={() => openLog(name)} />}
      <Button icon={SquareTerminal} bare aria-label="Terminal" title="Terminal" onClick={() => openTerminal(name)} />
      {takeoverAlert !== null && (
        <Button icon={Route} onClick={() => openAlert(takeoverAlert.key)}>
          Follow this alert
        </Button>
      )}
      {isLab && hasOthers && (
        <Button look="ghost" icon={LogOut} className="ml-auto" onClick={() => actions.removeMember(name)}>
          Remove from cluster
        </Button>
      )}
    </div>
  );
}
