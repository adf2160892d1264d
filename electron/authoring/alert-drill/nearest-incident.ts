/** Moves an incident towards the normal values, so that the value which a plan names is near the real threshold. */
import type { FoundIncident } from './drill.ts';
import type { FieldChange } from './incidents.ts';
import type { Player } from './player.ts';
import type { RealSeries } from './real-series.ts';

/** The result is at most this share away from a value that does not fire. */
const tolerance = 0.09;
const mostSteps = 16;

export function nearestIncident(player: Player, series: readonly RealSeries[], first: FoundIncident): FoundIncident {
  let found = first;

  for (const [index, change] of first.incident.changes.entries()) {
    const field = first.incident.targets.flatMap(({ fields }) => fields).find(({ name }) => name === change.name);
    const amount = 'value' in change ? change.value : change.perSecond;
    if (field === undefined || typeof amount !== 'number') continue;

    const { targets, changes } = found.incident;
    const firing = new Map<number, FoundIncident>();
    const fires = (tried: number): boolean => {
      const incident = { targets, changes: changes.with(index, withAmount(change, tried)) };
      const played = player.play(series, incident);
      if (played.level >= first.played.level) firing.set(tried, { incident, played });
      return firing.has(tried);
    };

    const normal = 'value' in change ? Number(field.value) : field.perSecond;
    const isWhole = field.type === 'int' && 'value' in change;
    found = firing.get(searchEdge(normal, amount, isWhole, fires)) ?? found;
  }

  return found;
}

function withAmount(change: FieldChange, amount: number): FieldChange {
  return 'value' in change ? { name: change.name, value: amount } : { name: change.name, perSecond: amount };
}

/** Returns `extreme` if there is no edge to find, as when anything but the normal value fires. */
function searchEdge(normal: number, extreme: number, isWhole: boolean, fires: (value: number) => boolean): number {
  const round = (value: number): number => Number((isWhole ? Math.round(value) : value).toPrecision(3));
  let quiet = normal;
  let firing = extreme;

  // Most incidents are just beyond a threshold already, which one more run shows.
  let next = round(extreme + Math.sign(normal - extreme) * Math.abs(extreme) * (tolerance - 0.01));
  if (extreme === 0) next = round(between(quiet, firing));

  for (let step = 0; step < mostSteps; step++) {
    const isNear = Math.abs(firing - quiet) <= tolerance * Math.min(Math.abs(firing), Math.abs(quiet));
    const isInside = (next - quiet) * (next - firing) < 0;
    if (isNear || (!isInside && step > 0)) return quiet === normal && !isNear && !isWhole ? extreme : firing;

    if (isInside && fires(next)) firing = next;
    else if (isInside) quiet = next;
    next = round(between(quiet, firing));
  }

  return extreme;
}

/** The two may be many powers of ten apart. */
function between(a: number, b: number): number {
  if (a === 0 || b === 0) return (a + b) / 10;
  return a * b > 0 ? Math.sign(a) * Math.sqrt(a * b) : 0;
}
