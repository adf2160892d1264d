/**
 * Lists the topics of members that lack the `/cluster` API routes, such as Kapacitor 1.5.4 servers. Each such member
 * has its own topics, which have no owners. The list therefore merges all members' topics and shows the worst level for
 * each.
 */
import type { ApiClient } from '../../member/api/client.ts';
import { listTopics } from '../../member/api/routes/topics.ts';
import { levelOf } from '../watch/alert-log.ts';
import { quickRead } from '../watch/cluster-watch.ts';
import type { LevelName, TopicOwners } from '../contract/state.ts';

const levels: readonly LevelName[] = ['OK', 'INFO', 'WARNING', 'CRITICAL'];

export class ForeignTopics {
  private readonly levelsByMember = new Map<string, ReadonlyMap<string, LevelName>>();

  /** Reads one member's topics. If the member does not respond, its last list is kept. */
  async read(name: string, api: ApiClient): Promise<void> {
    const list = await api.send(listTopics, quickRead);
    if (!list.ok) return;

    const topicLevels = new Map(list.value.topics.map(({ id, level }) => [id, levelOf(level)]));
    this.levelsByMember.set(name, topicLevels);
  }

  forget(name: string): void {
    this.levelsByMember.delete(name);
  }

  /** The topics of all members, sorted by name. */
  merged(): TopicOwners[] {
    const worst = new Map<string, LevelName>();
    for (const topicLevels of this.levelsByMember.values()) {
      for (const [topic, level] of topicLevels) {
        const worstSoFar = worst.get(topic) ?? 'OK';
        if (levels.indexOf(level) >= levels.indexOf(worstSoFar)) worst.set(topic, level);
      }
    }

    const topics = Array.from(worst, ([topic, level]) => ({ topic, level, owners: [], pending: 0, handlers: 0 }));
    return topics.sort((a, b) => (a.topic < b.topic ? -1 : 1));
  }
}
