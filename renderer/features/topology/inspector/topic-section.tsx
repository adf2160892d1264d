/** The inspector section for the topic on the map: who owns it, and what each owner does with an alert. */
import type { ReactElement, ReactNode } from 'react';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { select, useSession } from '../../../shared/app/session.ts';
import { useTopicScene } from '../../../shared/map/use-topic-scene.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { stepsInText, type Owner } from '../../../state/selectors/deliveries.ts';
import { shownTopic } from '../../../state/selectors/topics.ts';
import { duration, inWords, rankWord } from '../../../state/selectors/words.ts';
import { RoundFigure } from '../../../ui/chip.tsx';

/** If the cluster has more members than this, the members that don't own the topic are summarised in one line. */
const manyMembers = 4;

export function TopicSection(): ReactElement | null {
  const host = useWorld((world) => world.host);
  const wanted = useSession((state) => state.topic);
  const { owners } = useTopicScene();
  const topic = host === null ? null : shownTopic(host, wanted);
  if (host === null || topic === null) return null;

  const isScriptTopic = taskOfTopic(topic.topic) !== undefined;
  if (isScriptTopic)
    return (
      <Section title="Handlers in the script">
        <p className="text-xs text-ink-2">This rule has no owners. Each member that runs it sends its alerts.</p>
      </Section>
    );

  const names = host.members.map(({ name }) => name);
  const publishers = names.filter((name) => !owners.some((owner) => owner.name === name));

  return (
    <Section title={`Topic ${topic.topic}`}>
      <ul className="flex flex-col gap-1.5">
        {owners.map((owner) => (
          <OwnerLine key={owner.name} name={owner.name} rank={owner.rank}>
            <OwnerDuty owner={owner} />
          </OwnerLine>
        ))}
        <Publishers names={publishers} isSummarised={publishers.length + owners.length > manyMembers} />
      </ul>
    </Section>
  );
}

/** The members that don't own the topic. */
function Publishers({
  names,
  isSummarised,
}: {
  readonly names: readonly string[];
  readonly isSummarised: boolean;
}): ReactNode {
  if (isSummarised) {
    return (
      <li className="flex items-center gap-2 text-xs text-ink-3">
        <RoundFigure isHollow>–</RoundFigure>
        {inWords(names.length)} others
        <span className="ml-auto">publish only</span>
      </li>
    );
  }

  return names.map((name) => (
    <OwnerLine key={name} name={name} rank={null}>
      publishes only
    </OwnerLine>
  ));
}

function OwnerDuty({ owner }: { readonly owner: Owner }): ReactElement {
  const { rank, role, tookOver } = owner;
  if (role === 'idle') return <>no handlers</>;
  if (role === 'silent') return <span className="text-suspect">silent</span>;
  if (owner.isRefused) return <span className="text-fault">does not get through</span>;
  if (tookOver !== null) return <b className="font-[550] text-ink-1">took over</b>;
  if (role === 'waits' && owner.turnAfterMs !== null) return <>waits {duration(owner.turnAfterMs)}, then steps in</>;
  return <>{rank === 0 ? 'handles first' : stepsInText(owner)}</>;
}

interface OwnerLineProps {
  readonly name: string;
  /** Null for a member that is no owner. */
  readonly rank: number | null;
  readonly children: ReactNode;
}

function OwnerLine({ name, rank, children }: OwnerLineProps): ReactElement {
  return (
    <li className={`flex items-center gap-2 text-xs ${rank === null ? 'text-ink-3' : ''}`}>
      <RoundFigure isHollow={rank === null}>{rank === null ? '–' : rankWord(rank)}</RoundFigure>
      <button
        type="button"
        onClick={() => select({ kind: 'member', name })}
        className={rank === null ? 'hover:underline' : 'font-[550] hover:underline'}
      >
        <Named text={name} />
      </button>
      <span className={`ml-auto ${rank === null ? '' : 'text-ink-2'}`}>{children}</span>
    </li>
  );
}
