/**
 * Converts times to pixels for an alert's lifecycle diagram. The axis is linear. If something happened much later, for
 * example because an owner came back, the axis has a break followed by a second linear segment.
 */
interface Piece {
  readonly from: number;
  readonly to: number;
  readonly left: number;
  readonly right: number;
}

export interface TimeScale {
  readonly main: Piece;
  readonly late: Piece | null;
  /** The x coordinate of the middle of the break in the time axis. Null if the axis has no break. */
  readonly breakAt: number | null;
  readonly x: (at: number) => number;
}

/** The minimum lifetime to draw. Shorter-lived alerts are drawn as if they had lasted this long. */
const shortestMs = 12;
/**
 * How late a step must be to be drawn after a break in the axis. It is measured from the alert's last delivery, in
 * multiples of the alert's lifetime (the time from the event to that delivery).
 */
const lateLives = 1.5;
const breakPx = 34;
const latePart = 0.16;

/**
 * An alert's timestamps. `life` covers everything up to its last delivery, or up to now if it is still pending. `after`
 * covers anything that happened later, which may be drawn beyond a break in the time axis.
 */
export interface LifeTimes {
  readonly event: number;
  readonly life: readonly number[];
  readonly after: readonly number[];
}

export function timeScale({ event, life: lived, after }: LifeTimes, left: number, right: number): TimeScale {
  const sorted = [event, ...lived, ...after].toSorted((a, b) => a - b);
  const first = sorted[0] ?? event;
  const core = coreEnd(event, Math.max(event, ...lived), sorted);
  const life = Math.max(shortestMs, core - first);
  const lateTimes = sorted.filter((at) => at > core);
  const mainRight = lateTimes.length === 0 ? right : right - (right - left) * latePart - breakPx;
  const main: Piece = { from: first - life * 1.05, to: core + life * 1.1, left, right: mainRight };
  if (lateTimes.length === 0) return { main, late: null, breakAt: null, x: (at) => place(main, at) };
  const [lateFrom = core, lateTo = core] = [lateTimes[0], lateTimes.at(-1)];
  const pad = Math.max(shortestMs, (lateTo - lateFrom) * 0.4);
  const late: Piece = { from: lateFrom - pad, to: lateTo + pad, left: mainRight + breakPx, right };
  return {
    main,
    late,
    breakAt: mainRight + breakPx / 2,
    x: (at) => (at <= main.to ? place(main, at) : at < late.from ? mainRight + breakPx / 2 : place(late, at)),
  };
}

function place({ from, to, left, right }: Piece, at: number): number {
  const x = left + ((at - from) / (to - from)) * (right - left);
  return Math.min(right, Math.max(left, x));
}

/**
 * The last timestamp drawn before the break in the axis. This is the end of the alert's lifetime, or the last follow-up
 * step that came soon after it (see `lateLives`).
 */
function coreEnd(event: number, lifeEnd: number, sorted: readonly number[]): number {
  const reach = Math.max(shortestMs * 4, lifeEnd - event) * lateLives;
  return Math.max(lifeEnd, ...sorted.filter((at) => at <= lifeEnd + reach));
}

export interface Tick {
  readonly at: number;
  readonly x: number;
  /** Milliseconds since the event. */
  readonly offsetMs: number;
}

/** The ticks on the time axis: about 100 px or more apart, at round-number offsets from the event. */
export function ticksOf(event: number, { main, x }: TimeScale): readonly Tick[] {
  const step = roundStep((main.to - main.from) / Math.max(3, (main.right - main.left) / 105));
  const ticks: Tick[] = [];
  for (let n = Math.ceil((main.from - event) / step); event + n * step <= main.to; n++)
    ticks.push({ at: event + n * step, x: x(event + n * step), offsetMs: n * step });
  return ticks;
}

/** Rounds a tick interval (in ms) up to 1, 2 or 5 times a power of ten or, above 30 s, to whole minutes. */
export function roundStep(least: number): number {
  if (least > 30_000) return Math.ceil(least / 60_000) * 60_000;
  const power = 10 ** Math.floor(Math.log10(Math.max(least, 0.001)));
  for (const factor of [1, 2, 5, 10]) if (factor * power >= least) return factor * power;
  return 10 * power;
}
