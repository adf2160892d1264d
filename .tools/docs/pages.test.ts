import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { emptyEvent } from '../../member/alerts/model/event.ts';
import { utc } from '../../member/base/time/time-zone.ts';
import { loadConfig } from '../../member/config/load.ts';
import { sections } from '../../member/config/schema.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { definePipeline } from '../../member/pipeline/define.ts';
import { exampleFiles } from './handler-examples.ts';
import { generators, listGeneratedPages, regenerated } from './pages.ts';
import { sectionExample, topExample } from './section-examples.ts';

const pages = listGeneratedPages();

test.each(pages)('the part $parts is up to date', ({ text }) => {
  expect(text, 'run `npm run docs`').toBe(regenerated(text));
});

test('each generated part is on one page', () => {
  expect(pages.flatMap(({ parts }) => parts).toSorted()).toEqual(Object.keys(generators));
});

function valueOf(result) {
  expect(result.error).toBeUndefined();
  return result.value;
}

test.each(handlerKinds)('the example of $kind works', (kind) => {
  const example = exampleFiles(kind);
  const file = `data_dir = "/data"\n${example.config ?? ''}`;
  const { config, warnings } = valueOf(loadConfig({ file, dataDirWithoutFile: '/data', environment: {}, flags: {} }));
  expect(warnings).toEqual([]);
  const environment = { config, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null };
  const handler = valueOf(kind.prepare({ options: null, match: '', ...parse(example.handler) }, environment));
  const event = { ...emptyEvent, id: 'cpu', level: 'CRITICAL', message: 'hot', tags: { host: 'web-01' } };
  const ofGroup = { ...event, id: 'hosts:by-rack:rack=r1', name: 'hosts', isGroup: true };
  const requests = [event, ofGroup].map((one) =>
    handler.effect.kind === 'send' ? valueOf(handler.render(one, environment)) : handler.effect,
  );
  expect(requests).not.toContain(null);
  if (example.script !== null) valueOf(definePipeline(example.script));
});

const withEffect = Object.entries(sections).filter(([, { hasEffect }]) => hasEffect);

test('the examples of all sections load together, without a warning', () => {
  const file = [topExample, ...withEffect.map(([name, section]) => sectionExample(name, section))].join('\n');
  const { warnings } = valueOf(loadConfig({ file, dataDirWithoutFile: '/data', environment: {}, flags: {} }));
  expect(warnings).toEqual([]);
});
