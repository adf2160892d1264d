/** Shows the latest connection test for one member of a remote cluster, and what is known about that member. */
import { PanelRightClose, RefreshCw } from 'lucide-react';
import type { ReactElement } from 'react';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import type { ConnectionState, HostState } from '../../../electron/contract/state.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { Section } from '../../shared/screen/inspector-parts.tsx';
import { useLab } from '../../shared/app/lab-context.tsx';
import { reportText, StepTable } from '../../shared/connections/ladder.tsx';
import { withoutSecret } from '../../state/selectors/commands.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { ranksOf } from '../../state/selectors/topics.ts';
import { age, counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton, CopyCommand } from '../../ui/copy-button.tsx';

interface ReachInspectorProps {
  readonly host: HostState;
  readonly reach: ConnectionState['reach'][number];
  readonly now: number;
  readonly onClose: () => void;
}

export function ReachInspector({ host, reach, now, onClose }: ReachInspectorProps): ReactElement {
  const { member: name, url, report, nextTryAt } = reach;
  const { bridge } = useLab();
  const { isNarrow } = useFrame();
  const member = memberOf(host.members, name);
  const seenAt = member?.seenAt ?? null;
  const isUp = member?.process === 'running';
  const firstOwnerOf = host.topics.filter((topic) => ranksOf(host, topic)[name] === 0).length;
  return (
    <aside
      data-region="inspector"
      aria-label="Inspector"
      className={classes(
        'w-(--kl-w-inspector) shrink-0 overflow-y-auto bg-raised text-xs',
        isNarrow ? 'appear absolute inset-y-0 right-0 z-20 shadow-menu' : 'border-l border-line-1',
      )}
    >
      <Section>
        <div className="flex items-center justify-between gap-2">
          <h2 className="truncate text-md font-semibold">{name}</h2>
          <Button
            look="ghost"
            bare
            icon={PanelRightClose}
            iconSize={16}
            aria-label="Close inspector"
            onClick={onClose}
          />
        </div>
        <p className="mono break-all text-ink-3">{url}</p>
      </Section>
      {report !== null && (
        <Section title="Connection checks" note={<CopyButton label="Copy report" text={reportText(report)} />}>
          <StepTable report={report} />
          {report.cause !== null && <p className="mt-2 text-ink-2">{report.cause}</p>}
        </Section>
      )}
      {nextTryAt !== null && (
        <Section title="Next attempt" note={nextTryAt > now ? `in ${age(nextTryAt - now)}` : 'now'}>
          <Button icon={RefreshCw} onClick={async () => void (await bridge.request('connection.probe', null))}>
            Try now
          </Button>
        </Section>
      )}
      <Section
        title={isUp ? 'Details' : 'Last known state'}
        note={isUp || seenAt === null ? undefined : <span className="text-suspect">{age(now - seenAt)} old</span>}
      >
        <dl className="grid grid-cols-[92px_1fr] gap-y-[5px] [&_dt]:text-ink-3">
          <dt>Member ID</dt>
          <dd className="mono break-all">{member?.id ?? 'unknown'}</dd>
          <dt>Version</dt>
          <dd>{report?.version ?? 'unknown'}</dd>
          {host.topics.some(({ owners }) => owners.length > 0) && (
            <>
              <dt>First owner of</dt>
              <dd>{counted(firstOwnerOf, 'topic')}</dd>
            </>
          )}
        </dl>
      </Section>
      {host.connection !== null && <FromTerminal connection={host.connection} url={url} />}
    </aside>
  );
}

function FromTerminal({
  connection,
  url,
}: {
  readonly connection: ConnectionState;
  readonly url: string;
}): ReactElement | null {
  if (connection.lacks.includes('members')) return null;
  const { login, ca, certificate, tunnel, skipVerify } = connection.settings;
  const isPlain = login === 'none' && ca === null && certificate === null && tunnel === null;
  return (
    <Section>
      <CopyCommand
        line={`kapacitorctl member list -url ${shellWord(withoutSecret(url))}${skipVerify ? ' -skipVerify' : ''}`}
      />
      {!isPlain && (
        <p className="mt-2 text-ink-3">
          The command lists the members. It doesn’t use the saved login, certificates or SSH tunnel.
        </p>
      )}
    </Section>
  );
}
