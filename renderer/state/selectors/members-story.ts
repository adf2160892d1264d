/** The headline's sentences about the members (story.ts), with their countdowns. The first rule that applies wins. */
import type { HostState } from '../../../electron/contract/state.ts';
import { sidesWithOwner } from './deliveries.ts';
import { beliefMatrix, type MemberFacts } from './members.ts';
import { answers, clusterSides, separateClusters } from './sides.ts';
import { strong, wrong, type Story } from './story-parts.ts';
import { age, countdown, duration, inWords, listed, numberOf, span, timesWord } from './words.ts';

export interface Scene {
  readonly host: HostState;
  readonly members: readonly MemberFacts[];
  readonly topic: string | null;
  readonly now: number;
}

/** `more` follows if the headline has room for it. */
export type MembersStory = Story & { readonly more?: Story['parts'] };

const joinedMs = 15_000;

export function troubleStory(scene: Scene): MembersStory | null {
  for (const rule of [failedStart, split, suspicion, comesBack, unnoticed, gone, disagreement]) {
    const story = rule(scene);
    if (story !== null) return story;
  }
  return null;
}

export function failedStart({ host }: Pick<Scene, 'host'>): Story | null {
  const failed = host.members.find((member) => member.process === 'failed');
  if (failed === undefined) return null;
  return wrong('dead', [strong(failed.name), ` did not start: ${failed.reason ?? 'its log says why'}`]);
}

/** What a split does to alerts depends on how many sides have an owner of the topic. */
function split({ host, topic }: Scene): MembersStory | null {
  const { sides } = clusterSides(host);
  if (sides.length < 2 || separateClusters(host).size > 0) return null;
  const story = wrong('suspect', [`Network partition: ${inWords(sides.length)} sides.`]);
  const [owning, ...others] = sidesWithOwner(host, topic);
  if (topic === null || owning === undefined) return story;
  if (others.length > 0)
    return {
      ...story,
      more: ['Each side keeps running, so ', strong(`alerts may arrive ${timesWord(others.length + 1)}`), '.'],
    };
  const numbers = `${owning.length === 1 ? 'member' : 'members'} ${listed(owning.map(numberOf))}`;
  return { ...story, more: [`Only ${numbers} can deliver alerts from ${topic}.`] };
}

function suspicion({ members, now }: Scene): MembersStory | null {
  const suspects = members.filter((member) => member.status === 'suspect');
  const first = suspects.toSorted((a, b) => (a.deadAt ?? Infinity) - (b.deadAt ?? Infinity))[0];
  if (first === undefined) return null;
  const [one = '', ...others] = first.believedBy;
  const by =
    others.length > 1 ? [strong(one), ` and ${inWords(others.length)} others suspect `] : [`${suspecters(first)} `];
  const more =
    first.deadAt === null
      ? ['It will be declared dead unless it answers.']
      : ['It will be declared dead in ', strong(countdown(first.deadAt - now)), ' unless it answers.'];
  return { ...wrong('suspect', [...by, strong(first.name), '.']), more };
}

function suspecters({ believedBy }: MemberFacts): string {
  return `${listed(believedBy)} ${believedBy.length === 1 ? 'suspects' : 'suspect'}`;
}

function unnoticed({ host, members }: Scene): MembersStory | null {
  const { disputed } = beliefMatrix(host);
  const silent = new Set(
    host.members.filter((member) => !answers(member) && !member.isProtected).map(({ name }) => name),
  );
  const missed = members.filter(
    ({ name, status }) => silent.has(name) && status === 'alive' && !disputed.includes(name),
  );
  if (missed.length === 0) return null;
  const parts = [
    strong(listed(missed.map(({ name }) => name))),
    ` ${missed.length === 1 ? 'is' : 'are'} not responding.`,
  ];
  return { ...wrong('unknown', parts), more: ['No other member has noticed yet.'] };
}

function comesBack({ host, members }: Scene): Story | null {
  const starting = members.filter((member) => member.status === 'starting' || member.process === 'starting');
  if (starting.length === 0) return null;
  return wrong('starting', [
    host.connection === null ? 'Starting ' : 'Connecting to ',
    strong(listed(starting.map((member) => member.name))),
    '.',
  ]);
}

/** Describes members that are dead or have left. */
function gone({ members, now }: Scene): Story | null {
  const dead = members.filter((member) => member.status === 'dead');
  const left = members.filter((member) => member.status === 'left');
  const out = dead.length > 0 ? dead : left;
  const first = out[0];
  if (first === undefined) return null;
  const glyph = dead.length > 0 ? 'dead' : 'left';
  const running = dead.find((member) => member.process === 'running');
  if (running !== undefined)
    return wrong(glyph, [
      strong(running.name),
      ` is running, but has been declared dead by ${listed(running.believedBy)}.`,
    ]);
  if (out.length > 1)
    return wrong(glyph, [
      strong(listed(out.map((member) => member.name))),
      dead.length > 0 ? ' are dead.' : ' have left.',
    ]);
  const lasts = age(now - first.since);
  return wrong(
    glyph,
    dead.length > 0
      ? [strong(first.name), ' has been dead for ', strong(lasts), '.']
      : [strong(first.name), ` left ${lasts} ago.`],
  );
}

function disagreement({ host, now }: Scene): Story | null {
  const matrix = beliefMatrix(host);
  const about = matrix.disputed[0];
  if (about === undefined || matrix.since === null) return null;
  return wrong('suspect', ['Members have disagreed about ', strong(about), ` for ${span(now - matrix.since)}.`]);
}

/** For members that all answer, and form one cluster. */
export function agreementStory({ host, now }: Scene): MembersStory {
  const { length } = host.members;
  const all = `${length === 2 ? 'Both' : `All ${inWords(length)}`} members agree on membership.`;
  const story: Story = { tone: 'calm', glyph: 'alive', parts: [length === 1 ? 'Only one member is running.' : all] };
  const [newest] = host.members.toSorted((a, b) => b.processSince - a.processSince);
  const { since } = beliefMatrix(host);
  // In a connection, `processSince` is when the app first reached the member.
  if (host.connection !== null || newest === undefined || since === null || now - newest.processSince > joinedMs)
    return story;
  const equalMs = since - newest.processSince;
  // After a short freeze, the others may never have missed it.
  if (equalMs < 0) return story;
  const matched = equalMs > 0 ? `; all lists matched after ${duration(equalMs)}.` : '.';
  return { ...story, more: [strong(newest.name), ` joined ${age(now - newest.processSince)} ago${matched}`] };
}
