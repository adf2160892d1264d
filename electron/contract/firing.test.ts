import { expect, it, vi } from 'vitest';
import { checkedAnswer } from './api-answers.ts';
import { isRead, readFiring } from './firing.ts';

/** An original with one alert in each topic. `counts` has each topic's number of events. */
function original(counts: Record<string, number>, broken = '', levels = {}) {
  const asked: string[] = [];
  const state = { level: 'WARNING', message: 'hot', time: '2026-01-01T10:00:00Z', duration: '1h0m0s' };
  const get = async (request) => {
    const { path } = request;
    asked.push(path);
    const topics = Object.entries(counts).map(([id, collected]) => ({ id, level: levels[id] ?? 'OK', collected }));
    const body = path.includes('/events') ? { events: [{ id: 'web-1', state }] } : { topics };
    const status = path === '/alerts/firing' ? 404 : path.includes(`/${broken}/`) ? 500 : 200;
    return checkedAnswer({ status, body: JSON.stringify(body) }, request);
  };
  return { asked, reading: { get, now: 5, onProgress: () => undefined } };
}

it('lists every alert of an original, and says which topic it could not read', async () => {
  const { asked, reading } = original({ cpu: 1, 'main:disk:alert2': 1, mem: 1 }, 'mem');
  const { value } = await readFiring(reading, null);
  expect(value.alerts).toMatchObject([
    { topic: 'cpu', id: 'web-1', since: '2026-01-01T09:00:00.000Z', task: undefined, delivery: 'unknown' },
    { topic: 'main:disk:alert2', task: 'disk' },
  ]);
  expect(value.topics.get('mem').alerts).toBeNull();
  expect(asked.join()).not.toContain('min-level');
});

it('reads only the topics that have changed, and a few busy ones at a time', async () => {
  const counts = Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`t${index}`, 1]));
  const { asked, reading } = original(counts);
  const first = (await readFiring(reading, null, Infinity)).value;
  asked.length = 0;
  expect((await readFiring(reading, first)).value).toBe(first);
  expect(asked).toHaveLength(1);
  for (const id of Object.keys(counts)) counts[id] = 2;
  const second = (await readFiring(reading, first)).value;
  expect([...second.topics.values()].filter(({ outdatedAt }) => outdatedAt === 5)).toHaveLength(4);
  const third = (await readFiring(reading, second)).value;
  expect([...third.topics.values()].every(({ outdatedAt }) => outdatedAt === null)).toBe(true);
  expect(third.alerts).toHaveLength(12);
});

it('reads many topics in portions, the likeliest first, and takes none for calm before it has read it', async () => {
  const calm = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`t${index}`, 0]));
  const levels = { worst: 'CRITICAL', bad: 'WARNING' };
  const { asked, reading } = original({ ...calm, used: 3, bad: 1, worst: 0 }, 't0', levels);
  let list = null;
  const round = async () => {
    list = (await readFiring(reading, list)).value;
    const read = asked.splice(0).flatMap((path) => /(\w+)\/events/.exec(path)?.[1] ?? []);
    return [read.join(' '), [...list.topics.values()].filter(({ alerts }) => alerts === null).length];
  };
  expect(await round()).toEqual(['worst bad used t0 t1 t2 t3 t4', 16]);
  levels.t19 = 'INFO';
  expect(await round()).toEqual(['t19 t5 t6 t7 t8 t9 t10 t11 t12', 7]);
  expect(await round()).toEqual(['t13 t14 t15 t16 t17 t18 t0', 1]);
});

it('gives the new levels of a storm after one portion, and reads the rest in later rounds', async () => {
  const counts = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`t${index}`, 0]));
  const levels = {};
  const { asked, reading } = original(counts, '', levels);
  let list = (await readFiring(reading, null, Infinity)).value;
  const round = async () => {
    asked.length = 0;
    list = (await readFiring(reading, list)).value;
    return [asked.length, [...list.topics.values()].filter((one) => !isRead(one)).map(({ newLevel }) => newLevel)];
  };
  for (const id of Object.keys(counts)) levels[id] = 'CRITICAL';
  expect(await round()).toEqual([9, Array(12).fill('CRITICAL')]);
  expect(await round()).toEqual([9, Array(4).fill('CRITICAL')]);
  // This topic has recovered before it was read.
  levels.t19 = 'OK';
  expect(await round()).toEqual([5, []]);
  expect(await round()).toEqual([1, []]);
});

it('ends a round for topics that have come into view, and reads them first, but not only them', async () => {
  const counts = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`t${index}`, 0]));
  const levels = {};
  const { asked, reading } = original(counts, '', levels);
  let list = (await readFiring(reading, null, Infinity)).value;
  for (const id of Object.keys(counts)) levels[id] = 'CRITICAL';
  const [shown, getAtOnce] = [new Set<string>(), vi.fn(reading.get)];
  const round = async () => {
    asked.length = 0;
    list = (
      await readFiring({ ...reading, getAtOnce, onProgress: () => shown.add('t25').add('t20') }, list, undefined, shown)
    ).value;
    return asked.flatMap((path) => /(\w+)\/events/.exec(path)?.[1] ?? []).join(' ');
  };
  expect([await round(), await round(), await round()]).toEqual([
    't0 t1 t2 t3',
    't20 t25 t4',
    't5 t6 t7 t8 t9 t10 t11 t12',
  ]);
  expect(getAtOnce).toHaveBeenCalledTimes(3);
});
