import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { differenceOf } from '../../../electron/contract/difference.ts';
import { filmLine } from '../../../electron/contract/film.ts';
import type { ObservationNotice, StateNotice } from '../../../electron/contract/notices.ts';
import { aHost, aMember, memberName } from '../../../electron/contract/testing/states.ts';
import { version } from '../../../member/base/commands/version.ts';
import { Film } from './film.ts';
import { feedFilm, feedWorld } from '../store.ts';

const start = 1_000_000;
beforeEach(() => void vi.useFakeTimers({ now: start }));
afterEach(() => void vi.useRealTimers());

const wait = 10_000;
/** kapacitor-1's process state at four points in time. */
const states = (['running', 'frozen', 'running', 'crashed'] as const).map((process) =>
  aHost({ version: version.product, members: [aMember(1, { process })] }),
);
const noticed = (at: number, kind: string): string =>
  filmLine({ at, kind: 'observation', member: memberName(1), observation: { at, kind, member: 'b', relays: [] } });
const filmText = states
  .map((state, index) => {
    const at = start + index * 1_000;
    const before = states[index - 1];
    const change = before === undefined ? null : differenceOf(before, state);
    return filmLine(change === null ? { at, kind: 'state', state } : { at, kind: 'change', change });
  })
  .join('');

/** A fake lab that sends its film only when the test triggers it. */
function openFeed() {
  const sent: { state?: (notice: StateNotice) => void; film?: (text: string) => void } = {};
  const asked: unknown[] = [];
  const bridge = {
    request: async () => ({ ok: true, value: [] }),
    subscribe: (stream: 'state' | 'film', parameter: unknown, listener: never) => {
      sent[stream] = listener;
      if (stream === 'film') asked.push(parameter);
      return () => undefined;
    },
  } as unknown as LabBridge;
  const feed = feedWorld(bridge, Date.now);
  sent.state?.({ kind: 'snapshot', seq: 1, state: states.at(-1) ?? aHost() });
  const process = () => feed.store.getState().host?.members[0]?.process;
  const sendPast = (more = ''): void => {
    const at = Date.now();
    sent.film?.(filmLine({ at, kind: 'past' }) + filmText + more);
    sent.film?.(filmLine({ at, kind: 'now' }));
  };
  return { feed, process, sendPast, send: (text: string) => sent.film?.(text), asked };
}

test('shows the world of the chosen moment once the past has been read, and then the present again', () => {
  const { feed, process, sendPast, asked } = openFeed();
  vi.advanceTimersByTime(5_000);
  const { replay } = feed;
  replay.goTo(start + 1_500);
  expect([replay.moment.getState().isReading, process()]).toEqual([true, 'crashed']);
  sendPast();
  expect([replay.moment.getState().isReading, process()]).toEqual([false, 'frozen']);
  replay.goTo(start + 2_500);
  expect(process()).toBe('running');
  // Seek to a time before the recording began.
  replay.goTo(0);
  expect([replay.moment.getState().at, process()]).toEqual([start, 'running']);
  // After a lost connection, the host resends the film.
  sendPast();
  replay.goTo(start + 1_000);
  expect([replay.film?.to, process()]).toEqual([start + 3_000, 'frozen']);
  replay.leave();
  expect([replay.isPast, process(), asked.length]).toEqual([false, 'crashed', 1]);
});

test('shows a moment from before the page was opened, as a link does that starts the app', () => {
  vi.advanceTimersByTime(5_000);
  const { feed, process, sendPast } = openFeed();
  feed.replay.goTo(start + 1_500);
  sendPast();
  expect([feed.replay.moment.getState().at, process()]).toEqual([start + 1_500, 'frozen']);
});

test('a moment that was not recorded becomes the closest one as soon as the past has been read', () => {
  const { feed, sendPast } = openFeed();
  vi.advanceTimersByTime(5_000);
  feed.replay.goTo(0);
  const read: unknown[] = [];
  feed.replay.moment.subscribe(({ isReading, at }) => (isReading ? 0 : read.push(at)));
  sendPast();
  expect(read).toEqual([start]);
});

test('plays what members noticed in its true order, up to a hundred times slower, and returns to the present', () => {
  const { feed, sendPast, send } = openFeed();
  vi.advanceTimersByTime(wait);
  const { replay } = feed;
  replay.goTo(start + 2_000);
  sendPast();
  // The observations arrive out of order: the earliest one (`probe-started`) is sent second.
  send(
    noticed(start + 2_030, 'probe-acked') + noticed(start + 2_010, 'probe-started') + noticed(start + 2_020, 'status'),
  );
  const played: string[] = [];
  const keep = (notices: readonly ObservationNotice[]): void =>
    notices.forEach(({ observation }) => played.push(String(observation['kind'])));
  feed.watchObservations(keep);
  replay.setSpeed(0.01);
  replay.play();
  vi.advanceTimersByTime(1_480);
  expect(played).toEqual(['probe-started']);
  vi.advanceTimersByTime(2_000);
  expect(played).toEqual(['probe-started', 'status', 'probe-acked']);
  replay.setSpeed(1);
  vi.advanceTimersByTime(1_000);
  expect(replay.isPast).toBe(true);
  // A replay at normal speed never catches up with the present, so the user has to skip ahead.
  replay.goTo(Date.now() + 1);
  vi.advanceTimersByTime(100);
  expect(replay.isPast).toBe(false);
});

test('stepping goes to the next notable event, even if the step is requested before the history has loaded', () => {
  const { feed, sendPast } = openFeed();
  vi.advanceTimersByTime(wait);
  const { replay } = feed;
  replay.goTo(start + 2_900);
  replay.step(-1);
  sendPast(['probe-indirect', 'probe-acked'].map((kind, index) => noticed(start + 2_000 + index * 500, kind)).join(''));
  expect(replay.moment.getState().at).toBe(start + 2_000);
  // Stepping forward ignores the successful probe (`probe-acked`), so the playhead stays where it is.
  replay.step(1);
  expect(replay.moment.getState().at).toBe(start + 2_000);
});

test('a film has no present: it begins where it was shared, stops at its end and starts again', () => {
  const film = new Film();
  film.append(filmText);
  const bridge = { subscribe: () => () => undefined } as unknown as LabBridge;
  const { replay, store } = feedFilm(bridge, film, Date.now, start + 1_200);
  const process = () => store.getState().host?.members[0]?.process;
  expect(process()).toBe('frozen');
  replay.setSpeed(1);
  replay.play();
  vi.advanceTimersByTime(5_000);
  expect([replay.moment.getState(), process()]).toEqual([
    { at: start + 3_000, isPlaying: false, speed: 1, isReading: false },
    'crashed',
  ]);
  replay.play();
  expect(process()).toBe('running');
  replay.leave();
  expect([replay.isPast, process()]).toEqual([true, 'crashed']);
});

test('an old lab is read only as far back as the user goes, and keeps the earlier history of its members', () => {
  const { feed, process, send, asked } = openFeed();
  vi.advanceTimersByTime(5 * 3_600_000);
  const now = Date.now();
  const answer = (at, state) => send(filmLine({ at, kind: 'state', state }) + filmLine({ at: now, kind: 'now' }));

  feed.replay.goTo(now - 10_000);
  answer(asked[0], states[0]);
  feed.replay.goTo(now - 50_000);
  expect([asked, process()]).toEqual([[now - 180_000], 'running']);
  expect(feed.replay.range().from).toBe(now - 3_600_000);
  expect(feed.store.getState().statusLog.since).toBe(start);

  feed.replay.goTo(now - 200_000);
  feed.replay.goTo(now - 3_000_000);
  answer(asked[1], states[0]);
  expect(asked.slice(1)).toEqual([now - 520_000, null]);
  answer(now - 3_600_000, states[1]);
  expect([feed.replay.moment.getState().at, process()]).toEqual([now - 3_000_000, 'frozen']);
});
