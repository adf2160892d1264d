/** Checks what became of the tasks in a cluster with `share-tasks` (rule D46). */
import type { CatalogEvent, HeldTask } from '../task-cluster.ts';
import { checkServices } from './check-services.ts';
import { checkFiles } from './load-files.ts';
import { outages, type Plan } from './plan.ts';
import type { SaveRequest } from './saver.ts';
import { isKept } from './saves.ts';
import type { ServicesOutcome } from './service-saves.ts';

export interface SavesOutcome {
  readonly requests: readonly SaveRequest[];
  readonly events: readonly CatalogEvent[];
  /** Each member's tasks at the end. */
  readonly held: readonly (readonly HeldTask[])[];
  /** The text of all files in `removed/`. */
  readonly setAside: string;
  /** Null without `share-services`. */
  readonly services: ServicesOutcome | null;
}

/** How long members may still take each other for dead after a fault. */
const recoverySeconds = 12;

export function checkSaves(plan: Plan, outcome: SavesOutcome): readonly string[] {
  const kept = outcome.requests.filter(({ answer, member, at }) => answer?.error === null && isKept(plan, member, at));
  const serious = [
    ...differences(outcome),
    ...checkFiles(plan, outcome),
    ...checkServices(plan, outcome),
    ...kept.flatMap((one) => [lossOf(one, outcome), returnOf(one, outcome), missedReload(one, outcome)]),
    ...kept.map((one) => runAfterDeletion(plan, one, outcome)),
  ].flatMap((text) => (text === undefined ? [] : `saves: ${text} (serious)`));
  return [...serious, ...outcome.requests.flatMap((one) => wrongRefusal(plan, one) ?? [])];
}

function describe({ kind, task, member, at }: SaveRequest): string {
  return `the ${kind} of ${task} on m${member} in second ${at}`;
}

function differences({ held }: SavesOutcome): readonly string[] {
  const texts = held.map((tasks) => tasks.map(({ id, script, status }) => `${id} ${status} ${script}`).sort());
  const odd = texts.flat().find((text) => texts.some((own) => !own.includes(text)));
  const idle = held.flat().find(({ status, running }) => (status === 'enabled') !== (running !== null));
  return [
    ...(odd === undefined ? [] : [`members end with different tasks, such as ${odd}`]),
    ...(idle === undefined ? [] : [`a member's runs don't fit the status of ${idle.id}`]),
  ];
}

function finalOf(task: string, { held }: SavesOutcome): string | null {
  return held[0]?.find(({ id }) => id === task)?.script ?? null;
}

/** A saved script stays, unless somebody who had it has changed it, or it was set aside. */
function lossOf(request: SaveRequest, outcome: SavesOutcome): string | undefined {
  const { task, script } = request;
  if (script === null || script === finalOf(task, outcome)) return undefined;
  const had = ({ member, before, askedMs, answer }: SaveRequest): boolean =>
    before === script ||
    outcome.events.some(
      (one) =>
        one.member === member && one.script === script && one.atMs >= askedMs && one.atMs <= (answer?.atMs ?? Infinity),
    );
  const isChanged = outcome.requests.some((one) => one.task === task && one.script !== script && had(one));
  return isChanged || outcome.setAside.includes(JSON.stringify(script)) ? undefined : `${describe(request)} is lost`;
}

/** An enabling saves the member's version once more. If that member doesn't know of a newer one yet, it may win. */
function isSavedAgain({ task, before }: SaveRequest, { requests }: SavesOutcome, sinceMs: number): boolean {
  return requests.some(
    (one) =>
      one.task === task &&
      one.kind === 'enable' &&
      one.script === before &&
      (one.answer?.atMs ?? Infinity) >= sinceMs &&
      !one.isCutOff,
  );
}

function returnOf(request: SaveRequest, outcome: SavesOutcome): string | undefined {
  const { task, before, script, askedMs, isCutOff } = request;
  if (before === null || before === script || isCutOff || isSavedAgain(request, outcome, askedMs)) return undefined;
  return finalOf(task, outcome) === before ? `what was there before ${describe(request)} has returned` : undefined;
}

/** A member that has missed both of Chronograf's calls must reload all the same. */
function missedReload(request: SaveRequest, outcome: SavesOutcome): string | undefined {
  const { task, kind, script } = request;
  if (kind === 'save' || kind === 'enable' || script !== finalOf(task, outcome)) return undefined;
  const isOld = outcome.held.flat().some(({ id, running }) => id === task && running !== null && running !== script);
  return isOld ? `a member still runs what was there before ${describe(request)}` : undefined;
}

/** A member that starts must not run a deleted task, unless the others are out of reach. One that thaws gets the saves in order. */
function runAfterDeletion({ faults }: Plan, request: SaveRequest, outcome: SavesOutcome): string | undefined {
  const { kind, at, before, askedMs } = request;
  if (kind !== 'delete' || before === null || isSavedAgain(request, outcome, askedMs)) return undefined;
  const start = outcome.events.find(({ isStart, member, script, atMs }) => {
    const second = at + (atMs - askedMs) / 1000;
    const isHindered = faults.some(
      (one) =>
        outages.includes(one.kind) &&
        (one.member !== member || one.kind === 'split' || one.kind === 'freeze') &&
        one.from <= second + 1 &&
        second <= one.to + recoverySeconds,
    );
    return isStart && script === before && second > at + 2 && !isHindered;
  });
  return start && `m${start.member} has started ${start.id} after ${describe(request)}`;
}

function wrongRefusal({ faults, isStarved }: Plan, request: SaveRequest): string | undefined {
  const { kind, at, answer } = request;
  if (answer?.error?.status !== 503) return undefined;
  const hasReason = faults.some(
    (one) => outages.includes(one.kind) && one.from <= at + 2 && at <= one.to + recoverySeconds,
  );
  return kind !== 'enable' && (hasReason || isStarved) ? undefined : `saves: ${describe(request)} was refused`;
}
