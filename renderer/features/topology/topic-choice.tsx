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

/** Whether the map shows all topics. Originals have no owners to show, and the past has no scripts and handlers. */
export function useIsOverview(): boolean {
  const isTopicOnMap = useSession((state) => state.isTopicOnMap);
  const hasOverview = useHasOverview();
  return useAreOriginals() || (hasOverview && !isTopicOnMap);
}

function useHasOverview(): boolean {
  const isPast = useIsPast();
  return !useIsLab() && !isPast;
}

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
  const wanted = useSession((state) => state.topic);
  return useWorld(({ host }) => (host === null ? null : (shownTopic(host, wanted)?.topic ?? null)));
}

/**
 * If the user has not chosen a topic, the map shows a default one. Once that topic has handlers, this hook stores it as
 * the user's choice, so that a topic that appears later can't replace it on the map.
 */
function usePinDefaultTopic(): void {
  const wanted = useSession((state) => state.topic);
  const [scriptTopic = null] = use(ShownReceivers)?.scripts ?? [];

  const defaultTopic = useWorld(({ host }) => {
    if (host === null || wanted !== null) return null;
    if (host.topics.length === 0) return scriptTopic;

    const first = shownTopic(host, null);
    return first !== null && first.handlers > 0 ? first.topic : null;
  });

  useEffect(() => {
    if (defaultTopic !== null) session.setState({ topic: defaultTopic });
  }, [defaultTopic]);
}

/** A script's own topic is called after its rule, unless that rule has several in `byTask`. */
function topicLabel(topic: string, byTask?: ReadonlyMap<string, readonly string[]>): string {
  const task = taskOfTopic(topic);
  if (task === undefined) return topic;

  const hasSeveral = byTask?.get(task)?.some((other) => other !== topic) === true;
  if (!hasSeveral) return `rule ${task}`;

  const node = topic.slice(topic.lastIndexOf(':') + 1);
  return `rule ${task}, ${node}`;
}

function TopicMenu({ name, trigger }: { readonly name: string | null; readonly trigger: ReactElement }): ReactElement {
  const shared = useWorld((world) => world.host?.topics ?? []);
  const scriptTopics = use(ShownReceivers)?.scripts ?? [];
  const topics = [...shared.map(({ topic }) => topic), ...scriptTopics];
  const withRuleNames = useRuleNames(topics.some(mentionsRule));
  const [isOpen, setOpen] = useState(false);

  // There may be thousands, and the map renders often.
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
