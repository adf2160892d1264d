import { describe, expect, test } from 'vitest';
import { cpuLines, hosts, idleAt, incidentAt, withIncident, withShape, type Incident } from './sample-data.ts';

const idleOf = (lines: string, host: string): number =>
  Number(new RegExp(`^cpu,cpu=cpu-total,host=${host} .*usage_idle=([\\d.]+) `, 'm').exec(lines)?.[1]);
const under = (...incidents: [string, Incident][]): Map<string, Incident> => new Map(incidents);

describe('sample data', () => {
  test('the same second always gives the same bytes: thirty valid points', () => {
    const lines = cpuLines(1_795_600_000, new Map());
    expect(lines).toBe(cpuLines(1_795_600_000, new Map()));
    expect(lines.trim().split('\n')).toHaveLength(30);
    expect(
      lines
        .trim()
        .split('\n')
        .every((line) =>
          /^cpu,cpu=cpu(-total|\d),host=web-0\d (usage_\w+=\d+\.\d\d,?){4} 1795600000000000000$/.test(line),
        ),
    ).toBe(true);
  });

  test('calm hosts stay far above the thresholds of the sample tasks, hot ones far below', () => {
    for (let second = 0; second < 5_000; second += 7) {
      const lines = cpuLines(second, under(['web-03', 'hot']));
      for (const host of hosts) {
        const idle = idleOf(lines, host);
        expect(host === 'web-03' ? idle < 8 && idle > 0 : idle > 50 && idle < 100).toBe(true);
      }
    }
  });

  test('a host with a gap sends nothing, and a flapping one alternates between hot and calm', () => {
    expect(cpuLines(0, under(['web-02', 'gap']))).not.toContain('web-02');
    const idles = Array.from(
      { length: 24 },
      (_, second) => idleOf(cpuLines(second, under(['web-01', 'flapping'])), 'web-01') < 10,
    );
    expect(idles.map((isHot) => (isHot ? 'h' : 'c')).join('')).toBe('hhhhhhcccccchhhhhhcccccc');
  });
});

describe('shapes', () => {
  test('a spike is hot for a minute, a gap is silent for 45 s, and flapping lasts until it is ended', () => {
    expect(withShape([], 'spike', 100)).toEqual([{ incident: 'hot', from: 100, until: 160 }]);
    expect(withShape([], 'gap', 100)).toEqual([{ incident: 'gap', from: 100, until: 145 }]);
    const flapping = withShape([], 'flapping', 100);
    expect([99, 100, 5_000].map((second) => incidentAt(flapping, second))).toEqual([null, 'flapping', 'flapping']);
    expect(incidentAt(withShape(flapping, 'steady', 200), 200)).toBeNull();
  });

  test('a shape scheduled for later leaves the current one running until then, and replaces any planned shape', () => {
    const planned = withShape(withIncident([], 'flapping', 100), 'gap', 130);
    expect([129, 130, 175].map((second) => incidentAt(planned, second))).toEqual(['flapping', 'gap', null]);
    expect(withShape(planned, 'spike', 120)).toEqual([
      { incident: 'flapping', from: 100, until: 120 },
      { incident: 'hot', from: 120, until: 180 },
    ]);
  });

  test('finished incidents are forgotten after a quarter of an hour', () => {
    const old = withShape([], 'spike', 100);
    expect(withShape(old, 'spike', 160 + 899)).toHaveLength(2);
    expect(withShape(old, 'spike', 160 + 900)).toHaveLength(1);
  });

  test('the page computes the same idle CPU that the host writes', () => {
    const spans = withShape([], 'spike', 1_000);
    for (const second of [999, 1_000, 1_059, 1_060]) {
      const incident = incidentAt(spans, second);
      const lines = cpuLines(second, incident === null ? under() : under(['web-03', incident]));
      expect(idleAt('web-03', second, spans)?.toFixed(2)).toBe(idleOf(lines, 'web-03').toFixed(2));
    }
    expect(idleAt('web-03', 1_000, withShape([], 'gap', 1_000))).toBeNull();
  });
});
