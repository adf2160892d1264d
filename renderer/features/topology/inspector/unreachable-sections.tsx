/** What the inspector shows when no member of a connected cluster responds. The members may still be running. */
import { RefreshCw } from 'lucide-react';
import type { ReactElement } from 'react';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { Ladder, reportText } from '../../../shared/connections/ladder.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { age } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { useNow } from '../../../ui/use-now.ts';

export function UnreachableSections(): ReactElement {
  const { bridge } = useLab();
  // For each member: the `report` of its last connection checks, if they have run, and when they run again.
  const reach = useHost((host) => host.connection?.reach) ?? [];
  const now = useNow(1000);

  const causes = [...new Set(reach.flatMap(({ report }) => report?.cause ?? []))];
  const retryTimes = reach.flatMap(({ nextTryAt }) => nextTryAt ?? []);
  const retryNote = retryTimes.length > 0 && `retrying in ${age(Math.min(...retryTimes) - now)}`;
  const reportTexts = reach.flatMap(({ report }) => (report === null ? [] : reportText(report)));

  return (
    <>
      {causes.length > 0 && (
        <Section title="Likely cause">
          <div className="flex flex-col items-start gap-2 text-xs">
            {causes.map((cause) => (
              <p key={cause}>{cause}</p>
            ))}
            <p className="text-ink-2">The cluster may still be running and sending alerts.</p>
            <Button icon={RefreshCw} onClick={async () => void (await bridge.request('connection.probe', null))}>
              Try now
            </Button>
          </div>
        </Section>
      )}
      <Section
        title="Connection checks"
        note={
          <span className="flex items-center gap-1">
            {retryNote}
            {reportTexts.length > 0 && <CopyButton label="Copy report" text={reportTexts.join('\n\n')} />}
          </span>
        }
      >
        <ul className="flex flex-col gap-2">
          {reach.map(({ member, report }) => (
            <li key={member}>
              <b className="text-xs font-[550]">
                <Named text={member} />
              </b>
              <Ladder report={report} />
            </li>
          ))}
        </ul>
      </Section>
    </>
  );
}
