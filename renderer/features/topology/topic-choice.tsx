/**
 * Selects the topic whose owners are shown on the map. The selector is in the header, or in the middle of the map when
 * there are many members.
 */
import { ChevronDown, Split } from 'lucide-react';
import { use, useEffect, useState, type ReactElement } from 'react';
import { grouped } from '../../../member/base/grouped.ts';
import { mentionsRule } from '../../../member/base/rule-name.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import { useAreOriginals, useIsLab, useIsPast, useWorld } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { Named, useRuleNames } from '../../shared/tasks/rule-names.tsx';
import type { Point } from '../../state/layout/map-geometry.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { ShownReceivers } from './shown-receivers.ts';

const allTopics = 'All topics';

/** Whether the map shows all topics at once, instead of the owners of one topic. */
export function useIsOverview(): boolean {
  const isTopicOnMap = useSession((state) => state.isTopicOnMap);
  const hasOverview = useHasOverview();
  const areOriginals = useAreOriginals();

  // Originals have no owners, so the overview is their only map.
  if (areOriginals) return true;
  return hasOverview && !isTopicOnMap;
}

/** Only a connection offers the overview, and only live, because the past has no scripts and handlers. */
function useHasOverview(): boolean {
  const isPast = useIsPast();
  const isLab = useIsLab();
  return !isLab && !isPast;
}

/** The selector in the header. A cluster without topics has none. */
export function TopicChoice(): ReactElement | null {
  const name = useTopic();
  const isOverview = useIsOverview();
  usePinDefaultTopic();
  if (name === null) return null;

  return (
    <TopicMenu
      name={isOverview ? null : name}
      trigger={
        <button
          type="button"
          className={classes(
            'flex items-center gap-2 rounded-sm bg-raised px-2.5 font-medium !leading-normal text-ink-1',
            'shadow-line hover:bg-overlay',
          )}
        >
          <Spoken name="Topic shown">
            <Icon of={Split} size={13} />
            <Named text={isOverview ? allTopics : topicLabel(name)} />
            <Icon of={ChevronDown} size={13} />
          </Spoken>
        </button>
      }
    />
  );
}

/** The label in the middle of the circle, where the lines from the topic's owners meet. */
export function TopicHub({ at, sender }: { readonly at: Point; readonly sender: string | null }): ReactElement | null {
  const name = useTopic();
  if (name === null) return null;

  const spoken = sender === null ? `Topic ${name}` : `Topic ${name}, delivered by ${sender}`;

  return (
    <div className="absolute -translate-x-1/2 -translate-y-1/2" style={{ left: at.x, top: at.y }}>
      <TopicMenu
        name={name}
        trigger={
          <button
            type="button"
            className="flex h-8 items-center gap-[7px] rounded-full bg-overlay px-3 font-semibold shadow-line-ctl hover:bg-press"
          >
            <Spoken name={spoken}>
              <Icon of={Split} size={14} className="text-ink-2" />
              <Named text={topicLabel(name)} />
            </Spoken>
          </button>
        }
      />
    </div>
  );
}

/** The topic that the map shows: the user’s choice, or else a default. */
export function useTopic(): string | null {
  const chosenTopic = useSession((state) => state.topic);
  return useWorld(({ host }) => (host === null ? null : (shownTopic(host, chosenTopic)?.topic ?? null)));
}

/**
 * If the user has not chosen a topic, the map shows a default one. This hook stores it as the user's choice, so that
 * a topic that appears later can't replace it on the map.
 */
function usePinDefaultTopic(): void {
  const chosenTopic = useSession((state) => state.topic);
  const [firstScriptTopic = null] = useScriptTopics();

  const topicToPin = useWorld(({ host }) => {
    if (host === null || chosenTopic !== null) return null;

    const hasSharedTopics = host.topics.length > 0;
    if (!hasSharedTopics) return firstScriptTopic;

    // A topic without handlers is not worth keeping on the map.
    const first = shownTopic(host, null);
    return first !== null && first.handlers > 0 ? first.topic : null;
  });

  useEffect(() => {
    if (topicToPin !== null) session.setState({ topic: topicToPin });
  }, [topicToPin]);
}

/**
 * An alert node with handlers in its script has a topic of its own, `main:TASK:NODE`, which no other member shares.
 */
function useScriptTopics(): readonly string[] {
  return use(ShownReceivers)?.scripts ?? [];
}

/** A script's own topic is called after its rule. If that rule has several in `byTask`, the node is named too. */
function topicLabel(topic: string, byTask?: ReadonlyMap<string, readonly string[]>): string {
  const task = taskOfTopic(topic);
  if (task === undefined) return topic;

  const hasSeveral = byTask?.get(task)?.some((other) => other !== topic) === true;
  if (!hasSeveral) return `rule ${task}`;

  const node = topic.slice(topic.lastIndexOf(':') + 1);
  return `rule ${task}, ${node}`;
}

/** `name` is the checked topic, or null for *All topics*. */
function TopicMenu({ name, trigger }: { readonly name: string | null; readonly trigger: ReactElement }): ReactElement {
  const shared = useWorld((world) => world.host?.topics ?? []);
  const scriptTopics = useScriptTopics();
  const topics = [...shared.map(({ topic }) => topic), ...scriptTopics];

  // Replaces the generated IDs of Chronograf's rules by their names, which are read only if a topic has such an ID.
  const withRuleNames = useRuleNames(topics.some(mentionsRule));
  const [isOpen, setOpen] = useState(false);

  // A closed menu gets no items, because there may be thousands of topics, and the map renders often.
  const menuTopics = isOpen ? topics : [];
  const byTask = grouped(menuTopics, (topic) => taskOfTopic(topic) ?? '');

  const items = menuTopics
    .map((topic) => ({
      id: topic,
      name: withRuleNames(topicLabel(topic, byTask)),
      isChecked: topic === name,
      run: () => session.setState({ topic, isTopicOnMap: true }),
    }))
    .sort((a, b) => a.name.localeCompare(b.name));

  const overview = { name: allTopics, isChecked: name === null, run: () => session.setState({ isTopicOnMap: false }) };
  const groups = useHasOverview() ? [[overview], items] : [items];

  return <ButtonMenu label="Topic shown" groups={groups} trigger={trigger} isOpen={isOpen} onOpenChange={setOpen} />;
}
