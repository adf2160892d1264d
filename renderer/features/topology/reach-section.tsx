/** How this computer reaches one member of a connection. The checks are folded while they pass. */
import { RefreshCw } from 'lucide-react';
import type { ReactElement } from 'react';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { reportMs, reportText, StepTable } from '../../shared/connections/ladder.tsx';
import { Section } from '../../shared/screen/inspector-parts.tsx';
import { withoutSecret } from '../../state/selectors/commands.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { age, measured } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CopyButton, CopyCommand } from '../../ui/copy-button.tsx';
import { Fold } from '../../ui/fold.tsx';
import { useNow } from '../../ui/use-now.ts';

export function ReachSection({ name }: { readonly name: string }): ReactElement | null {
  const { bridge } = useLab();
  const connection = useHost((host) => host.connection);
  const member = useHost(({ members }) => memberOf(members, name));
  const now = useNow(1000);
  const { url = '', report = null, nextTryAt = null } = connection?.reach.find((one) => one.member === name) ?? {};
  if (connection === null || report === null) return null;

  const { login, user, ca, certificate, tunnel, skipVerify } = connection.settings;
  const logins = { none: 'No login.', password: `User ${user ?? ''}.`, token: 'Token login.' };
  const isPlain = login === 'none' && ca === null && certificate === null && tunnel === null;
  const command = `kapacitorctl member list -url ${shellWord(withoutSecret(url))}`;

  const checks = (
    <div className="grid grid-cols-1 gap-2 text-xs">
      <StepTable report={report} />
      <p className="break-words text-ink-3">
        <span className="mono block">{withoutSecret(url)}</span> {logins[login]} {ca !== null && 'Private CA.'}{' '}
        {tunnel === null ? 'Direct connection.' : `SSH tunnel via ${tunnel.host}.`}
      </p>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <Button icon={RefreshCw} onClick={async () => void (await bridge.request('connection.probe', null))}>
          Try now
        </Button>
        <CopyButton label="Copy report" text={reportText(report)} className="gap-1.5">
          Copy report
        </CopyButton>
        {isPlain && !connection.lacks.includes('members') && (
          <CopyCommand line={skipVerify ? `${command} -skipVerify` : command} />
        )}
      </div>
    </div>
  );

  if (report.cause === null)
    return (
      <Section className="py-1!">
        <Fold
          summary="Connection checks"
          note={member?.process === 'running' && `passed in ${measured(reportMs(report))}`}
        >
          {checks}
        </Fold>
      </Section>
    );

  const seenAt = member?.seenAt ?? null;
  return (
    <>
      <Section
        title="From this computer"
        note={nextTryAt !== null && nextTryAt > now && `retrying in ${age(nextTryAt - now)}`}
      >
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
