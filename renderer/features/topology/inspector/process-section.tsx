/** The inspector section for a member’s process: its addresses, release, load and uptime. */
import type { ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { withoutSecret } from '../../../state/selectors/commands.ts';
import { age, bytes, dayAndTime, finePercent } from '../../../state/selectors/words.ts';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { useNow } from '../../../ui/use-now.ts';

export function ProcessSection({
  member,
  release,
}: {
  readonly member: LabMember;
  readonly release: string | null;
}): ReactElement {
  const now = useNow(1000);
  const report = member.process === 'running' ? member.report : null;

  // A lab measures its own processes. A connection has only the member's report.
  const load = useHost(({ processes }) => processes.find(({ name }) => name === member.name));
  const { cpu = null, memoryBytes = null } = load ?? report ?? {};

  // In a connection, `processSince` is only when the app first reached the member.
  const isLab = useIsLab();
  const since = isLab ? member.processSince : (report?.startedAt ?? null);

  const addresses = [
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
        {addresses.map(([label, address]) => (
          <div key={label} className="contents">
            <dt className="text-ink-3">{label}</dt>
            <dd className="flex items-center text-ink-2">
              <span className="mono overflow-hidden text-ellipsis whitespace-nowrap">{withoutSecret(address)}</span>
              <CopyButton
                label={`Copy ${label} address of ${member.name}`}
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
