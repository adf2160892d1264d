import { expect, test } from 'vitest';
import { fakeSubscriptions } from '../../testing/fake-subscriptions.ts';
import { influxStory, placesOf } from './influx-subscriptions.ts';

test('one sentence says what is wrong', () => {
  const all = fakeSubscriptions();
  const only = (...states: string[]) => influxStory(all.filter(({ state }) => states.includes(state)));
  expect(influxStory(all)).toBe('kapacitor-1 receives each point twice. Two more subscriptions lead nowhere.');
  expect(only('stale')).toBe('One subscription leads nowhere.');
  expect(only('duplicate')).toBe('kapacitor-1 receives each point twice.');
  expect(only('receives')).toBeNull();
});

test('places with something to look at come first', () => {
  const places = placesOf(fakeSubscriptions().toReversed());
  expect(places.map(({ name, subscriptions, isFine }) => [name, subscriptions.length, isFine])).toEqual([
    ['telegraf.autogen', 6, false],
    ['_internal.monitor', 3, true],
  ]);
});
