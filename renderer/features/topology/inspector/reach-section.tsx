/** How this computer reaches one member of a connection. The checks are folded while they pass. */
import { RefreshCw } from 'lucide-react';
import type { ReactElement } from 'react';
import { shellWord } from '../../../../electron/contract/shell-word.ts';
import type { HostState } from '../../../../electron/contract/state.ts';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { reportMs, reportText, StepTable } from '../../../shared/connections/ladder.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { withoutSecret } from '../../../state/selectors/commands.ts';
import { memberOf } from '../../../state/selectors/names.ts';
import { age, measured } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyButton, CopyCommand } from '../../../ui/copy-button.tsx';
import { Fold } from '../../../ui/fold.tsx';
import { useNow } from '../../../ui/use-now.ts';

export function ReachSection({ name }: { readonly name: string }): ReactElement | null {
  const connection = useHost((host) => host.connection);
  const member = useHost(({ members }) => memberOf(members, name));
  const now = useNow(1000);

  const reach = connection?.reach.find((candidate) => candidate.member === name);
  if (connection === null || reach === undefined || reach.report === null) return null;

  const { url, report, nextTryAt } = reach;
  const checks = <Checks connection={connection} url={url} report={report} />;

  // `cause` explains why a check has failed.
  const havePassed = report.cause === null;

  if (havePassed) {
    const note = member?.process === 'running' && `passed in ${measured(reportMs(report))}`;
    return (
      <Section className="py-1!">
        <Fold summary="Connection checks" note={note}>
          {checks}
        </Fold>
      </Section>
    );
  }

  const seenAt = member?.seenAt ?? null;
  const retryNote = nextTryAt !== null && nextTryAt > now && `retrying in ${age(nextTryAt - now)}`;

  return (
    <>
      <Section title="From this computer" note={retryNote}>
        <p className="mb-2 text-xs font-semibold break-words">{report.cause}</p>
        {checks}
      </Section>
      <Section>
        <dl className="grid grid-cols-[108px_1fr] text-xs [&_dt]:text-ink-3">
          <dt>Last response</dt>
          <dd className="num">{seenAt === null ? 'never' : `${age(now - seenAt)} ago`}</dd>
        </dl>
      </Section>
    </>
  );
}

interface ChecksProps {
  readonly connection: NonNullable<HostState['connection']>;
  readonly url: string;
  readonly report: Parameters<typeof reportText>[0];
}

/** The result of each check, the route to the member, and the buttons to try again or to pass the result on. */
function Checks({ connection, url, report }: ChecksProps): ReactElement {
  const { bridge } = useLab();
  const { login, user, ca, certificate, tunnel, skipVerify } = connection.settings;

  const loginText = { none: 'No login.', password: `User ${user ?? ''}.`, token: 'Token login.' }[login];
  const routeText = tunnel === null ? 'Direct connection.' : `SSH tunnel via ${tunnel.host}.`;

  // The command is offered only where it works as it stands.
  const needsOnlyUrl = login === 'none' && ca === null && certificate === null && tunnel === null;
  const hasMemberList = !connection.lacks.includes('members');
  const hasCommand = needsOnlyUrl && hasMemberList;
  const command = `kapacitorctl member list -url ${shellWord(withoutSecret(url))}`;

  return (
    <div className="grid grid-cols-1 gap-2 text-xs">
      <StepTable report={report} />
      <p className="break-words text-ink-3">
        <span className="mono block">{withoutSecret(url)}</span> {loginText} {ca !== null && 'Private CA.'} {routeText}
      </p>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <Button icon={RefreshCw} onClick={async () => void (await bridge.request('connection.probe', null))}>
          Try now
        </Button>
        <CopyButton label="Copy report" text={reportText(report)} className="gap-1.5">
          Copy report
        </CopyButton>
        {hasCommand && <CopyCommand line={skipVerify ? `${command} -skipVerify` : command} />}
      </div>
    </div>
  );
}
