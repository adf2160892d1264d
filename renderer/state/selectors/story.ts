/**
 * The headline ("story line") is worded so that it can be read aloud to an audience. It first says whether alerts are
 * getting through (alert-story.ts), and then how the members are. For that, the first rule that applies wins.
 * The caller passes in the current time.
 */
import type { HostState } from '../../../electron/contract/state.ts';
import { linkFaultKind } from '../../../electron/contract/link-faults.ts';
import { linkFaultWords } from './link-faults.ts';
import { accountOf } from '../../../electron/contract/alert-account.ts';
import { inboxSentence } from '../../../electron/contract/inbox-faults.ts';
import { memberSentence } from '../../../electron/contract/member-faults.ts';
import { alertFlow, type Flow } from './alert-flow.ts';
import { accountStory, flowStory } from './alert-story.ts';
import { justMs, sidesWithOwner } from './deliveries.ts';
import { inboxFaults } from './inbox.ts';
import { allMembers, beliefMatrix, carriesOn, type Badge, type MemberFacts } from './members.ts';
import { allLinks, type LinkFacts } from './links.ts';
import { remoteStory } from './remote-story.ts';
import { answers, clusterSides, hasAnswered } from './sides.ts';
import { strong, wrong, type Story, type StoryPart } from './story-parts.ts';
import { isActive, shownTopic } from './topics.ts';
import { hasEnded, type World } from '../world.ts';
import { age, capital, countdown, counted, duration, inWords, listed, numberOf, span, timesWord } from './words.ts';

export interface StoryRoom {
  /** The topic selected in the header, or null for the first one. */
  readonly topic?: string | null;
  /** The alert that the user has jumped to. */
  readonly alertKey?: string | null;
  /** True if there is only room for a short sentence. */
  readonly isShort?: boolean;
}

interface Scene {
  readonly host: HostState;
  readonly members: readonly MemberFacts[];
  readonly links: readonly LinkFacts[];
  readonly topic: string | null;
  readonly flow: Flow;
  readonly isShort: boolean;
  readonly now: number;
}

const joinedMs = 15_000;

const rules: readonly ((scene: Scene) => Story | null)[] = [
  failedStart,
  split,
  suspicion,
  unnoticed,
  comesBack,
  gone,
  disagreement,
  inboxFails,
  linkFaults,
  justJoined,
];

export function storyLine(
  world: World,
  now: number,
  { topic = null, alertKey = null, isShort = false }: StoryRoom = {},
): Story {
  if (world.host === null) return { tone: 'calm', glyph: 'starting', parts: ['Connecting to the lab.'] };
  const { host } = world;
  if (world.connection === 'lost') return lost(world, now);
  const shown = shownTopic(host, topic)?.topic ?? null;
  const flow = alertFlow(host, shown, now);
  const scene = {
    host,
    members: allMembers(host),
    links: allLinks(host, world.facts),
    topic: shown,
    flow,
    isShort,
    now,
  };
  const whole = elsewhere(scene) ?? labNotUp(scene) ?? nobodyRuns(scene);
  if (whole !== null) return whole;
  if (host.connection?.lacks.includes('alerts') === true) return membersStory(scene);
  const alerts = shownAlert(host, alertKey, now) ?? flowStory(host, flow, now);
  // A countdown has already named the owners that are silent.
  if (flow.kind === 'turn' && clusterSides(host).sides.length < 2) return alerts;
  const members = withMemberFaults(membersStory(scene), scene);
  const isMembersFirst = alerts.tone === 'calm' && alerts.glyph !== 'took-over' && members.glyph !== 'alive';
  return {
    ...(isMembersFirst ? members : alerts),
    parts: [...alerts.parts, ' ', ...members.parts],
    remedy: alerts.remedy,
  };
}

function membersStory(scene: Scene): Story {
  for (const rule of rules) {
    const story = rule(scene);
    if (story !== null) return namesOnlySome.has(rule) ? withOthersGone(story, scene) : story;
  }
  return allWell(scene);
}

/** Adds the members that have a wrong clock or no data. Gossip knows nothing of either, so the members still agree. */
function withMemberFaults(story: Story, { members }: Scene): Story {
  const starved = members.filter(({ faults }) => faults.isDataCut).map(({ name }) => name);
  const sentences = [
    ...(starved.length === 0 ? [] : [`${listed(starved)} ${starved.length === 1 ? 'gets' : 'get'} no data.`]),
    ...members.flatMap(({ name, faults: { clockAheadMs } }) =>
      clockAheadMs === 0 ? [] : memberSentence(name, { clockAheadMs }),
    ),
  ];
  if (sentences.length === 0) return story;
  const look = story.tone === 'calm' ? ({ tone: 'wrong', glyph: 'suspect' } as const) : story;
  return { ...look, parts: [...story.parts, ' ', strong(sentences.join(' '))] };
}

/** The status sentence for when the host is not responding. The map then shows the last known state. */
function lost(world: World, now: number): Story {
  const ago = age(now - world.connectionSince);
  return hasEnded(world)
    ? wrong('unknown', [
        strong('This lab has stopped.'),
        ` Its process exited ${ago} ago, and its members stopped with it.`,
      ])
    : wrong('unknown', [
        strong('Connection to the lab lost.'),
        ` Showing data from ${ago} ago. The window will reconnect automatically.`,
      ]);
}

/** The sentence as plain text, for tests and for copying. */
export function storyText(story: Story): string {
  return story.parts.map((part) => (typeof part === 'string' ? part : part.strong)).join('');
}

/** Describes a remote cluster whose members have not been reached yet, or are unaware of each other. */
function elsewhere({ host, now }: Scene): Story | null {
  const { connection, members } = host;
  if (connection === null) return null;
  const isReached = members.some((member) => member.process === 'running') && connection.tunnel === null;
  const knowsMembers = !connection.lacks.includes('members');
  if (isReached && knowsMembers) return null;
  const { text, isWrong } = remoteStory(host, now);
  const alone = members.length > 1 ? ' They are not in a cluster, so each one sends its own alerts.' : '';
  if (isWrong) return wrong('unknown', [text]);
  return { tone: 'calm', glyph: knowsMembers ? 'starting' : 'alive', parts: [knowsMembers ? text : `${text}${alone}`] };
}

function failedStart({ host }: Pick<Scene, 'host'>): Story | null {
  const failed = host.members.find((member) => member.process === 'failed');
  if (failed === undefined) return null;
  return wrong('dead', [strong(failed.name), ` did not start: ${failed.reason ?? 'its log says why'}`]);
}

function labNotUp({ host, members }: Scene): Story | null {
  const running = members.filter((member) => member.process === 'running').length;
  const { lab } = host;
  if (lab.status === 'failed')
    return wrong('dead', [
      lab.error === null ? 'The lab did not start.' : `${capital(lab.error.step)} failed: ${lab.error.message}`,
    ]);
  const failed = lab.status === 'running' ? null : failedStart({ host });
  if (failed !== null) return failed;
  const total = Math.max(lab.plan.members.length, members.length);
  if (lab.status === 'starting') {
    const next = members.find((member) => member.process === 'starting')?.name ?? lab.plan.members[running]?.name;
    const who = next === undefined ? 'Starting the lab' : `Starting ${next}`;
    return { tone: 'calm', glyph: 'starting', parts: [`${who}. ${running} of ${total} members are running.`] };
  }
  if (lab.status === 'stopping')
    return {
      tone: 'calm',
      glyph: 'starting',
      parts: [`Stopping the lab. ${running} of ${total} members are still running.`],
    };
  return null;
}

/** Describes a cluster in which no member is running. Without this rule, such a cluster might be shown as healthy. */
function nobodyRuns({ host }: Scene): Story | null {
  if (host.members.some((member) => member.process === 'running' || member.process === 'starting')) return null;
  if (host.members.length === 0) return null;
  return (
    failedStart({ host }) ??
    wrong('dead', [strong('No member is running.'), ' No alerts are raised or delivered until a member starts.'])
  );
}

/** Describes the alert that the user has jumped to. */
function shownAlert(host: HostState, alertKey: string | null, now: number): Story | null {
  const alert = host.alerts.find(({ key }) => key === alertKey);
  if (alert === undefined || alert.outcome === 'pending' || !isActive(alert, now - justMs)) return null;
  return accountStory(host, accountOf(host, alert));
}

/** Returns text such as `members 1 and 3`. Without the word "member", the numbers could be mistaken for counts. */
const numbers = (names: readonly string[]): string =>
  `${names.length === 1 ? 'member' : 'members'} ${listed(names.map(numberOf))}`;

function split({ host, topic, isShort }: Scene): Story | null {
  const { sides } = clusterSides(host);
  const [first = [], second = []] = sides;
  if (sides.length < 2) return null;
  const all = sides.length === 2 ? 'both sides' : `all ${inWords(sides.length)} sides`;
  const consequence = splitConsequence(host, topic);
  if (isShort)
    return wrong('split', [`The cluster has split, and ${all} keep running. `, strong(capital(consequence.short))]);
  const where: readonly StoryPart[] =
    sides.length === 2
      ? [
          'The cluster has split: ',
          strong(numbers(first)),
          ' on one side, ',
          strong(numbers(second)),
          ' on the other. ',
        ]
      : [`The cluster has split into ${inWords(sides.length)}: `, ...sidesInWords(sides), '. '];
  const carryOn = sides.length === 2 ? 'Both sides keep running' : 'All sides keep running';
  return wrong('split', [
    ...where,
    ...(consequence.follows ? [`${carryOn}, so `] : [`${carryOn}.${consequence.parts.length === 0 ? '' : ' '}`]),
    ...consequence.parts,
  ]);
}

function sidesInWords(sides: readonly (readonly string[])[]): readonly StoryPart[] {
  const number = (side: readonly string[]): number => Number(numberOf(side[0] ?? ''));
  const inOrder = sides.toSorted((a, b) => number(a) - number(b));
  return inOrder.flatMap((side, index): readonly StoryPart[] => [
    ...(index === 0 ? [] : [index === sides.length - 1 ? ' and ' : ', ']),
    strong(side.length > 1 ? `(${numbers(side)})` : numbers(side)),
  ]);
}

interface Consequence {
  /**
   * True if `parts` complete the sentence "Both sides keep running, so …" (a network split). False if they form a
   * separate sentence.
   */
  readonly follows: boolean;
  readonly parts: readonly StoryPart[];
  readonly short: string;
}

/**
 * Describes how a network split affects alerts. That depends on how many sides of the split contain an owner of the
 * topic.
 */
function splitConsequence(host: HostState, topic: string | null): Consequence {
  const [owning, ...others] = sidesWithOwner(host, topic);
  if (topic === null || owning === undefined) return { follows: false, parts: [], short: '' };
  if (others.length > 0) {
    const text = `alerts may arrive ${timesWord(others.length + 1)}`;
    return { follows: true, parts: [strong(text), '.'], short: `${text}.` };
  }
  const rest = clusterSides(host)
    .sides.filter((side) => side !== owning)
    .flat();
  const keeps = rest.length === 1 ? 'holds its alerts' : 'hold their alerts';
  return {
    follows: false,
    parts: [
      `Only ${numbers(owning)} can deliver alerts from ${topic}; ${numbers(rest)} ${keeps} until the connection is restored.`,
    ],
    short: `Only ${numbers(owning)} can deliver alerts from ${topic}.`,
  };
}

function suspicion({ members, now }: Scene): Story | null {
  const suspects = members.filter((member) => member.status === 'suspect');
  const first = suspects.toSorted((a, b) => (a.deadAt ?? Infinity) - (b.deadAt ?? Infinity))[0];
  if (first === undefined) return null;
  const [one = '', ...others] = first.believedBy;
  const by =
    others.length > 1 ? [strong(one), ` and ${inWords(others.length)} others suspect `] : [`${suspecters(first)} `];
  const end =
    first.deadAt === null
      ? [' It will be declared dead unless it answers.']
      : [' It will be declared dead in ', strong(countdown(first.deadAt - now)), ' unless it answers.'];
  return wrong('suspect', [...by, strong(first.name), '.', ...end]);
}

function suspecters({ believedBy }: MemberFacts): string {
  return `${listed(believedBy)} ${believedBy.length === 1 ? 'suspects' : 'suspect'}`;
}

const befell = {
  crashed: ['has crashed', 'have crashed'],
  stopped: ['has stopped', 'have stopped'],
  frozen: ['is frozen', 'are frozen'],
  failed: ['has failed', 'have failed'],
} as const;

/** Text such as `kapacitor-1 and kapacitor-2 have crashed`, for members with the same fault. */
function befallen(members: readonly MemberFacts[], badge: Badge): readonly StoryPart[] {
  return [strong(listed(members.map((member) => member.name))), ` ${befell[badge][members.length === 1 ? 0 : 1]}`];
}

/**
 * These story rules mention only members that have one particular status, such as suspect. Other members may be down
 * too, so `withOthersGone` adds those.
 */
const namesOnlySome: ReadonlySet<(scene: Scene) => Story | null> = new Set([
  split,
  suspicion,
  unnoticed,
  comesBack,
  gone,
]);

/** Extends the status sentence to mention any members that are down but not yet named in it. */
function withOthersGone(story: Story, { members }: Scene): Story {
  const said = new Set(storyText(story).split(/[ ,.]+/));
  const others = members.filter((member) => member.badge !== null && !said.has(member.name));
  const badges = [...new Set(others.flatMap(({ badge }) => badge ?? []))];
  const added = badges.flatMap((badge): readonly StoryPart[] => [
    ' ',
    ...befallen(
      others.filter((member) => member.badge === badge),
      badge,
    ),
    '.',
  ]);
  return { ...story, parts: [...story.parts, ...added] };
}

/** Describes a process that is down or frozen, before any other member has detected the failure. */
function unnoticed({ host, members }: Scene): Story | null {
  const { disputed } = beliefMatrix(host);
  const missed = members.filter(
    (each) => each.badge !== null && each.status === 'alive' && !disputed.includes(each.name),
  );
  const badge = missed[0]?.badge ?? null;
  if (badge === null) return null;
  const alike = missed.filter((member) => member.badge === badge);
  return wrong(badge === 'frozen' ? 'frozen' : 'unknown', [
    ...befallen(alike, badge),
    '. No other member has noticed yet.',
  ]);
}

function comesBack({ members }: Scene): Story | null {
  const starting = members.filter((member) => member.status === 'starting' || member.process === 'starting');
  if (starting.length === 0) return null;
  const running = members.filter((member) => member.process === 'running' && !starting.includes(member)).length;
  return {
    tone: 'calm',
    glyph: 'starting',
    parts: [
      'Starting ',
      strong(listed(starting.map((member) => member.name))),
      `. ${running} of ${members.length} members are running.`,
    ],
  };
}

/** Describes members that are dead or have left. */
function gone({ members, flow, now }: Scene): Story | null {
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
  const rest = flow.kind === 'blocked' ? '' : ` ${othersCarryOn(members, out.length)}`;
  if (out.length > 1)
    return wrong(glyph, [
      strong(listed(out.map((member) => member.name))),
      dead.length > 0 ? ' are dead.' : ' have left.',
      rest,
    ]);
  const lasts = age(now - first.since);
  return wrong(
    glyph,
    dead.length > 0
      ? [strong(first.name), ' has been dead for ', strong(lasts), '.', rest]
      : [strong(first.name), ` left ${lasts} ago.`, rest],
  );
}

function othersCarryOn(members: readonly MemberFacts[], out: number): string {
  const well = members.filter(carriesOn).length;
  if (well !== members.length - out)
    return `${well} of ${members.length} members ${well === 1 ? 'carries' : 'carry'} on.`;
  return well === 1 ? 'The other one carries on.' : `The other ${inWords(well)} carry on.`;
}

function disagreement({ host, now }: Scene): Story | null {
  const matrix = beliefMatrix(host);
  const about = matrix.disputed[0];
  if (about === undefined || matrix.since === null) return null;
  return wrong('suspect', ['Members have disagreed about ', strong(about), ` for ${span(now - matrix.since)}.`]);
}

/** Names the inbox's faults, unless the first sentence has. */
function inboxFails({ host, flow }: Scene): Story | null {
  const faults = inboxFaults(host).filter(({ member }) => member !== null || flow.kind !== 'blocked');
  return faults.length === 0
    ? null
    : wrong('undelivered', [faults.map((fault) => inboxSentence(fault, fault.member)).join(' ')]);
}

function linkFaults({ links, members }: Scene): Story | null {
  const faulty = links.filter((link) => link.hasFault);
  const first = faulty[0];
  if (first === undefined) return null;
  const hasCut = faulty.some((link) => link.there.state === 'cut' || link.back.state === 'cut');
  const look = hasCut ? ({ tone: 'wrong', glyph: 'cut' } as const) : ({ tone: 'calm', glyph: 'slow' } as const);
  if (faulty.length > 1)
    return { ...look, parts: [`${counted(faulty.length, 'link')} have faults. No member is suspected.`] };
  return { ...look, parts: [...linkSentence(first), ` ${nobodySuspected(first, members)}`] };
}

function linkSentence(link: LinkFacts): readonly StoryPart[] {
  const [a, b] = [numberOf(link.a), numberOf(link.b)];
  const between = ['The link between ', strong(`${a} and ${b}`)];
  const fault = link.there.fault ?? link.back.fault;
  if (link.words === 'cut both ways') return [...between, ' is cut.'];
  const cut = [link.there, link.back].find((lane) => lane.state === 'cut');
  if (cut !== undefined) return ['The link from ', strong(`${numberOf(cut.from)} to ${numberOf(cut.to)}`), ' is cut.'];
  const kind = linkFaultKind(fault);
  return fault === null || kind === null ? between : [...between, ` ${linkFaultWords[kind].sentence(fault)}`];
}

function nobodySuspected(link: LinkFacts, members: readonly MemberFacts[]): string {
  const relays = members
    .filter((member) => member.name !== link.a && member.name !== link.b && carriesOn(member))
    .map((member) => member.name);
  const isCut = link.there.state === 'cut' || link.back.state === 'cut';
  if (!isCut || relays.length === 0) return 'No member is suspected.';
  const who = relays.length > 2 ? `${capital(inWords(relays.length))} others` : listed(relays);
  return relays.length === 1
    ? `${who} relays the probes, so no member is suspected.`
    : `${who} relay the probes, so no member is suspected.`;
}

function justJoined({ host, now }: Scene): Story | null {
  // Skip remote clusters. There, `processSince` is when the app first reached the member, not when the member started.
  if (host.connection !== null) return null;
  const newest = host.members
    .filter((member) => member.process === 'running')
    .toSorted((a, b) => b.processSince - a.processSince)[0];
  const matrix = beliefMatrix(host);
  if (newest === undefined || host.members.length < 2 || matrix.verdict !== 'agreed' || matrix.since === null)
    return null;
  if (now - newest.processSince > joinedMs || newest.clusterState !== 'initialized') return null;
  const equal = matrix.since - newest.processSince;
  // If the member lists matched before this member came back, the others never noticed that it was gone. This can
  // happen after a short freeze.
  if (equal < 0) return null;
  return {
    tone: 'calm',
    glyph: 'alive',
    parts: [
      `${allAgree(host.members.length)} `,
      strong(newest.name),
      ` joined ${age(now - newest.processSince)} ago`,
      equal > 0 ? `; all member lists matched after ${duration(equal)}.` : '.',
    ],
  };
}

function allAgree(count: number): string {
  return count === 2 ? 'Both members agree.' : `All ${inWords(count)} members agree.`;
}

/** The fallback when no other story rule applies. It does not claim that the members agree until all have responded. */
function allWell({ host, members }: Scene): Story {
  const silent = host.members.filter((member) => !answers(member)).map((member) => member.name);
  if (members.length === 0) return { tone: 'calm', glyph: 'unknown', parts: ['No member is running.'] };
  if (silent.length > 0)
    return wrong('unknown', [
      strong(listed(silent)),
      silent.length === 1 ? ' is not responding.' : ' are not responding.',
    ]);
  const awaited = host.members.filter((member) => !hasAnswered(member)).map((member) => member.name);
  if (awaited.length > 0)
    return { tone: 'calm', glyph: 'starting', parts: ['Waiting for ', strong(listed(awaited)), ' to respond.'] };
  const parts = [members.length === 1 ? 'Only one member is running.' : allAgree(members.length)];
  return { tone: 'calm', glyph: 'alive', parts };
}
