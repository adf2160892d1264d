/** The cells of the table. Changes, clients and interruptions are crossed fully, and the parts of the wiring in pairs. */
import { clients } from './clients.ts';
import { interruptions, play, type Cell } from './play.ts';
import { changes, wiringChoices, type Wiring } from './rules.ts';

/** The fewest wirings, found greedily, in which any two choices meet. */
function pairwiseWirings(): readonly Wiring[] {
  const all = Object.entries(wiringChoices).reduce(
    (wirings, [part, choices]) => wirings.flatMap((wiring) => choices.map((choice) => ({ ...wiring, [part]: choice }))),
    [{}],
  );
  const pairsOf = (wiring: object): string[] => {
    const parts = Object.entries(wiring).map(String);
    return parts.flatMap((part, index) => parts.slice(index + 1).map((other) => `${part} ${other}`));
  };

  const unmet = new Set(all.flatMap(pairsOf));
  const gain = (wiring: object): number => pairsOf(wiring).filter((pair) => unmet.has(pair)).length;

  const chosen: Wiring[] = [];
  while (unmet.size > 0) {
    const best = all.reduce((a, b) => (gain(b) > gain(a) ? b : a));
    for (const pair of pairsOf(best)) unmet.delete(pair);
    chosen.push(best);
  }
  return chosen;
}

const wirings = pairwiseWirings();

/** Each change by each client that can make it, in each wiring, without an interruption. */
export const rows: readonly Cell[] = Object.keys(changes).flatMap((change) =>
  Object.entries(clients).flatMap(([client, { can }]) =>
    wirings.filter((wiring) => can(change, wiring)).map((wiring) => ({ change, client, wiring })),
  ),
);

export function rowName({ change, client, wiring }: Cell): string {
  const { route, pager, ...flags } = wiring;
  const set = Object.keys(flags).filter((flag) => flags[flag]);
  return `${change} by ${client}: ${[route, ...set, `pager ${pager}`].join(', ')}`;
}

/** Plays a row whole, and then with the chosen ones of its `count` interruptions. Returns the violations. */
export async function playRow(row: Cell, isChosen: (number: number, count: number) => boolean): Promise<string[]> {
  const whole = await play(row);
  const violations = [...whole.violations];
  const count = whole.requestCount * interruptions.length;

  for (let number = 0; number < count; number++) {
    if (!isChosen(number, count)) continue;

    const kind = interruptions[number % interruptions.length];
    const at = Math.floor(number / interruptions.length);
    const played = await play({ ...row, interruption: { kind, at } });
    violations.push(...played.violations.map((text) => `${kind} at ${at}: ${text}`));
  }
  return violations;
}
