import { expect, test } from 'vitest';
import { stubClient } from '../deploy/testing/stub-client.ts';
import { comesBack } from '../contract/influx-sections.ts';
import { readInfluxSections } from './used-influx.ts';

const section = (name, more = {}) => ({ options: { name, enabled: true, urls: [`http://u:hush@${name}`], ...more } });
const off = { 'disable-subscriptions': true };

test.for([
  ['has one InfluxDB', [section('main')], ['', 'main']],
  ['gets its points from the writers', [section('main', off)], []],
  ['only writes to a standby', [section('standby', off), section('main', { default: true })], ['', 'main']],
  ['subscribes only to the standby', [section('main', off), section('standby')], ['standby']],
  [
    'has two names for one server',
    [section('main'), section('main', { ...off, name: 'standby' })],
    ['', 'main', 'standby'],
  ],
  ['excludes the database', [section('main', { 'excluded-subscriptions': { d: ['r'] } })], []],
  ['lists another database', [section('main', { subscriptions: { other: ['r'] } })], []],
  ['hides its configuration', null, []],
])("a copy's writes come back as in a production that %s", async ([, elements, clusters]) => {
  const { value: sections } = await readInfluxSections(stubClient(() => (elements ? { elements } : 403)));
  expect(['', 'main', 'standby'].filter((name) => comesBack(sections, name, { db: 'd', rp: 'r' }))).toEqual(clusters);
  expect(JSON.stringify(sections)).not.toContain('http');
});
