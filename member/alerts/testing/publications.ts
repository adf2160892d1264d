import type { Level, Publication } from '../model/publication.ts';

/** A publication for tests. Pass only the fields that matter to the test. */
export function publication(changes: Partial<Publication> & { readonly topic: string }): Publication {
  const level: Level = changes.level ?? 'CRITICAL';
  return {
    event: 'cpu',
    level,
    timeNs: 1_500_000_000_000_000_000n,
    placeNs: changes.timeNs ?? 1_500_000_000_000_000_000n,
    kind: 'unplaced',
    afterNs: 0n,
    durationNs: 0n,
    message: `is ${level}`,
    details: '',
    series: [],
    name: 'cpu',
    group: 'host=a',
    tags: { host: 'a' },
    fields: { v: 4n },
    task: 'task',
    category: '',
    node: 0,
    isStateOnly: false,
    isCleared: false,
    recoverable: true,
    stateChangesOnly: false,
    stateChangesIntervalNs: 0n,
    replay: null,
    ...changes,
  };
}
