/** A function of a point. It may modify its argument. */
type Objective = (at: Float64Array) => number;

const maxIterations = 1000;
/** The cost of visiting one coordinate of one corner. */
const coordinateWork = 15;
const reflection = 1;
const contraction = 0.5;
const expansion = 2;

/**
 * Minimizes `objective` with the Nelder-Mead (downhill simplex) method. It takes the same steps in the same order as
 * InfluxDB 1.1, so that both find the same parameters.
 *
 * It pauses after each step, and yields the step's work. `objectiveWork` is the cost of one call to `objective`.
 */
export function* minimize(
  objective: Objective,
  objectiveWork: number,
  start: readonly number[],
  tolerance: number,
): Generator<number, { value: number; at: Float64Array }> {
  const simplex = new Simplex(objective, start);
  const simplexWork = coordinateWork * start.length ** 2;
  yield simplexWork;

  for (let corner = 0; corner <= start.length; corner++) {
    simplex.evaluate(corner);
    yield objectiveWork;
  }
  for (let iteration = 0; iteration < maxIterations; iteration++) {
    simplex.step();
    if (simplex.deviation() < tolerance) break;
    yield simplexWork + 2 * objectiveWork;
  }
  return simplex.result();
}

/** A step allocates nothing, because one fit takes up to 16,000 of them. */
class Simplex {
  private readonly objective: Objective;
  private readonly corners: readonly Float64Array[];
  private readonly values: Float64Array;
  private readonly center: Float64Array;
  private readonly reflected: Float64Array;
  /** The expanded or the contracted point. */
  private readonly tried: Float64Array;
  private worst = 0;
  private second = 0;
  private best = 0;

  constructor(objective: Objective, start: readonly number[]) {
    const n = start.length;
    const far = (Math.sqrt(n + 1) - 1 + n) / (n * Math.SQRT2);
    const near = (Math.sqrt(n + 1) - 1) / (n * Math.SQRT2);
    const others = start.map((_, i) => start.map((value, j) => value + (i === j ? far : near)));

    this.objective = objective;
    this.corners = [start, ...others].map((corner) => new Float64Array(corner));
    this.values = new Float64Array(n + 1);
    this.center = new Float64Array(n);
    this.reflected = new Float64Array(n);
    this.tried = new Float64Array(n);
  }

  evaluate(corner: number): void {
    this.values[corner] = this.objective(this.corner(corner));
  }

  step(): void {
    this.rank();
    this.findCenter();
    const { worst, second, best, reflected, tried } = this;
    const atReflected = this.tryPoint(reflected, this.corner(worst), -reflection);

    // The order of these conditions matters, because `replace` may change the values that the next one compares.
    if (atReflected < this.value(second) && atReflected >= this.value(best)) this.replace(reflected, atReflected);
    if (atReflected < this.value(best)) {
      const atExpanded = this.tryPoint(tried, reflected, expansion);
      if (atExpanded < atReflected) this.replace(tried, atExpanded);
      else this.replace(reflected, atReflected);
    }
    if (atReflected >= this.value(second)) {
      const isOutside = atReflected < this.value(worst);
      const atContracted = this.tryPoint(tried, isOutside ? reflected : this.corner(worst), contraction);
      if (atContracted < this.value(worst)) this.replace(tried, atContracted);
      else this.shrink();
    }
  }

  deviation(): number {
    const { values } = this;
    const n = values.length - 1;
    let sum = 0;
    for (let i = 0; i <= n; i++) sum += this.value(i);

    const average = sum / (n + 1);
    let variance = 0;
    for (let i = 0; i <= n; i++) {
      const difference = this.value(i) - average;
      variance += (difference * difference) / n;
    }
    return Math.sqrt(variance);
  }

  result(): { value: number; at: Float64Array } {
    this.rank();
    const at = this.corner(this.best).slice();
    return { value: this.objective(this.corner(this.best)), at };
  }

  private corner(index: number): Float64Array {
    return this.corners[index] ?? this.center;
  }

  private value(index: number): number {
    return this.values[index] ?? 0;
  }

  private rank(): void {
    const { length } = this.values;
    let worst = 0;
    let best = 0;
    for (let i = 0; i < length; i++) {
      if (this.value(i) > this.value(worst)) worst = i;
      if (this.value(i) < this.value(best)) best = i;
    }
    let second = best;
    for (let i = 0; i < length; i++)
      if (this.value(i) > this.value(second) && this.value(i) < this.value(worst)) second = i;

    this.worst = worst;
    this.best = best;
    this.second = second;
  }

  /** The center of all corners but the worst. */
  private findCenter(): void {
    const { center } = this;
    const n = center.length;
    for (let i = 0; i < n; i++) center[i] = 0;
    for (let index = 0; index <= n; index++) {
      if (index === this.worst) continue;
      const corner = this.corner(index);
      for (let i = 0; i < n; i++) center[i] = (center[i] ?? 0) + (corner[i] ?? 0);
    }
    for (let i = 0; i < n; i++) center[i] = (center[i] ?? 0) / n;
  }

  /** Puts the point that lies this share of the way from the center to `toward` into `point`, and returns its value. */
  private tryPoint(point: Float64Array, toward: Float64Array, share: number): number {
    const { center } = this;
    for (let i = 0; i < point.length; i++) point[i] = (center[i] ?? 0) + share * ((toward[i] ?? 0) - (center[i] ?? 0));
    return this.objective(point);
  }

  private replace(point: Float64Array, value: number): void {
    const corner = this.corner(this.worst);
    for (let i = 0; i < point.length; i++) corner[i] = point[i] ?? 0;
    this.values[this.worst] = value;
  }

  private shrink(): void {
    const best = this.corner(this.best);
    for (const corner of this.corners) {
      if (corner === best) continue;
      for (let i = 0; i < corner.length; i++) corner[i] = (best[i] ?? 0) + ((corner[i] ?? 0) - (best[i] ?? 0)) / 2;
    }
    this.evaluate(this.worst);
    this.evaluate(this.second);
  }
}
