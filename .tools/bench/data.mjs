// Generates the points. The seeds are fixed, so every machine and run sends the same bytes.

export const pad = (n, w) => String(n).padStart(w, '0');
export function rng(seed) {
  // mulberry32: same data on every run and machine
  let a = seed >>> 0;
  return () => {
    a = (a + 0x6d2b79f5) | 0;
    let t = Math.imul(a ^ (a >>> 15), 1 | a);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };
}

// Shortest decimal with two places: what is written is exactly what a server must read back.
export const dec = (x) => Math.round(x * 100) / 100;
export const lit = (x) => (Number.isInteger(x) ? `${x}.0` : String(x));

export const T0 = 1_700_000_000; // seconds, a multiple of 10
export const NS = (sec, ms = 0) => `${sec}${pad(ms, 3)}000000`;
export const DBRP = [{ db: 'bench', rp: 'autogen' }];
export const REGIONS = ['eu-1', 'eu-2', 'us-1', 'us-2', 'ap-1', 'ap-2', 'sa-1', 'af-1'];

export class Lanes {
  // cuts lines into request bodies of `per` points, one list per connection
  constructor(lanes, per) {
    this.per = per;
    this.l = Array.from({ length: lanes }, () => ({ lines: [], bodies: [] }));
  }
  add(lane, line) {
    const x = this.l[lane];
    x.lines.push(line);
    if (x.lines.length >= this.per) this.cut(lane);
  }
  cut(lane) {
    const x = this.l[lane];
    if (x.lines.length) {
      x.bodies.push({ n: x.lines.length, buf: Buffer.from(x.lines.join('\n') + '\n') });
      x.lines = [];
    }
  }
  done() {
    this.l.forEach((_, i) => this.cut(i));
    return this.l.map((x) => x.bodies);
  }
}

export function cpuPoint(m, i, r) {
  const host = i % 100;
  const region = REGIONS[host % 8];
  const user = dec(r() * 60),
    sys = dec(r() * 30),
    idle = dec(r() * 60);
  return {
    host: `h${pad(host, 4)}`,
    region,
    user,
    sys,
    idle,
    line: `${m},cpu=cpu-total,host=h${pad(host, 4)},region=${region} usage_idle=${idle},usage_system=${sys},usage_user=${user},uptime=${100000 + i}i ${NS(T0 + Math.floor(i / 1000), i % 1000)}`,
  };
}
export const rowOf = (series, i = 0) =>
  Object.fromEntries((series?.[i]?.columns ?? []).map((c, k) => [c, series[i].values.at(-1)[k]]));
export const close = (a, b) => typeof a === 'number' && Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(a), Math.abs(b));
