/**
 * Members that differ in one task, one template and one option, for tests and screenshots. They can be brought into
 * sync.
 */
import { itemName, itemsToAlign, unreviewedItems } from '../../electron/contract/alignment.ts';
import type { AlignedItem, ComparedItem, Comparison } from '../../electron/contract/configuration.ts';
import type { RequestInput } from '../../electron/contract/requests.ts';

const silentHosts = `status: enabled
reads: telegraf.autogen

// Alerts when a host goes silent
stream
    |from()
        .measurement('cpu')
    |deadman(1.0, 1m)
        .stateChangesOnly()
        .topic('hosts')`;

const newSilentHosts = silentHosts
  .replace(".measurement('cpu')", ".measurement('cpu')\n        .groupBy('host')")
  .replace('1m)', `10s)\n        .id('deadman:{{ index .Tags "host" }}')`);

const item = (kind: ComparedItem['kind'], id: string, ...texts: readonly (string | null)[]): ComparedItem => ({
  kind,
  id,
  isOwn: false,
  isShared: kind === 'handler',
  texts: Object.fromEntries(texts.map((text, index) => [`kapacitor-${index + 1}`, text])),
});

export class FakeComparison {
  private items: readonly ComparedItem[] = [
    item('task', 'cpu_high', 'a', 'a', 'a'),
    item('task', 'cpu_inline', 'a', 'a', 'a'),
    item('task', 'deadman_hosts', newSilentHosts, newSilentHosts, silentHosts),
    item('task', 'disk_forecast', 'a', null, null),
    item('template', 'disk_fill', 'a', 'a', 'a'),
    item('template', 'host_threshold', 'a', 'a', null),
    item('handler', 'cpu-alerts/pager', 'a', 'a', 'a'),
    item('option', 'logging.level', '"INFO"', '"INFO"', '"DEBUG"'),
    item('option', 'smtp.password', '"hunter2"', '"hunter2"', '"swordfish"'),
  ];

  read(): Comparison {
    return { items: [...this.items], equalOptions: 152, unread: [] };
  }

  align({ member, like, only, reviewed }: RequestInput<'align.run'>): AlignedItem[] {
    const refused = unreviewedItems(this.items, member, like, reviewed);
    if (refused.length > 0) return refused;

    const wanted = itemsToAlign(this.items, member, like).filter(
      (one) => only.length === 0 || only.includes(itemName(one)),
    );
    this.items = this.items.map((one) =>
      wanted.includes(one) ? { ...one, texts: { ...one.texts, [member]: one.texts[like] ?? null } } : one,
    );
    return wanted.map(({ kind, id }) => ({ kind, id, error: null }));
  }
}
