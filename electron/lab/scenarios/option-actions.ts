/** Sets options in the members' kapacitor.conf for a scenario, and takes them back. */
import { tomlEntries, tomlEntry, valueText, withTomlChange } from '../../../member/base/config/toml-text.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { failure, noSuchMember } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { withOptions } from '../profile/profile-options.ts';
import { inOrder, type Done } from './in-order.ts';
import type { SetItem } from './scenario-file.ts';

export class OptionActions {
  private readonly lab: Lab;
  private items: readonly SetItem[] = [];
  /** For each member, the earlier value of each changed option, as TOML. Null if its file didn't have the option. */
  private readonly before = new Map<string, Map<string, string | null>>();
  /** The values that the scenario has last given each member's options, in the same form. */
  private readonly written = new Map<string, ReadonlyMap<string, string | null>>();

  constructor(lab: Lab) {
    this.lab = lab;
  }

  get hasChanged(): boolean {
    return this.items.length > 0;
  }

  async set(item: SetItem): Done {
    const isKnown = item.on === undefined || this.lab.plan.members.some(({ name }) => name === item.on);
    return isKnown ? this.setOnly([...this.items, item]) : noSuchMember(item.on ?? '');
  }

  /** Gives the members their own options plus these. Restarts, one by one, those whose file changes. */
  async setOnly(items: readonly SetItem[]): Done {
    if (items.length === 0 && this.before.size === 0) return ok(undefined);

    this.items = items;
    return inOrder(
      this.lab.plan.members.map(
        ({ name }) =>
          () =>
            this.write(name),
      ),
    );
  }

  private async write(name: string): Done {
    const read = await this.lab.config.read(name);
    if (!read.ok) return read;

    const { file } = read.value;
    const own = this.items.filter(({ on = name }) => on === name);
    const options = Object.fromEntries(own.flatMap(({ set }) => Object.entries(set)));

    const before = this.before.get(name) ?? new Map<string, string | null>();
    this.before.set(name, before);
    // A value that the scenario hasn't written is the user's own, also if it was chosen meanwhile.
    for (const path of [...before.keys(), ...Object.keys(options)]) {
      const value = valueIn(file, path);
      if (value !== this.written.get(name)?.get(path)) before.set(path, value);
    }

    const undone = [...before].filter(([path]) => !Object.hasOwn(options, path));
    const text = withOptions(undone.map(([path, value]) => ({ path, value })).reduce(withTomlChange, file), options);
    if (!text.ok) return failure('invalid-input', `${name}: ${text.error}`);

    this.written.set(name, new Map(before.keys().map((path) => [path, valueIn(text.value, path)])));
    return text.value === file ? ok(undefined) : this.lab.config.apply(name, text.value);
  }
}

function valueIn(file: string, path: string): string | null {
  const entry = tomlEntry(tomlEntries(file), path);
  return entry === undefined ? null : valueText(file, entry);
}
