/** The data of the cases, from a seed. A larger size has more hosts, and the same number of reports from each. */
import { randomFloat, seededRandom } from '../../../member/base/cores/random.ts';

/** Whole minutes since 1970, in seconds. */
export const firstSecond = 1_700_000_040;

export interface Report {
  readonly host: number;
  /** It counts the host's reports, one a second. */
  readonly round: number;
  readonly second: number;
  /** From 0 to below 1. */
  readonly draw: () => number;
}

export interface Shape {
  /** At the usual size. */
  readonly hosts: number;
  readonly rounds: number;
  readonly linesPerRequest: number;
  readonly line: (report: Report) => string;
}

export const percent = (draw: () => number): string => (100 * draw()).toFixed(2);
export const below = (draw: () => number, limit: number): number => Math.floor(limit * draw());
export const listOf = (count: number, item: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => item(index)).join(',');

export const usual: Shape = {
  hosts: 200,
  rounds: 100,
  linesPerRequest: 1_000,
  line: ({ host, round, second, draw }) =>
    `${round % 2 === 0 ? 'a' : 'b'},dc=d${host % 5},host=h${host} v=${percent(draw)},w=${percent(draw)},n=${round}i ${second - (round % 2)}`,
};

export function bodiesOf({ hosts, rounds, linesPerRequest, line }: Shape, scale: number, seed: number): Buffer[] {
  const random = seededRandom(seed);
  const draw = (): number => randomFloat(random);
  const lines: string[] = [];
  for (let round = 0; round < rounds; round++)
    for (let host = 0; host < hosts * scale; host++)
      lines.push(line({ host, round, second: firstSecond + round, draw }));

  const bodies: Buffer[] = [];
  for (let start = 0; start < lines.length; start += linesPerRequest)
    bodies.push(Buffer.from(lines.slice(start, start + linesPerRequest).join('\n')));
  return bodies;
}
