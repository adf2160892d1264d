/** Whether a service works, as far as its deliveries and the latest test show. */
import { problemEvidence } from '../../../../electron/contract/verdict/report-sentences.ts';
import { Check } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { DeliverySummary } from '../../../shared/alerts/delivery-summary.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import type { Service } from '../../../shared/services/member-values.ts';
import { testWords } from '../../../shared/services/service-test.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { VerdictGlyph } from '../../../shared/verdict/verdict-glyph.tsx';
import { listed, hourMinute } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { TestResult } from './test-button.tsx';
import { influxOutage, worstDelivery, type ServiceUses } from './use-service-uses.ts';

interface ServiceStatusProps {
  readonly service: Service;
  readonly uses: ServiceUses;
  readonly test: TestResult | undefined;
}

export function ServiceStatus({ service, uses, test }: ServiceStatusProps): ReactElement {
  const outage = useVerdict(({ problems }) => influxOutage(service, problems));
  const worst = worstDelivery(uses.of(service));
  const isQuiet = outage === undefined && worst === undefined && test === undefined;

  return (
    <div role="status" className="col-span-full grid grid-cols-1 gap-1.5 break-words text-ink-2">
      {outage !== undefined && (
        <Line isGood={false} error={problemEvidence(outage)}>
          It can’t be reached from {listed(outage.members)}
        </Line>
      )}
      {worst !== undefined && <DeliverySummary line={worst} isKnown />}
      {test !== undefined && <TestLine service={service} test={test} />}
      {isQuiet && <Quiet service={service} uses={uses} />}
      {service.lacking.length > 0 && (
        <p className="text-suspect">
          Missing on {listed(service.lacking)}. To add it there, save a change on all members.
        </p>
      )}
    </div>
  );
}

function TestLine({ service, test }: { readonly service: Service; readonly test: TestResult }): ReactElement {
  const where = `on ${test.member} at ${hourMinute(test.at)}`;
  if (test.error === null)
    return (
      <Line isGood>
        Tested {where}. {testWords(service).good}
      </Line>
    );

  return (
    <Line isGood={false} error={test.error}>
      <b className="font-[550] text-dead">The test failed</b> {where}
    </Line>
  );
}

/** A minute without a point is normal for no collector. */
const freshMs = 60_000;

function Quiet({ service, uses }: Omit<ServiceStatusProps, 'test'>): ReactElement {
  const members = useHost((host) => host.members);
  const getsData = members.every(({ process, report, seenAt }) => {
    const lastPointAt = report?.lastPointAt ?? null;
    return process === 'running' && lastPointAt !== null && (seenAt ?? Infinity) - lastPointAt < freshMs;
  });

  if (service.state !== 'in use') return <p>Not in use</p>;
  if (service.section === 'influxdb' && getsData) return <Line isGood>Data reaches every member</Line>;
  if (uses.knowsDeliveries && uses.of(service).length > 0) return <Line isGood>Nothing is waiting to be sent</Line>;
  return <p>Only a test shows whether it works.</p>;
}

function Line({
  isGood,
  error = '',
  children,
}: {
  readonly isGood: boolean;
  readonly error?: string;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <>
      <p className="flex gap-1.5">
        <span className="flex h-5 items-center">
          {isGood ? <Icon of={Check} size={14} className="text-alive" /> : <VerdictGlyph of="failing" size={14} />}
        </span>
        <span className="min-w-0">{children}</span>
      </p>
      {error !== '' && (
        <p className="mt-1 max-h-24 overflow-y-auto rounded-sm bg-sunken px-2 py-1 font-mono text-xs shadow-line-1 select-text">
          {error}
        </p>
      )}
    </>
  );
}
