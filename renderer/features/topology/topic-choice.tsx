/**
 * Selects the topic whose owners are shown on the map. The selector is in the header, or in the middle of the map when
 * there are many members.
 */
import { ChevronDown, Split } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { grouped } from '../../../member/base/values/grouped.ts';
import { mentionsRule } from '../../../member/base/rules/rule-name.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { useWorld } from '../../shared/app/lab-context.tsx';
import { session } from '../../shared/app/session.ts';
import { Named, useRuleNames } from '../../shared/tasks/rule-names.tsx';
import type { Point } from '../../state/layout/map-geometry.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { useHasOverview, useIsOverview, usePinDefaultTopic, useScriptTopics, useTopic } from './use-topic.ts';

const allTopics = 'All topics';

/** The selector in the header. A cluster without topics has none. */
export function TopicChoice(): ReactElement | null {
  const topic = useTopic();
  const isOverview = useIsOverview();
  usePinDefaultTopic();
  if (topic === null) return null;

  return (
    <TopicMenu
      checkedTopic={isOverview ? null : topic}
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
            <Named text={isOverview ? allTopics : topicLabel(topic)} />
            <Icon of={ChevronDown} size={13} />
          </Spoken>
        </button>
      }
    />
  );
}

/** The label in the middle of the circle, where the lines from the topic's owners meet. */
export function TopicHub({ at, sender }: { readonly at: Point; readonly sender: string | null }): ReactElement | null {
  const topic = useTopic();
  if (topic === null) return null;

  const spoken = sender === null ? `Topic ${topic}` : `Topic ${topic}, delivered by ${sender}`;

  return (
    <div className="absolute -translate-x-1/2 -translate-y-1/2" style={{ left: at.x, top: at.y }}>
      <TopicMenu
        checkedTopic={topic}
        trigger={
          <button
            type="button"
            className="flex h-8 items-center gap-[7px] rounded-full bg-overlay px-3 font-semibold shadow-line-ctl hover:bg-press"
          >
            <Spoken name={spoken}>
              <Icon of={Split} size={14} className="text-ink-2" />
              <Named text={topicLabel(topic)} />
            </Spoken>
          </button>
        }
      />
    </div>
  );
}

/**
 * The handlers in a script have a topic of their own, `main:TASK:NODE`, which is called after its rule. If that rule
 * has several topics in `topicsByTask`, the node is named too.
 */
function topicLabel(topic: string, topicsByTask?: ReadonlyMap<string, readonly string[]>): string {
  const task = taskOfTopic(topic);
  if (task === undefined) return topic;

  const hasSeveral = topicsByTask?.get(task)?.some((other) => other !== topic) === true;
  if (!hasSeveral) return `rule ${task}`;

  const node = topic.slice(topic.lastIndexOf(':') + 1);
  return `rule ${task}, ${node}`;
}

interface TopicMenuProps {
  /** Null for *All topics*. */
  readonly checkedTopic: string | null;
  readonly trigger: ReactElement;
}

function TopicMenu({ checkedTopic, trigger }: TopicMenuProps): ReactElement {
  const sharedTopics = useWorld((world) => world.host?.topics ?? []);
  const scriptTopics = useScriptTopics();
  const topics = [...sharedTopics.map(({ topic }) => topic), ...scriptTopics];

  // Replaces the generated IDs of Chronograf's rules by their names, which are read only if a topic has such an ID.
  const withRuleNames = useRuleNames(topics.some(mentionsRule));
  const [isOpen, setOpen] = useState(false);

  // A closed menu gets no items, because there may be thousands of topics, and the map renders often.
  const menuTopics = isOpen ? topics : [];
  const topicsByTask = grouped(menuTopics, (topic) => taskOfTopic(topic) ?? '');

  const items = menuTopics
    .map((topic) => ({
      id: topic,
      name: withRuleNames(topicLabel(topic, topicsByTask)),
      isChecked: topic === checkedTopic,
      run: () => session.setState({ topic, isTopicOnMap: true }),
    }))
    .sort((a, b) => a.name.localeCompare(b.name));

  const overview = {
    name: allTopics,
    isChecked: checkedTopic === null,
    run: () => session.setState({ isTopicOnMap: false }),
  };
  const groups = useHasOverview() ? [[overview], items] : [items];

  return <ButtonMenu label="Topic shown" groups={groups} trigger={trigger} isOpen={isOpen} onOpenChange={setOpen} />;
}
