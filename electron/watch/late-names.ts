/** A connection can read a member's events before it knows that member's name. Until then, records hold the ID. */
import type { AlertRecord } from '../contract/state.ts';

type Names = Pick<AlertRecord, 'owners' | 'steps'>;

/** Remembers the member IDs that had no name yet, so that alert records can be corrected once they have one. */
export class LateNames {
  private readonly lookUp: (memberId: string) => string;
  private readonly unnamed = new Set<string>();

  /** `lookUp` returns the ID itself for an unknown member. */
  constructor(lookUp: (memberId: string) => string) {
    this.lookUp = lookUp;
  }

  readonly nameOf = (memberId: string): string => {
    const name = this.lookUp(memberId);
    if (name === memberId) this.unnamed.add(memberId);
    return name;
  };

  /** Returns a function that puts the names learned since the last call into a record, or null if there are none. */
  learned(): ((record: Names) => Names) | null {
    const ids = [...this.unnamed].filter((id) => this.lookUp(id) !== id);
    if (ids.length === 0) return null;

    for (const id of ids) this.unnamed.delete(id);
    const replaceIds = (text: string): string =>
      text.replaceAll(/[^\s,:]+/g, (word) => (ids.includes(word) ? this.lookUp(word) : word));

    return ({ owners, steps }) => ({
      owners: owners.map(replaceIds),
      steps: steps.map((step) => ({
        ...step,
        member: replaceIds(step.member),
        note: replaceIds(step.note),
        ...(step.unable === undefined ? {} : { unable: step.unable.map(replaceIds) }),
      })),
    });
  }
}
