/** The details of a connection to InfluxData's Kapacitor. */
import type { ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { isEnabled, pointsPerSecond, unseenTexts } from '../../../../electron/contract/survey.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { goTo } from '../../../shared/app/session.ts';
import { ChooseInflux } from '../../../shared/backtest/influx-choice.tsx';
import { InspectorHead, Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { MemberName } from '../../../shared/text/member-name.tsx';
import { memberOf } from '../../../state/selectors/names.ts';
import { age, counted, pointRateText } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { OutlookButton } from '../failover/outlook-menu.tsx';
import { MemberProblems } from '../inspector/problem-sections.tsx';
import { ReachSection } from '../inspector/reach-section.tsx';

export function OriginalSections(): ReactElement {
  const members = useHost((host) => host.members);

  return (
    <>
      <Section title="Servers">
        <ul aria-label="Servers" className="grid grid-cols-1 gap-3">
          {members.map((member) => (
            <Server key={member.name} member={member} />
          ))}
        </ul>
      </Section>
      <UnseenSection />
    </>
  );
}

export function OriginalInspector({ name }: { readonly name: string }): ReactElement {
  const member = useHost(({ members }) => memberOf(members, name));

  return (
    <>
      <InspectorHead title="Server" />
      <Section>
        <ul>{member !== undefined && <Server member={member} />}</ul>
      </Section>
      <ReachSection name={name} />
      <MemberProblems name={name} />
      <UnseenSection />
    </>
  );
}

function Server({ member }: { readonly member: LabMember }): ReactElement {
  // The survey is what the app has read from the server's API. It is undefined until the first reading.
  const { name, process, isProtected, reason, seenAt, survey } = member;
  const isDown = process === 'unreachable';
  const startedAt = survey?.server?.startedAt ?? null;
  const rate = pointsPerSecond(survey);

  const figures = [
    survey?.server?.version,
    startedAt !== null && `up about ${age((seenAt ?? startedAt) - startedAt)}`,
    survey !== undefined && counted(survey.tasks.filter(isEnabled).length, 'task'),
    rate !== null && pointRateText(rate),
  ];

  return (
    <li className="num text-xs break-words">
      <p className="text-sm font-semibold">
        <MemberName name={name} />
      </p>
      {isDown ? (
        <p className={isProtected ? 'text-suspect' : 'text-dead'}>
          {isProtected ? reason : `Not responding. ${reason ?? ''}`}
        </p>
      ) : (
        <p className="mb-1.5 text-ink-2">{figures.filter(Boolean).join(' · ')}</p>
      )}
      {!isDown && survey !== undefined && <OutlookButton name={name} />}
    </li>
  );
}

function UnseenSection(): ReactElement {
  const surveys = useHost((host) => host.members).flatMap(({ survey }) => survey ?? []);
  return (
    <Section title="What can’t be seen from here">
      <ul className="flex flex-col gap-1.5 text-xs break-words text-ink-2">
        {unseenTexts(surveys).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <div className="mt-2 flex flex-wrap gap-2">
        <Button onClick={() => goTo('configuration')}>Test a service</Button>
        {surveys.some(({ influxError }) => influxError !== null) && <ChooseInflux />}
      </div>
    </Section>
  );
}
