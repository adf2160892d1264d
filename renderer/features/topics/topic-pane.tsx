/** A topic's drawer: where its events come from, who owns it, and who gets its recent events. */
import { FileCode, Plus, Split } from 'lucide-react';
import type { ReactElement } from 'react';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { useCanChange, useHasOriginalApi, useHost } from '../../shared/app/lab-context.tsx';
import { openNewHandler, openTask, openTopic } from '../../shared/app/session.ts';
import { LinkRow, Section } from '../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { stepsInText, topicScene, type Owner } from '../../state/selectors/deliveries.ts';
import { counted, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { useNow } from '../../ui/use-now.ts';
import { VisibleRows } from '../../ui/visible-rows.tsx';
import { EventLine } from './event-line.tsx';
import { HandlerBacklog } from './handler-delivery.tsx';
import type { TopicBlock } from './topic-blocks.ts';
import type { TopicData } from './use-topic-data.ts';
import { handlerRows, isInlineTopic, isUnknown, type RecentEvent } from './who-gets-it.ts';

interface TopicPaneProps {
  readonly block: TopicBlock;
  readonly handlers: TopicData['handlers'];
  readonly events: readonly RecentEvent[];
  readonly closeButton: ReactElement;
}

export function TopicPane({ block, handlers, events, closeButton }: TopicPaneProps): ReactElement {
  const { topic, sources, hasHiddenSources, lines } = block;
  const canChange = useCanChange();
  const now = useNow(1000);
  const owners = useHost((host) => ownersInWords(topicScene(host, topic, now).owners));
  const areOriginals = useHasOriginalApi();

  return (
    <section aria-label={`Topic ${topic}`} className="flex min-h-0 flex-1 flex-col">
      <div className="flex min-h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-2.5 pl-4">
        <h2 className="min-w-0 flex-1 py-2 text-md font-semibold break-words">
          <Named text={taskOfTopic(topic) ?? topic} />
        </h2>
        {canChange && (
          <Button
            needs="change"
            icon={Plus}
            spokenName={`New handler for ${topic}`}
            onClick={() => openNewHandler(topic)}
          >
            New handler
          </Button>
        )}
        {closeButton}
      </div>
      <div tabIndex={0} className="min-h-0 flex-1 overflow-y-auto text-xs -outline-offset-2 [overflow-wrap:anywhere]">
        {lines.map((line, index) => line.origin !== 'topic' && <HandlerBacklog key={index} line={line} />)}
        <Section title="Sources">
          {isInlineTopic(topic) && <p className="mb-1 text-ink-2">To change a handler in the script, open its task.</p>}
          {hasHiddenSources && <p className="mb-1 text-ink-2">This login can’t see which scripts name this topic.</p>}
          {(!hasHiddenSources || sources?.length !== 0) && <SourceList sources={sources} />}
        </Section>
        {owners !== '' && !areOriginals && <Section title="Owners">{owners}</Section>}
        <Section title="Collected">
          <b className="num font-medium">
            {block.events === null ? 'An unknown number of events' : counted(block.events, 'event')}
          </b>{' '}
          since the last start, including repeats.
        </Section>
        {!areOriginals && (
          <Section title="Recent events, and the handlers that match them now">
            <RecentEvents block={block} handlers={handlers} events={events} />
          </Section>
        )}
      </div>
    </section>
  );
}

function SourceList({ sources }: Pick<TopicBlock, 'sources'>): ReactElement {
  if (sources === null) return <p className="text-ink-2">Not read yet</p>;
  if (sources.length === 0) return <p className="text-ink-2">No task names this topic yet.</p>;

  return (
    <ul aria-label="Sources" className="max-h-44 overflow-y-auto">
      <VisibleRows as="li" rows={sources} keyOf={({ kind, name }) => `${kind} ${name}`} rowPx={26}>
        {({ kind, name }, place) => (
          <li {...place}>
            {kind === 'task' ? (
              <LinkRow icon={FileCode} text={name} onClick={() => openTask(name)} />
            ) : (
              <LinkRow icon={Split} text={`topic ${name}`} onClick={() => openTopic(name)} />
            )}
          </li>
        )}
      </VisibleRows>
    </ul>
  );
}

function RecentEvents({ block, handlers, events }: Omit<TopicPaneProps, 'closeButton'>): ReactElement {
  if (events.length === 0)
    return <p className="text-ink-2">The app has seen none yet. History has the earlier ones.</p>;

  const rows = handlerRows(block.topic, handlers, events);
  const listReceivers = ({ context }: RecentEvent, index: number): string => {
    if (block.state.handlers === null) return 'Not read yet';

    const names = rows.flatMap(({ handler, through, receives }) => {
      const name = through.length === 0 ? handler.id : `${handler.id} of ${handler.topic}`;
      const isUndecided = context === null || [...through, handler].some(({ match }) => isUnknown(match, context));
      if (isUndecided) return `perhaps ${name}`;
      return receives[index] ? name : [];
    });
    if (isInlineTopic(block.topic)) names.unshift('The handlers in the script');
    return names.join(', ') || 'No handler';
  };

  const items = events.map((event, index) => (
    <li key={event.key}>
      <EventLine event={event} />
      <p className="pl-[18px] text-ink-2">{listReceivers(event, index)}</p>
    </li>
  ));
  return (
    <ul aria-label="Recent events" className="grid gap-2">
      {items.reverse()}
    </ul>
  );
}

function ownersInWords(owners: readonly Owner[]): string {
  const named = (role: Owner['role']): readonly string[] =>
    owners.filter((owner) => owner.role === role).map(({ name }) => name);
  const handles = named('delivers');
  const silent = named('silent');
  const doNotAnswer = `${listed(silent)} ${silent.length === 1 ? 'is' : 'are'} not responding`;
  if (owners.length === 0) return '';
  if (silent.length === owners.length) return doNotAnswer;
  const next = owners.find(({ role }) => role === 'standby' || role === 'waits');
  const stepsIn = next === undefined ? '' : `, ${next.name} ${stepsInText(next)}`;
  if (handles.length === 0) return silent.length === 0 ? counted(owners.length, 'owner') : `${doNotAnswer}${stepsIn}`;
  const who = `${listed(handles)} ${handles.length === 1 ? 'handles' : 'handle'}`;
  if (silent.length > 0) return `${who} while ${listed(silent)} ${silent.length === 1 ? 'is' : 'are'} down`;
  return `${who}${stepsIn}`;
}
