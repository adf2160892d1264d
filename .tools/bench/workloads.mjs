// A workload is generated once, then played to each server: `warm` and `main` are request bodies per connection lane,
// `expect` names the exact count the last node of each task must have collected, `verify` checks values.
import { tsImport } from 'tsx/esm/api';
import { close, cpuPoint, dec, Lanes, lit, NS, pad, REGIONS, rng, rowOf, T0 } from './data.mjs';

const { Fleet } = await tsImport('./fleet.ts', import.meta.url);

export const WORKLOADS = {
  F1: { title: '1000 hosts, default inputs', points: 324000, per: 1, make: (o) => hosts(1000, false, 'telegraf', o) },
  F2: { title: '100 full hosts', points: 487200, per: 1, make: (o) => hosts(100, true, 'telegraf', o) },
  F3: { title: 'F1 by subscription', points: 324000, per: 1, make: (o) => hosts(1000, false, 'subscription', o) },
  W1: { title: 'passthrough from|httpOut', points: 400000, per: 5000, make: (o) => passthrough('m1', o) },
  W2: { title: 'where + eval, 7 lambdas', points: 250000, per: 5000, make: lambdas },
  W3: { title: 'groupBy 1000, window 10s, mean + p95', points: 250000, per: 5000, make: windows },
  W4a: {
    title: 'alert, 1000 groups, 2000 state changes, post',
    points: 40000,
    per: 1000,
    make: (o) => alerts('m4a', true, o),
  },
  W4b: {
    title: 'alert, 1000 groups, levels evaluated, none changes',
    points: 150000,
    per: 5000,
    make: (o) => alerts('m4b', false, o),
  },
  W5: { title: 'join of two streams on tags', points: 200000, per: 5000, make: joins },
  W6: { title: '50 tasks on one db/rp', points: 20000, per: 1000, make: fanout },
  W7: { title: '100k series, window mean', points: 300000, per: 5000, make: cardinality, warm: 0 },
  W8: { title: 'write-to-alert at a steady low rate', points: 20000, warm: 2000, per: 20, make: lowrate },
  W9a: { title: '1 point per request, warm', points: 20000, warm: 20000, per: 1, make: (o) => passthrough('m9a', o) },
  W9b: { title: '5000 points per request', points: 400000, per: 5000, make: (o) => passthrough('m9b', o) },
  W9c: { title: '1 point per request, cold', points: 10000, warm: 0, per: 1, make: (o) => passthrough('m9c', o) },
};
export const ALIAS = {
  F: ['F1', 'F2', 'F3'],
  W4: ['W4a', 'W4b'],
  W9: ['W9a', 'W9b', 'W9c'],
  all: [...Object.keys(WORKLOADS), 'L'],
  quick: ['W1', 'W2', 'W3', 'W5'],
};

function hosts(count, isFull, writer, { points, warm, rulesFolder }) {
  // Hosts don't wait for each other's answers.
  const lanes = 20;
  const fleet = new Fleet({ isFull, writer, random: rng(10) });
  const roundPoints = count * fleet.measurements.length;
  const [warmRounds, rounds] = [warm, points].map((n) => Math.ceil(n / roundPoints));
  const bodies = (from, to) => {
    const made = Array.from({ length: lanes }, () => []);
    for (let round = from; round < to; round++) {
      const bodyOf = fleet.round(T0 + round * fleet.intervalSeconds);
      for (let host = 0; host < count; host++)
        made[host % lanes].push({
          buf: bodyOf(host),
          headers: fleet.headers,
          sender: writer === 'telegraf' ? host : undefined,
        });
    }
    return made;
  };
  const tasks = fleet.rules(rulesFolder).map((rule) => ({ ...rule, last: 'stream', settles: rule.points > 0 }));
  return {
    tasks,
    points: rounds * roundPoints,
    warm: bodies(0, warmRounds),
    main: bodies(warmRounds, warmRounds + rounds),
    expectWarm: tasks.map((rule) => rule.points * count * warmRounds),
    expect: tasks.map((rule) => rule.points * count * (warmRounds + rounds)),
    noprobe: true,
    async verify(s) {
      const { topics } = (await s.api('GET', '/alerts/topics?min-level=INFO')).json;
      if (topics.length > 0) return `healthy hosts have raised alerts in ${topics[0].id}`;
    },
  };
}

function passthrough(m, { points, warm, lanes, per }) {
  const r = rng(1);
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const last = [];
  for (let i = 0; i < warm + points; i++) {
    const p = cpuPoint(m, i, r);
    const lane = Math.floor(i / per) % lanes;
    (i < warm ? W : M).add(lane, p.line);
    last[lane] = p;
  }
  return {
    tasks: [{ id: `bench_${m}`, script: `stream\n    |from()\n        .measurement('${m}')\n    |httpOut('out')\n` }],
    warm: W.done(),
    main: M.done(),
    expectWarm: [warm],
    expect: [warm + points],
    async verify(s) {
      const row = rowOf((await s.api('GET', `/tasks/bench_${m}/out`)).json.series);
      if (!last.some((p) => p && row.usage_user === p.user && row.usage_idle === p.idle))
        return `last point ${JSON.stringify(row)} is none of the lanes' last`;
    },
  };
}

function lambdas({ points, warm, lanes, per }) {
  const r = rng(2);
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const last = [];
  const pass = [0, 0];
  for (let i = 0; i < warm + points; i++) {
    const p = cpuPoint('m2', i, r);
    const lane = Math.floor(i / per) % lanes;
    (i < warm ? W : M).add(lane, p.line);
    const busy = p.user + p.sys,
      total = 120 - p.idle,
      pct = (busy / total) * 100;
    if (busy > 12 && p.region !== 'ap-2' && pct > 15) {
      pass[i < warm ? 0 : 1]++;
      last[lane] = { busy, pct, state: busy > 50 ? 'hot' : 'cold', norm: Math.sqrt(busy * busy + 1) };
    }
  }
  const script = `stream
    |from()
        .measurement('m2')
    |where(lambda: "usage_user" + "usage_system" > 12.0 AND "region" != 'ap-2')
    |eval(lambda: "usage_user" + "usage_system", lambda: 120.0 - "usage_idle", lambda: "busy" / "total" * 100.0, lambda: if("busy" > 50.0, 'hot', 'cold'), lambda: sqrt("busy" * "busy" + 1.0))
        .as('busy', 'total', 'pct', 'state', 'norm')
        .keep('busy', 'pct', 'state', 'norm')
    |where(lambda: "pct" > 15.0)
    |httpOut('out')
`;
  return {
    tasks: [{ id: 'bench_m2', script }],
    warm: W.done(),
    main: M.done(),
    expectWarm: [pass[0]],
    expect: [pass[0] + pass[1]],
    async verify(s) {
      const row = rowOf((await s.api('GET', '/tasks/bench_m2/out')).json.series);
      if (
        !last.some(
          (p) =>
            p && close(row.busy, p.busy) && close(row.pct, p.pct) && close(row.norm, p.norm) && row.state === p.state,
        )
      )
        return `last point ${JSON.stringify(row)} is none of the lanes' last`;
    },
  };
}

function windows({ points, warm, lanes, per }) {
  const G = 1000,
    r = rng(3);
  const round10 = (n) => Math.max(10, Math.round(n / G / 10) * 10);
  const sw = warm ? round10(warm) : 0,
    sm = round10(points),
    secs = sw + sm;
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const vals = Array.from({ length: G }, () => []);
  for (let t = 0; t <= secs; t++)
    for (let g = 0; g < G; g++) {
      // one flush point per group after the last window
      const v = dec(r() * 100);
      if (t >= secs - 10 && t < secs) vals[g].push(v);
      (t < sw ? W : M).add(
        g % lanes,
        `m3,host=h${pad(g, 4)},region=${REGIONS[g % 8]} other=${t}i,value=${v} ${NS(T0 + t)}`,
      );
    }
  const win = (s) => G * (s / 10);
  const script = `var w = stream
    |from()
        .measurement('m3')
        .groupBy('host')
    |window()
        .period(10s)
        .every(10s)
        .align()

w
    |mean('value')
    |httpOut('mean')

w
    |percentile('value', 95.0)
    |httpOut('p95')
`;
  return {
    tasks: [{ id: 'bench_m3', script }],
    points: (sm + 1) * G,
    warm: W.done(),
    main: M.done(),
    expectWarm: [sw ? 2 * (win(sw) - G) : 0],
    expect: [2 * win(secs)],
    async verify(s) {
      const a = (await s.api('GET', '/tasks/bench_m3/mean')).json.series ?? [],
        b = (await s.api('GET', '/tasks/bench_m3/p95')).json.series ?? [];
      if (a.length !== G || b.length !== G) return `want ${G} series, got mean ${a.length}, percentile ${b.length}`;
      for (const [list, want, col] of [
        [a, (v) => v.reduce((x, y) => x + y, 0) / v.length, 'mean'],
        [b, (v) => [...v].sort((x, y) => x - y)[Math.floor(v.length * 0.95 + 0.5) - 1], 'percentile'],
      ]) {
        for (let i = 0; i < list.length; i++) {
          const g = Number(list[i].tags.host.slice(1));
          const got = rowOf(list, i)[col];
          if (!(Math.abs(got - want(vals[g])) < 1e-7))
            return `${col} of ${list[i].tags.host}: got ${got}, want ${want(vals[g])}`;
        }
      }
    },
  };
}

function alerts(m, changing, { points, warm, lanes, per, collector }) {
  const G = 1000,
    r = rng(4);
  const sw = Math.round(warm / G),
    sm = Math.max(24, Math.round(points / G));
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const events = new Map();
  let n = 0;
  for (let t = 0; t < sw + sm; t++)
    for (let g = 0; g < G; g++) {
      const k = t - sw - 2 - (g % 10); // each group: OK, then CRITICAL for 10 rounds, then OK again
      const crit = changing && k >= 0 && k < 10,
        flip = changing && (k === 0 || k === 10);
      const v = dec(crit ? 91 + r() * 8 : r() * 60);
      const L = t < sw ? W : M;
      L.add(g % lanes, `${m},host=h${pad(g, 4)},region=${REGIONS[g % 8]} value=${v} ${NS(T0 + t)}`);
      if (flip) {
        n++;
        const x = L.l[g % lanes];
        events.set(`bench_${m}/h${pad(g, 4)}/${crit ? 'CRITICAL' : 'OK'}`, {
          lane: g % lanes,
          body: x.lines.length ? x.bodies.length : x.bodies.length - 1,
        });
      }
    }
  const script = `stream
    |from()
        .measurement('${m}')
        .groupBy('host')
    |alert()
        .id('{{ .TaskName }}/{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}, value {{ index .Fields "value" }}')
        .warn(lambda: "value" > 70.0)
        .crit(lambda: "value" > 90.0)
        .stateChangesOnly()
        .post('${collector}/${m}')
`;
  return {
    tasks: [{ id: `bench_${m}`, script, last: 'alert' }],
    points: sm * G,
    warm: W.done(),
    main: M.done(),
    expectWarm: [sw * G],
    expect: [(sw + sm) * G],
    ...(changing
      ? { alerts: { path: `/${m}`, count: n, written: (ev) => events.get(`${ev.id}/${ev.level}`) }, noprobe: true }
      : {}),
  };
}

function joins({ points, warm, lanes, per }) {
  const G = 200,
    r = rng(5);
  const sw = Math.round(warm / 2 / G),
    sm = Math.round(points / 2 / G);
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const last = [];
  for (let t = 0; t < sw + sm; t++)
    for (let g = 0; g < G; g++) {
      const a = dec(r() * 100),
        b = dec(r() * 100);
      const L = t < sw ? W : M;
      const ts = NS(T0 + t);
      L.add(g % lanes, `m5a,host=h${pad(g, 4)} value=${a} ${ts}`);
      L.add(g % lanes, `m5b,host=h${pad(g, 4)} value=${b} ${ts}`);
      last[g] = a + b;
    }
  const script = `var a = stream
    |from()
        .measurement('m5a')
        .groupBy('host')

var b = stream
    |from()
        .measurement('m5b')
        .groupBy('host')

a
    |join(b)
        .as('a', 'b')
    |eval(lambda: "a.value" + "b.value")
        .as('sum')
    |httpOut('out')
`;
  return {
    tasks: [{ id: 'bench_m5', script }],
    points: sm * G * 2,
    warm: W.done(),
    main: M.done(),
    expectWarm: [sw * G],
    expect: [(sw + sm) * G],
    async verify(s) {
      const a = (await s.api('GET', '/tasks/bench_m5/out')).json.series ?? [];
      if (a.length !== G) return `want ${G} series, got ${a.length}`;
      for (let i = 0; i < G; i++) {
        const g = Number(a[i].tags.host.slice(1));
        if (!close(rowOf(a, i).sum, last[g]))
          return `sum of ${a[i].tags.host}: got ${rowOf(a, i).sum}, want ${last[g]}`;
      }
    },
  };
}

function fanout({ points, warm, lanes, per }) {
  const N = 50,
    r = rng(6);
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const cw = Array(N).fill(0),
    c = Array(N).fill(0);
  for (let i = 0; i < warm + points; i++) {
    const v = dec(r() * 100);
    const lane = Math.floor(i / per) % lanes;
    (i < warm ? W : M).add(
      lane,
      `m6,host=h${pad(i % 100, 4)},region=${REGIONS[i % 8]} value=${v} ${NS(T0 + Math.floor(i / 1000), i % 1000)}`,
    );
    for (let k = 0; k < N; k++) if (v > k) (i < warm ? cw : c)[k]++;
  }
  const tasks = [];
  for (let k = 0; k < N; k++)
    tasks.push({
      id: `bench_m6_${k}`,
      script: `stream\n    |from()\n        .measurement('m6')\n    |where(lambda: "value" > ${lit(k)})\n    |eval(lambda: "value" * 2.0)\n        .as('v2')\n    |httpOut('out')\n`,
    });
  return { tasks, warm: W.done(), main: M.done(), expectWarm: cw, expect: c.map((x, k) => x + cw[k]) };
}

function cardinality({ points, lanes, per }) {
  const G = Math.max(1000, Math.round(points / 3)),
    r = rng(7);
  const M = new Lanes(lanes, per);
  const sum = new Float64Array(G);
  for (let t = 0; t < 3; t++)
    for (let g = 0; g < G; g++) {
      // t = 0 s, 5 s, then 10 s which closes the window
      const v = dec(r() * 100);
      if (t < 2) sum[g] += v;
      M.add(g % lanes, `m7,id=s${pad(g, 6)} value=${v} ${NS(T0 + t * 5)}`);
    }
  const script = `stream\n    |from()\n        .measurement('m7')\n        .groupBy('id')\n    |window()\n        .period(10s)\n        .every(10s)\n        .align()\n    |mean('value')\n    |httpOut('out')\n`;
  return {
    tasks: [{ id: 'bench_m7', script }],
    points: G * 3,
    warm: [],
    main: M.done(),
    expectWarm: [0],
    expect: [G],
    async verify(s) {
      const a = (await s.api('GET', '/tasks/bench_m7/out')).json.series ?? [];
      if (a.length !== G) return `want ${G} series, got ${a.length}`;
      for (let i = 0; i < G; i += 97) {
        const g = Number(a[i].tags.id.slice(1));
        if (!close(rowOf(a, i).mean, sum[g] / 2))
          return `mean of ${a[i].tags.id}: got ${rowOf(a, i).mean}, want ${sum[g] / 2}`;
      }
    },
  };
}

function lowrate({ points, warm, per, rate, collector }) {
  const r = rng(8);
  const lanes = 1;
  const W = new Lanes(lanes, per),
    M = new Lanes(lanes, per);
  const where = new Map();
  const A = 50;
  const state = Array(A).fill(false);
  let req = 0,
    n = 0;
  for (let i = 0; i < warm + points; i++) {
    // the first point of each request flips one of 50 alerting groups
    const first = i % per === 0;
    const L = i < warm ? W : M;
    const t = T0 + Math.floor(i / rate),
      ms = Math.floor(((i % rate) / rate) * 1000);
    if (first) {
      const g = req++ % A;
      state[g] = !state[g];
      L.add(0, `m8,host=h${pad(g, 4)} seq=${i}i,value=${state[g] ? 95 : 5} ${NS(t, ms)}`);
      if (i >= warm) n++;
      where.set(i, i < warm ? { warm: true } : { lane: 0, body: (i - warm) / per });
    } else L.add(0, `m8,host=q${pad(i % 500, 4)} seq=${i}i,value=${dec(r() * 60)} ${NS(t, ms)}`);
  }
  const script = `stream
    |from()
        .measurement('m8')
        .groupBy('host')
    |alert()
        .id('{{ index .Tags "host" }}')
        .crit(lambda: "value" > 90.0)
        .stateChangesOnly()
        .post('${collector}/m8')
`;
  return {
    tasks: [{ id: 'bench_m8', script, last: 'alert' }],
    lanes,
    warm: W.done(),
    main: M.done(),
    expectWarm: [warm],
    expect: [warm + points],
    paceMs: (per / rate) * 1000,
    noprobe: true,
    alerts: {
      path: '/m8',
      count: n,
      warmCount: Math.ceil(warm / per),
      written: (ev) => where.get(rowOf(ev.data?.series).seq),
    },
  };
}
