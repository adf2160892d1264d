/**
 * `npm run fuzz -- --hostile [--minutes 10] [--seed N] [--case N]` sends hostile scripts, templates, lambdas and API
 * bodies to a real member. The exit status is 1 if the member exited, was blocked for more than a second, or used more
 * than 500 MB.
 */
import { parseArgs } from 'node:util';
import { bundleMember } from '../member-process.ts';
import { randomHostileCase, type HostileCase } from './hostile-case.ts';
import { HostileMember } from './hostile-member.ts';

const { values: options } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    seed: { type: 'string' },
    case: { type: 'string' },
  },
});
const seed = Number(options.seed ?? Date.now() % 1_000_000_000) >>> 0;
const shownLength = 600;

function show(requests: HostileCase): string {
  return requests
    .map(({ method, path, body = '' }) => {
      const length = path.startsWith('/write') ? 70 : shownLength;
      const rest = body.length - length;
      return `${method} ${path} ${body.slice(0, length)}${rest > 0 ? ` … and ${rest} more` : ''}`;
    })
    .join('\n');
}

/** Shortens a response to its status and errors. A response about a task would otherwise repeat the whole script. */
function brief(answer: string): string {
  const errors = answer.match(/"error": ".+"/g) ?? [];
  return `${answer.slice(0, 4)}${errors.join(' ').slice(0, shownLength)}`;
}

const bundle = await bundleMember();
const member = await HostileMember.start(bundle.program);
const found = new Map<string, number[]>();
const highest = { turnMs: 0, memoryMb: 0 };
const first = Number(options.case ?? 0);
const endMs = Date.now() + Number(options.minutes) * 60_000;
console.log(`hostile fuzz: seed ${seed}`);
let index = first;
for (; options.case === undefined ? Date.now() < endMs : index === first; index++) {
  const requests = randomHostileCase(seed, index);
  const { turnMs, memoryMb, finding, answers } = await member.play(requests);
  highest.turnMs = Math.max(highest.turnMs, turnMs);
  highest.memoryMb = Math.max(highest.memoryMb, memoryMb);
  if (options.case !== undefined) console.log(`${show(requests)}\n----\n${answers.map(brief).join('\n')}`);
  if (finding === undefined) continue;
  const known = found.get(finding);
  found.set(finding, [...(known ?? []), index]);
  console.log(`\nfailed: --seed ${seed} --case ${index}: ${finding} (${turnMs} ms, ${memoryMb} MB)`);
  console.log(show(requests));
}
await member.close();
bundle.dispose();
console.log(
  `\n${index - first} cases; the longest turn took ${highest.turnMs} ms, memory reached ${highest.memoryMb} MB`,
);
for (const [finding, cases] of found) console.log(`${cases.length} × ${finding}: cases ${cases.join(', ')}`);
console.log(found.size === 0 ? 'no failures' : 'failed');
process.exitCode = found.size === 0 ? 0 : 1;
