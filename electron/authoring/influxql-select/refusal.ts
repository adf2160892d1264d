import { needsInflux } from '../../../member/base/influx/needs-influx.ts';

/** Thrown only inside this folder. `select` returns its message. */
export class Refusal extends Error {}

export function refuse(what: string): never {
  throw new Refusal(needsInflux(what));
}

/** InfluxDB leaves the order of such points open. */
export function refuseTie(what: string): never {
  return refuse(`${what} where several series have a point at the same time; group by *`);
}
