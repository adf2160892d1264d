/** The cells of the table. Changes, clients and interruptions are crossed fully, and the parts of the wiring in pairs. The rest is drawn. */
import { clients } from './clients.ts';
import { draw, questions, usualDraws } from './draws.ts';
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

export const plainWiring: Wiring = Object.fromEntries(
  Object.entries(wiringChoices).map(([part, [first]]) => [part, first]),
);

/** Each change by each client that can make it, in each wiring, with what the seed draws. */
function drawnRows(seed: number): readonly Cell[] {
  const cells = Object.keys(changes).flatMap((change) =>
    Object.entries(clients).flatMap(([client, { can }]) =>
      wirings.filter((wiring) => can(change, wiring)).map((wiring) => ({ change, client, wiring })),
    ),
  );
  return cells.map((cell, index) => ({ ...cell, ...draw(seed * 100_000 + index, cell.change, cell.client) }));
}

/** Every answer with every other one, where a pager gives the app reason to ask twice. */
function answeredRows(): readonly Cell[] {
  const troubled = ['by task name', 'script'].flatMap((route) =>
    ['refuses', 'is down'].map((pager) => ({ ...plainWiring, route, pager })),
  );
  const allAnswers = questions.alerts.flatMap((alerts) =>
    questions.unfinished.map((unfinished, index) => ({
      alerts,
      unfinished,
      interrupted: questions.interrupted[index % 2],
    })),
  );
  const answers = allAnswers.filter(({ alerts, unfinished }) => alerts !== 'cancel' || unfinished === 'retry');

  return ['topic', 'rename', 'delete'].flatMap((change) =>
    troubled
      .filter((wiring) => clients.intent.can(change, wiring))
      .flatMap((wiring) => answers.map((one) => ({ ...usualDraws, change, client: 'intent', wiring, answers: one }))),
  );
}

/** The rows have no interruption. */
export const rowsFor = (seed: number): readonly Cell[] => [...drawnRows(seed), ...answeredRows()];

export function rowName({ change, client, wiring, answers, overtaken, isDiskFull }: Cell): string {
  const { route, pager, behindTopics, ...flags } = { ...wiring, isDiskFull };
  const parts = [route, ...Object.keys(flags).filter((flag) => flags[flag]), `pager ${pager}`];
  if (change === 'topic') parts.push(behindTopics);
  if (overtaken !== 'never') parts.push(`overtaken ${overtaken}`);

  return `${change} by ${client}: ${parts.join(', ')}; answers ${Object.values(answers).join(', ')}`;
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
