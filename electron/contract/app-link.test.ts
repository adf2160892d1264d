import { expect, test } from 'vitest';
import { appLink, readAppLink, type Place } from './app-link.ts';

const lab: Place = { cluster: 'triangle-mon', at: null, screen: null, alert: null, member: null };

test('a link parses back to the place it was created from', () => {
  const places: readonly Place[] = [
    lab,
    { ...lab, cluster: 'Zürich & prod/eu?' },
    { ...lab, at: 1_798_000_000_000, screen: 'alerts', alert: 'cpu|host=web-03&x=1', member: 'kapacitor-2' },
  ];
  for (const place of places) expect(readAppLink(appLink(place))).toEqual({ ok: true, value: place });
});

test('links can be written by hand', () => {
  expect(appLink(lab)).toBe('kapacitor-lab://open/triangle-mon');
  expect(readAppLink('kapacitor-lab://open/triangle-mon/')).toEqual({ ok: true, value: lab });
});

test.each([
  ['', 'must begin with'],
  ['https://open/triangle-mon', 'must begin with'],
  ['kapacitor-lab://stop/triangle-mon', 'must begin with'],
  ['kapacitor-lab://open/', 'must begin with'],
  ['kapacitor-lab://open/a/b', 'must begin with'],
  [`kapacitor-lab://open/${'a'.repeat(2_048)}`, 'must begin with'],
  [`kapacitor-lab://open/${'a'.repeat(65)}`, '"cluster"'],
  ['kapacitor-lab://open/%00', '"cluster"'],
  ['kapacitor-lab://open/%ff', '"cluster"'],
  ['kapacitor-lab://open/a?at=soon', '"at"'],
  ['kapacitor-lab://open/a?at=99999999999999999999', '"at"'],
  ['kapacitor-lab://open/a?alert=%0a', '"alert"'],
  ['kapacitor-lab://open/a?command=stop', '"query"'],
  ['kapacitor-lab://open/a?__proto__=x', '"query"'],
])('refuses %s and names the part that is wrong', (text, reason) => {
  const read = readAppLink(text);
  expect(read.ok ? null : read.error).toContain(reason);
});
