import { LogOut, Route, ScrollText, SquareTerminal, Undo2 } from 'lucide-react';
import type { ReactElement } from 'react';
import type { LabMember, TopicOwners } from '../../../electron/contract/state.ts';
import { useHost, useIsLab, useWorld } from '../../shared/app/lab-context.tsx';
import { openAlert, openLog, openTerminal } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { badgeIcons } from '../../shared/map/member-ring.tsx';
import { InspectorHead, Section } from '../../shared/screen/inspector-parts.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { Time } from '../../shared/text/time.tsx';
import { withoutSecret } from '../../state/selectors/commands.ts';
import { allWaits } from '../../state/selectors/deliveries.ts';
import { faultWords, statusWord } from '../../state/selectors/member-words.ts';
import { memberFacts, shownStatus, type MemberFacts } from '../../state/selectors/members.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { releaseOf } from '../../state/selectors/releases.ts';
import { ranksOf } from '../../state/selectors/topics.ts';
import {
  age,
  bytes,
  clock,
  countdown,
  counted,
  dayAndTime,
  finePercent,
  rankWord,
} from '../../state/selectors/words.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { Chip, RoundFigure, StatusChip } from '../../ui/chip.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';
import { BeliefSection } from './belief-matrix.tsx';
import { OutlookButton } from './failover/outlook-menu.tsx';
import { OwnerSections, useHeldAlert } from './owner-sections.tsx';
import { ReachSection } from './reach-section.tsx';
import { MemberProblems } from './status-sections.tsx';

export function MemberInspector({ name }: { readonly name: string }): ReactElement | null {
  const host = useWorld((world) => world.host);
  const member = host === null ? undefined : memberOf(host.members, name);
  if (host === null || member === undefined) return null;
  const facts = memberFacts(host, member);
  return (
    <>
      <InspectorHead title={name} id={member.id} chips={<Chips facts={facts} />} />
      {facts.deadAt !== null && facts.suspectSince !== null && (
        <Countdown from={facts.suspectSince} until={facts.deadAt} />
      )}
      <ReachSection name={name} />
      <OwnerSections name={name} />
      <ProcessNote member={member} />
      <MemberProblems name={name} />
      <WhySection facts={facts} />
      <BeliefSection />
      <OwnerSection name={name} />
      <AddressSection member={member} release={releaseOf(host.members, name)} />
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

function Countdown({ from, until }: { readonly from: number; readonly until: number }): ReactElement {
  const now = useNow(100);
  const left = Math.max(0, until - now);
  return (
    <Section>
      <div className="flex items-baseline gap-2">
        <span className="num shrink-0 whitespace-nowrap text-[32px] leading-9 font-semibold tracking-[-.03em]">
          {countdown(left)}
        </span>
        <span className="text-ink-2">left to answer before it is declared dead</span>
      </div>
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

/**
 * Explains why a member is suspected. Lists the failed probes (with their times and
 * the members that relayed them), the members that confirmed the suspicion, and the verdict.
 */
function WhySection({ facts }: { readonly facts: MemberFacts }): ReactElement | null {
  const lines = useWorld((world) => world.facts.why[facts.name]);
  if (lines === undefined || lines.length === 0) return null;
  const title = facts.status === 'dead' ? 'Why dead' : facts.status === 'suspect' ? 'Why suspect' : 'What happened';
  return (
    <Section title={title}>
      <ol
        tabIndex={0}
        aria-label={title}
        className="grid max-h-40 grid-cols-[auto_1fr] gap-x-2 gap-y-1 overflow-y-auto text-xs"
      >
        {lines.slice(-12).map((line, index) => (
          <li key={`${line.at}-${index}`} className="contents">
            <Time at={line.at} format={(at) => clock(at, 1)} />
            <span className={line.strong ? 'font-[550]' : ''}>{line.text}</span>
          </li>
        ))}
      </ol>
    </Section>
  );
}

function dutyOf({ handlers }: TopicOwners, rank: number): string {
  if (handlers === 0) return 'no handlers';
  return rank === 0 ? 'handles first' : 'on standby';
}

function OwnerSection({ name }: { readonly name: string }): ReactElement | null {
  const host = useWorld((world) => world.host);
  if (host === null) return null;
  const waits = allWaits(host);
  const owned = host.topics.flatMap((topic) => {
    const rank = ranksOf(host, topic)[name];
    return rank === undefined ? [] : [{ topic: topic.topic, rank, duty: dutyOf(topic, rank) }];
  });
  const isUp = memberOf(host.members, name)?.process === 'running';
  return (
    <Section title="Owner of">
      {owned.length === 0 ? (
        <p className="text-xs text-ink-3">This member owns no topics. It forwards its alerts to the owners.</p>
      ) : (
        <ul aria-label="Owned topics" tabIndex={0} className="max-h-64 overflow-y-auto">
          <VisibleRows as="li" rows={owned} keyOf={({ topic }) => topic} rowPx={24}>
            {({ topic, rank, duty }, place, index) => {
              const silent = isUp
                ? 0
                : waits.filter((wait) => wait.topic === topic && wait.before.includes(name)).length;
              const held = waits.filter((wait) => wait.topic === topic && wait.member === name).length;
              const note =
                silent > 0
                  ? `silent on ${counted(silent, 'event')}`
                  : held > 0
                    ? `holds ${counted(held, 'event')}`
                    : duty;
              return (
                <li {...place} {...positionIn(owned, index)} className="flex h-6 items-center gap-2 text-xs">
                  <RoundFigure>{rankWord(rank)}</RoundFigure>
                  <span className="truncate font-[550]">
                    <Named text={topic} />
                  </span>
                  <span className={`ml-auto shrink-0 ${silent > 0 ? 'text-suspect' : 'text-ink-2'}`}>{note}</span>
                </li>
              );
            }}
          </VisibleRows>
        </ul>
      )}
    </Section>
  );
}

function AddressSection({
  member,
  release,
}: {
  readonly member: LabMember;
  readonly release: string | null;
}): ReactElement {
  const now = useNow(1000);
  const report = member.process === 'running' ? member.report : null;
  const load = useHost(({ processes }) => processes.find((one) => one.name === member.name));
  const { cpu = null, memoryBytes = null } = load ?? report ?? {};
  // In a connection, `processSince` is only when the app first reached the member.
  const since = useIsLab() ? member.processSince : (report?.startedAt ?? null);
  const rows = [
    ['API', member.api],
    ['RPC', member.rpc],
    ['Gossip', member.gossip],
  ] as const;
  return (
    <Section
      title="Process"
      note={
        <span className="text-ink-2">
          {member.pid === null ? member.process : `${member.process}, pid ${member.pid}`}
        </span>
      }
      className="flex-1"
    >
      <dl className="grid grid-cols-[56px_1fr] items-center text-xs leading-[22px]">
        {rows.map(([word, address]) => (
          <div key={word} className="contents">
            <dt className="text-ink-3">{word}</dt>
            <dd className="flex items-center text-ink-2">
              <span className="mono overflow-hidden text-ellipsis whitespace-nowrap">{withoutSecret(address)}</span>
              <CopyButton
                label={`Copy ${word} address of ${member.name}`}
                text={address}
                className="ml-auto size-[22px]"
              />
            </dd>
          </div>
        ))}
        <dt className="text-ink-3">Release</dt>
        <dd className="num text-ink-2">{release ?? 'unknown'}</dd>
        <dt className="text-ink-3">CPU</dt>
        <dd className="num text-ink-2">{cpu === null ? '–' : `${finePercent(cpu)} of a core`}</dd>
        <dt className="text-ink-3">Memory</dt>
        <dd className="num text-ink-2">{memoryBytes === null ? '–' : bytes(memoryBytes)}</dd>
        <dt className="text-ink-3">Since</dt>
        <dd className="num text-ink-2">
          {since === null ? 'unknown' : `${dayAndTime(since, now)}, ${age(now - since)}`}
        </dd>
      </dl>
    </Section>
  );
}

function Foot({ facts: { name, process, badge } }: { readonly facts: MemberFacts }): ReactElement {
  const actions = useActions();
  const held = useHeldAlert(name);
  const isLab = useIsLab();
  const hasOthers = useHost((host) => host.members.length > 1);
  const hasFault = useHost((host) => host.faults.some(({ members }) => members.includes(name)));
  return (
    <div className="sticky bottom-0 mt-auto flex flex-wrap items-center gap-1.5 border-t border-line-1 bg-raised py-2.5 pr-2 pl-4">
      {isLab && process !== 'starting' && (hasFault || badge !== null) && (
        <Button look="primary" icon={Undo2} spokenName={`Heal ${name}`} onClick={() => actions.healMember(name)}>
          Heal
        </Button>
      )}
      {!isLab && <OutlookButton name={name} />}
      {isLab && <Button icon={ScrollText} bare aria-label="Log" title="Log" onClick={() => openLog(name)} />}
      <Button icon={SquareTerminal} bare aria-label="Terminal" title="Terminal" onClick={() => openTerminal(name)} />
      {held !== null && (
        <Button icon={Route} onClick={() => openAlert(held.key)}>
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
