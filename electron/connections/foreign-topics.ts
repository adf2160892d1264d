/**
 * Lists the topics of members that lack the `/cluster` API routes, such as Kapacitor 1.5.4 servers. Each such member
 * has its own topics, which have no owners. The list therefore merges all members' topics and shows the worst level for
 * each.
 */
import { z } from 'zod';
import { levelOf } from '../watch/alert-log.ts';
import { jsonOf } from '../watch/http-call.ts';
import type { MemberClient } from '../watch/member-client.ts';
import type { LevelName, TopicOwners } from '../contract/state.ts';

const topics = z.object({ topics: z.array(z.object({ id: z.string(), level: z.string() })) });
const levels: readonly LevelName[] = ['OK', 'INFO', 'WARNING', 'CRITICAL'];

export class ForeignTopics {
  private readonly levelsOf = new Map<string, ReadonlyMap<string, LevelName>>();

  /** Reads one member's topics. If the member does not respond, its last list is kept. */
  async read(name: string, client: MemberClient): Promise<void> {
    const answer = await client.request('/alerts/topics', { timeoutMs: 2_000 });
    const json = answer.ok ? jsonOf(answer.value) : answer;
    const read = topics.safeParse(json.ok ? json.value : null);
    if (read.success) this.levelsOf.set(name, new Map(read.data.topics.map(({ id, level }) => [id, levelOf(level)])));
  }

  forget(name: string): void {
    this.levelsOf.delete(name);
  }

  get all(): TopicOwners[] {
    const worst = new Map<string, LevelName>();
    for (const [topic, level] of [...this.levelsOf.values()].flatMap((own) => [...own])) {
      const known = worst.get(topic) ?? 'OK';
      worst.set(topic, levels.indexOf(level) > levels.indexOf(known) ? level : known);
    }
    return Array.from(worst, ([topic, level]) => ({ topic, level, owners: [], pending: 0, handlers: 0 })).toSorted(
      (a, b) => (a.topic < b.topic ? -1 : 1),
    );
  }
}
