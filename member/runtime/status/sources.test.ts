import { expect, test } from 'vitest';
import { Sources } from './sources.ts';

const [hour, day] = [3_600, 86_400];

/** Watches the databases `main` and `job` in steps of ten seconds. */
function watching() {
  let [sources, now] = [new Sources(undefined), 0];
  const states = ['main', 'job'].map((name) => ({ name, writtenMs: null, isMissingData: false }));
  const stateOf = (name: string) =>
    sources.lackOf(
      states.filter((one) => one.name === name),
      1_000 * now,
    )?.state ?? 'flowing';
  return {
    stateOf,
    /** Returns each state that `job` has been in. */
    pass: (seconds: number, ...written: string[]): string[] => {
      const seen = new Set<string>();
      for (const until = now + seconds; now < until;) {
        now += 10;
        for (const state of states) if (written.includes(state.name)) state.writtenMs = 1_000 * now;
        sources.sample(states, 1_000 * now, 10_000);
        seen.add(stateOf('job'));
      }
      return [...seen];
    },
    accept: () => sources.accept('job'),
    restart: () => {
      sources = new Sources(JSON.parse(JSON.stringify(sources.saved())));
      for (const state of states) state.writtenMs = null;
    },
  };
}

test('all data has stopped after three missed writes, even if a job has just written', () => {
  const { pass, stateOf } = watching();
  pass(200, 'main');
  pass(10, 'main', 'job');
  pass(30);
  expect(stateOf('main')).toBe('stopped');
});

test('a job that has written for less than an hour only rests', () => {
  const { pass } = watching();
  expect(pass(60, 'main')).toEqual(['unwritten']);
  pass(hour - 60, 'main', 'job');
  expect(pass(day, 'main')).toEqual(['flowing', 'resting']);
});

test('a database that was steady for an hour is missed, also after a restart, until that is called intended', () => {
  const { pass, restart, accept } = watching();
  pass(hour + 60, 'main', 'job');
  expect(pass(hour, 'main')).toEqual(['flowing', 'paused']);
  restart();
  expect(pass(hour, 'main')).toEqual(['paused']);
  accept();
  expect(pass(hour, 'main')).toEqual(['unwritten']);
  pass(2 * hour, 'main', 'job');
  expect(pass(3 * hour, 'main')).not.toContain('paused');
  expect(pass(3 * hour, 'main')).toContain('paused');
});

test('office hours are learned after two nights and two weekends', () => {
  const { pass } = watching();
  const missed = Array.from({ length: 20 }, (_, index) => {
    pass(10 * hour, 'main', 'job');
    return pass(14 * hour + (index % 5 === 4 ? 2 * day : 0), 'main').includes('paused') ? index : [];
  });
  expect(missed.flat()).toEqual([0, 1, 4, 9]);
});
