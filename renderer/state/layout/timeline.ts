/**
 * Computes what the live timeline draws: lanes for faults, members and the selected topic, with bars, markers and
 * labels. Upcoming deadlines are to the right of the current time. Positions are in pixels relative to a fixed anchor
 * time, so the drawing only needs to be shifted as time passes.
 */
import type { AlertRecord, AlertStep, HostState } from '../../../electron/contract/state.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { faultGroups, inRows, type FaultGroup } from '../selectors/fault-groups.ts';
import type { StatusLog, StatusSpan } from '../status-log.ts';
import { allMembers } from '../selectors/members.ts';
import { statusWord } from '../selectors/member-words.ts';
import { nameOf } from '../selectors/names.ts';
import { notableWaits, quietWaitMs } from '../selectors/deliveries.ts';
import { isActive, ranksOf, shortEvent } from '../selectors/topics.ts';
import { isTakeover, plannedWaitMs, waitEnds, type Waiting } from '../../../electron/contract/alert-turns.ts';
import type { LevelName } from '../../../electron/contract/state.ts';
import { countdown, duration, listed, numberOf } from '../selectors/words.ts';

interface Lane {
  readonly key: string;
  readonly title: string;
  readonly top: number;
  readonly height: number;
}

export type SpanLook = StatusSpan['status'] | 'fault' | 'waiting' | 'unrecorded' | 'suspect-ahead' | 'apart';

export type TimelineMark =
  | {
      readonly kind: 'span';
      readonly look: SpanLook;
      readonly x1: number;
      readonly x2: number;
      readonly y: number;
      readonly label: string | null;
      /** Overrides the default height for this `look`. */
      readonly height?: number;
      /** For an ongoing span: the x position of the current time. The label is placed as if the span ended there. */
      readonly seenTo?: number;
    }
  | {
      readonly kind: 'alert';
      readonly level: LevelName;
      readonly x: number;
      readonly y: number;
      readonly label: string | null;
      readonly alertKey: string;
    }
  | {
      readonly kind: 'named' | 'takeover' | 'back' | 'takeover-ahead' | 'dead-ahead';
      readonly x: number;
      readonly y: number;
      readonly label: string | null;
    };

export interface TimelineScene {
  readonly lanes: readonly Lane[];
  readonly height: number;
  /** The marks for what has already happened. Anything to the right of the current time is hidden. */
  readonly past: readonly TimelineMark[];
  /** The marks for what is expected next, such as a takeover. Anything to the left of the current time is hidden. */
  readonly ahead: readonly TimelineMark[];
  readonly isEmpty: boolean;
}

export interface TimelineFrame {
  /** The time at x = 0. */
  readonly anchor: number;
  readonly pxPerMs: number;
  /** The range to draw, in milliseconds from the anchor. It is slightly wider than the visible range. */
  readonly fromMs: number;
  readonly toMs: number;
}

const axisPx = 26;
/** With two rows of faults, the bars are thinner. */
const faultLooks = { 1: { height: 17, pitch: 0 }, 2: { height: 13, pitch: 15 } } as const;
/** The dock pane's initial height. Lanes are sized so that as many as possible fit without scrolling. */
const panePx = 176;
const laneLimits = { least: 18, most: 28 };
/**
 * A span that has not ended is drawn this far into the future and clipped at the current time, so it needs no
 * redrawing.
 */
const farMs = 2 * 3_600_000;

export function timelineScene(
  host: HostState,
  statusLog: StatusLog,
  topic: string | null,
  frame: TimelineFrame,
  now: number,
): TimelineScene {
  const x = (at: number): number => (at - frame.anchor) * frame.pxPerMs;
  const [from, to] = [frame.anchor + frame.fromMs, frame.anchor + frame.toMs];
  const isSeen = (a: number, b: number): boolean => b >= from && a <= to;
  const groups = faultGroups(
    statusLog.faults.map((fault) => ({ ...fault, members: fault.members.map((name) => nameOf(host.members, name)) })),
    host.members.map((member) => member.name),
  );
  const rows = inRows(groups.filter((fault) => (fault.to ?? Infinity) >= from));
  const waits = waitSpans(host, from, now);
  const shown = membersWithNews(host, statusLog, topic, { from, waits });
  const named = (host.marks ?? []).filter(({ at }) => isSeen(at, at));
  const lanes = layLanes(host, shown, topic, { rows: Math.max(1, rows.length), hasMarks: named.length > 0 });
  const laneY = (key: string): number => {
    const lane = lanes.find((each) => each.key === key) ?? lanes.find((each) => each.key === 'others');
    return lane === undefined ? 0 : lane.top + lane.height / 2;
  };
  const draw: Draw = { host, statusLog, shown, x, from, isSeen, now, frame, laneY };
  const past = [
    ...named.map(({ at, name }): TimelineMark => ({ kind: 'named', x: x(at), y: laneY('marks'), label: name })),
    ...rows.flatMap((row, index) => faultMarks(draw, row, index, rows.length)),
    ...memberMarks(draw),
    ...sideMarks(draw),
    ...waits.map((wait) => waitMark(draw, wait)),
    ...withoutCovered([...takeoverMarks(draw), ...alertMarks(draw, topic)]),
  ];
  const marks = withoutCrowdedLabels([...past, ...aheadMarks(draw)]);
  const last = lanes.at(-1);
  return {
    lanes,
    height: last === undefined ? axisPx : last.top + last.height,
    past: marks.slice(0, past.length),
    ahead: marks.slice(past.length),
    isEmpty:
      statusLog.faults.length === 0 &&
      host.alerts.length === 0 &&
      past.every((mark) => mark.kind === 'span' && (thinLooks.has(mark.look) || mark.look === 'unrecorded')),
  };
}

interface Draw {
  readonly host: HostState;
  readonly statusLog: StatusLog;
  /** Members with their own lane. */
  readonly shown: readonly string[];
  readonly x: (at: number) => number;
  readonly from: number;
  readonly isSeen: (a: number, b: number) => boolean;
  readonly now: number;
  readonly frame: TimelineFrame;
  readonly laneY: (key: string) => number;
}

/** Each member gets its own lane in clusters of this size or smaller. */
const fewMembers = 4;

/** The members that get their own lane: first the topic's owners, then any members with faults or other activity. */
function membersWithNews(
  host: HostState,
  statusLog: StatusLog,
  topic: string | null,
  { from, waits }: { readonly from: number; readonly waits: readonly WaitSpan[] },
): readonly string[] {
  const names = host.members.map((member) => member.name);
  if (names.length <= fewMembers) return names;
  const ranks = ranksOf(host, host.topics.find((each) => each.topic === topic) ?? null);
  const acted = new Set(
    host.alerts.flatMap((alert) =>
      alert.steps
        .filter((step) => isTakeover(step) && step.at >= from)
        .map((step) => nameOf(host.members, step.member)),
    ),
  );
  const hasNews = (name: string): boolean =>
    acted.has(name) ||
    waits.some(({ member }) => member === name) ||
    statusLog.apart.some(({ member, to }) => member === name && (to ?? Infinity) >= from) ||
    (statusLog.statuses[name] ?? []).some((span) => span.status !== 'alive' && (span.to === null || span.to >= from));
  const shown = names
    .filter((name) => ranks[name] !== undefined || hasNews(name))
    .toSorted((a, b) => (ranks[a] ?? names.length) - (ranks[b] ?? names.length));
  // The remaining members share one lane. If only one member remains, give it its own lane instead of a lane labelled
  // "one other".
  return shown.length === names.length - 1 ? [...shown, ...names.filter((name) => !shown.includes(name))] : shown;
}

/** These span styles are drawn as thin lines, so labels may overlap them. */
const thinLooks: ReadonlySet<SpanLook> = new Set(['alive', 'starting', 'left', 'ghost']);

/**
 * Removes a marker's label if it would run into the next mark in its lane. If several markers are close together, only
 * the last one keeps its label.
 */
function withoutCrowdedLabels(marks: readonly TimelineMark[]): readonly TimelineMark[] {
  const startX = (mark: TimelineMark): number => (mark.kind === 'span' ? mark.x1 : mark.x);
  const nextX = new Map<number, number>();
  const crowded = new Set<TimelineMark>();
  for (const mark of marks.toSorted((a, b) => startX(b) - startX(a))) {
    if (mark.kind === 'span' && thinLooks.has(mark.look)) continue;
    const room = (nextX.get(mark.y) ?? Infinity) - startX(mark);
    if (mark.kind !== 'span' && mark.label !== null && room < mark.label.length * 6.6 + 26) crowded.add(mark);
    nextX.set(mark.y, startX(mark));
  }
  return marks.map((mark) => (crowded.has(mark) ? { ...mark, label: null } : mark));
}

function layLanes(
  host: HostState,
  shown: readonly string[],
  topic: string | null,
  { rows, hasMarks }: { readonly rows: number; readonly hasMarks: boolean },
): readonly Lane[] {
  const rest = host.members.length - shown.length;
  const faultsPx = rows === 1 ? 0 : rows * faultLooks[2].pitch + 4;
  const count =
    shown.length + (rest === 0 ? 0 : 1) + (topic === null ? 0 : 1) + (rows === 1 ? 1 : 0) + (hasMarks ? 1 : 0);
  const fitting = Math.floor((panePx - axisPx - 4 - faultsPx) / count);
  const laneHeight = Math.max(laneLimits.least, Math.min(laneLimits.most, fitting));
  const keys = [
    ...(hasMarks ? [{ key: 'marks', title: 'Marks', height: laneHeight }] : []),
    { key: 'faults', title: 'Faults', height: Math.max(laneHeight, faultsPx) },
    ...shown.map((name) => ({ key: `member:${name}`, title: name, height: laneHeight })),
    ...(rest === 0 ? [] : [{ key: 'others', title: `${rest} others`, height: laneHeight }]),
    ...(topic === null ? [] : [{ key: 'topic', title: topic, height: laneHeight }]),
  ];
  let top = axisPx + 4;
  return keys.map((lane) => {
    const made = { ...lane, top };
    top += lane.height;
    return made;
  });
}

function faultMarks(
  { x, isSeen, frame, now, laneY }: Draw,
  inRow: readonly FaultGroup[],
  row: number,
  rows: number,
): readonly TimelineMark[] {
  const { height, pitch } = faultLooks[rows === 1 ? 1 : 2];
  const y = laneY('faults') + (row - 0.5) * pitch;
  return inRow.flatMap((fault, place): TimelineMark[] => {
    const end = fault.to ?? frame.anchor + farMs;
    if (!isSeen(fault.from, end)) return [];
    const label = fault.words;
    const open = fault.to === null ? { seenTo: x(now) } : {};
    // A fault's label must fit into the free space in its row. It ends before the next fault's bar, and never covers a
    // fault that is still active.
    const [before, next] = [inRow[place - 1], inRow[place + 1]];
    const words = label.length * 6.3 + 12;
    const length = x(fault.to ?? now) - x(fault.from);
    const room = next === undefined ? Infinity : x(next.from) - x(fault.from);
    // If a bar is too narrow for its label, the label goes beside it: on the left while the fault is active, and on the
    // right once it has ended.
    const roomBefore = before === undefined ? Infinity : x(fault.from) - x(before.to ?? now);
    const isNextBefore = next?.to === null && x(now) - x(next.from) <= words + 14;
    const roomAfter = roomBefore < 0 ? 0 : room - Math.max(0, length) - (isNextBefore ? words : 0);
    const hasRoomBeside = (fault.to === null ? roomBefore : roomAfter) > words;
    const hasRoom = Math.min(length, room) > words + 14 || hasRoomBeside;
    const shown = hasRoom ? label : null;
    return [{ kind: 'span', look: 'fault', x1: x(fault.from), x2: x(end), y, height, label: shown, ...open }];
  });
}

/** Labels a member's lane with who was on its side of a split, such as `with 2` (for kapacitor-2) or `alone`. */
function sideMarks({ statusLog, shown, x, isSeen, frame, now, laneY }: Draw): readonly TimelineMark[] {
  return statusLog.apart
    .filter(({ member, from, to }) => shown.includes(member) && isSeen(from, to ?? Infinity))
    .map(({ member, others, from, to }): TimelineMark => {
      const words = others.length === 0 ? 'alone' : `with ${listed(others.map(numberOf))}`;
      const mark = { kind: 'span', look: 'apart', x1: x(from), y: laneY(`member:${member}`) } as const;
      if (to === null) return { ...mark, x2: x(frame.anchor + farMs), label: words, seenTo: x(now) };
      return { ...mark, x2: x(to), label: x(to) - x(from) > words.length * 6.3 + 26 ? words : null };
    });
}

/** Whether the status means that the member has not run yet. */
function isYetToRun(status: StatusSpan['status']): boolean {
  return status === 'unknown' || status === 'starting';
}

function memberMarks({ host, statusLog, shown, x, isSeen, frame, laneY, from, now }: Draw): readonly TimelineMark[] {
  // Members that are not in `shown` share one lane, which shows only the first one's status log.
  const other = host.members.find((member) => !shown.includes(member.name))?.name;
  return [...shown, ...(other === undefined ? [] : [other])].flatMap((name): TimelineMark[] => {
    const y = laneY(`member:${name}`);
    const member = host.members.find((each) => each.name === name);
    const spans = statusLog.statuses[name] ?? [];
    const recorded = Math.max(statusLog.since ?? frame.anchor, 0);
    const begun = Math.min(spans[0]?.from ?? recorded, recorded);
    // Mark the time before the status log began as "unrecorded", but only if the member was already running by then.
    const ranBefore = spans[0] !== undefined && spans[0].from <= recorded && !isYetToRun(spans[0].status);
    const marks: TimelineMark[] =
      begun > from && host.lab.status === 'running' && ranBefore
        ? [{ kind: 'span', look: 'unrecorded', x1: x(from), x2: x(begun), y, label: null }]
        : [];
    spans.forEach((span, index) => {
      const end = span.to ?? frame.anchor + farMs;
      if (!isSeen(span.from, end) || (index === 0 && span.status === 'unknown' && span.to !== null)) return;
      const isDown = span.status === 'unknown' && span.to === null;
      const dead = span.status === 'dead' && span.to !== null ? `dead, ${duration(span.to - span.from)}` : null;
      const open = span.to === null ? { seenTo: x(now) } : {};
      const label = isDown && member !== undefined ? statusWord({ status: 'unknown', process: member.process }) : dead;
      marks.push({ kind: 'span', look: span.status, x1: x(span.from), x2: x(end), y, label, ...open });
      const before = spans[index - 1]?.status;
      if (span.status === 'alive' && (before === 'dead' || before === 'left'))
        marks.push({ kind: 'back', x: x(span.from), y, label: null });
    });
    return marks;
  });
}

/**
 * A member may be waiting for its turn to handle several events. For each member, this returns only the wait that ends
 * first, because the bars would otherwise overlap.
 */
function firstWaits(host: HostState, now: number): readonly Waiting[] {
  const first = new Map<string, Waiting>();
  for (const wait of notableWaits(host, now))
    if (wait.until < (first.get(wait.member)?.until ?? Infinity)) first.set(wait.member, wait);
  return [...first.values()];
}

const coveredPx = 4;

/** Removes duplicate markers: those that look the same and are in almost the same place. Spans are always kept. */
function withoutCovered(marks: readonly TimelineMark[]): readonly TimelineMark[] {
  const placeOf = (mark: TimelineMark): unknown =>
    mark.kind === 'span'
      ? mark
      : `${Math.round(mark.x / coveredPx)} ${mark.y} ${mark.kind === 'alert' ? mark.level : mark.kind}`;
  return [...new Map(marks.map((mark) => [placeOf(mark), mark])).values()];
}

interface WaitSpan {
  readonly member: string;
  readonly from: number;
  to: number;
}

/** Takes each wait from the owner's own steps, so that it stays when it is over. Brief waits are normal, and left out. */
function waitSpans(host: HostState, from: number, now: number): readonly WaitSpan[] {
  const waits = host.alerts
    .filter((alert) => isActive(alert, from))
    .flatMap(({ steps }) =>
      steps
        .filter((step) => step.did === 'waiting')
        .map((step) => {
          const end = steps.find(({ did, member, at }) => waitEnds.has(did) && member === step.member && at >= step.at);
          const planned = step.at + plannedWaitMs(step, host.lab.plan.delayPerMemberMs);
          return {
            member: nameOf(host.members, step.member),
            from: step.at,
            to: Math.min(planned, end?.at ?? planned),
          };
        }),
    )
    .filter((wait) => Math.min(wait.to, now) - wait.from >= quietWaitMs)
    .toSorted((a, b) => a.member.localeCompare(b.member) || a.from - b.from);
  // During a backlog, a member waits for many events at once. One bar stands for all that overlap.
  const bars: WaitSpan[] = [];
  for (const wait of waits) {
    const last = bars.at(-1);
    if (last?.member === wait.member && wait.from <= last.to) last.to = Math.max(last.to, wait.to);
    else bars.push(wait);
  }
  return bars;
}

function waitMark({ x, laneY }: Draw, { member, from, to }: WaitSpan): TimelineMark {
  return { kind: 'span', look: 'waiting', x1: x(from), x2: x(to), y: laneY(`member:${member}`), label: null };
}

/** The first takeover step for each member that took over. */
function firstTakeovers(steps: readonly AlertStep[]): readonly AlertStep[] {
  const takeovers = steps.filter(isTakeover);
  return takeovers.filter((step, index) => takeovers.findIndex((other) => other.member === step.member) === index);
}

/** Whether this member delivered the alert although another member had already delivered it. */
function isSecondDeliverer({ members }: HostState, alert: AlertRecord, member: string): boolean {
  const deliverers = alert.deliveries.map((delivery) => nameOf(members, delivery.member ?? ''));
  return alert.outcome === 'duplicate' && deliverers.indexOf(nameOf(members, member)) > 0;
}

function takeoverMarks({ host, x, from, isSeen, laneY }: Draw): readonly TimelineMark[] {
  return host.alerts
    .filter((alert) => isActive(alert, from))
    .flatMap((alert) =>
      firstTakeovers(alert.steps)
        .filter((step) => isSeen(step.at, step.at))
        .map((step): TimelineMark => ({
          kind: 'takeover',
          x: x(step.at),
          y: laneY(`member:${nameOf(host.members, step.member)}`),
          label: isSecondDeliverer(host, alert, step.member) ? 'delivered too' : 'took over',
        })),
    );
}

function alertMarks({ host, x, isSeen, laneY }: Draw, topic: string | null): readonly TimelineMark[] {
  if (topic === null) return [];
  return host.alerts
    .filter((alert) => alert.topic === topic && isSeen(startOf(alert), startOf(alert)))
    .toReversed()
    .map((alert) => ({
      kind: 'alert',
      level: alert.level,
      x: x(startOf(alert)),
      y: laneY('topic'),
      label: shortEvent(alert.event),
      alertKey: alert.key,
    }));
}

/** Deadlines: when a suspect will be declared dead, and when a waiting owner will take over. */
function aheadMarks({ host, x, laneY, now, frame }: Draw): readonly TimelineMark[] {
  const dying = allMembers(host).flatMap((member): TimelineMark[] => {
    if (member.deadAt === null) return [];
    const y = laneY(`member:${member.name}`);
    return [
      { kind: 'span', look: 'suspect-ahead', x1: x(frame.anchor - farMs), x2: x(member.deadAt), y, label: null },
      { kind: 'dead-ahead', x: x(member.deadAt), y, label: `dead, in ${countdown(member.deadAt - now)}` },
    ];
  });
  const waiting = firstWaits(host, now).map((wait): TimelineMark => ({
    kind: 'takeover-ahead',
    x: x(wait.until),
    y: laneY(`member:${wait.member}`),
    label: `takes over, in ${countdown(wait.until - now)}`,
  }));
  return [...dying, ...waiting];
}

export interface AxisTick {
  readonly at: number;
  readonly isLabelled: boolean;
}

/** Grid lines at round time intervals, with room for their labels. */
export function axisTicks(from: number, to: number, pxPerMs: number): readonly AxisTick[] {
  const steps = [1_000, 2_000, 5_000, 10_000, 20_000, 60_000, 120_000, 300_000];
  const step = steps.find((each) => each * pxPerMs >= 62) ?? 300_000;
  const isEveryOther = step * pxPerMs < 110 && step < 60_000;
  const ticks: AxisTick[] = [];
  for (let at = Math.ceil(from / step) * step; at <= to; at += step)
    ticks.push({ at, isLabelled: !isEveryOther || Math.round(at / step) % 2 === 0 });
  return ticks;
}
