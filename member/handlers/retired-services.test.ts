import { expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { handlerTraps } from './check/handler-traps.ts';
import { retiredHandlerNotes, retiredSectionNotes } from '../health/warnings/retired-services.ts';

const connector = 'https://ours.webhook.office.com/webhookb2/secret';

test('a section has a note only while it is on and has a retired address', () => {
  const notes = retiredSectionNotes([
    ['opsgenie', [{ enabled: false, url: 'https://api.opsgenie.com/v1/json/alert' }]],
    ['opsgenie2', [{ enabled: true, url: 'https://api.eu.opsgenie.com/v2/alerts' }]],
    ['teams', [{ enabled: true, 'channel-url': 'https://ours.environment.api.powerplatform.com/x' }]],
  ]);
  expect(notes).toMatchObject([{ code: 'service-retired', subjects: ['[opsgenie2]'], severity: 'none' }]);
  expect(warningTexts(notes)).toEqual([]);
});

test("a handler's note does not quote its URL, and blocks no check", () => {
  const handler = { topic: 'infra', id: 'chat', kind: 'post', match: '', options: { url: connector } };
  const notes = retiredHandlerNotes([handler]);
  expect(notes[0].summary).toMatch(/^the handler chat of infra sends to a connector/);
  expect(JSON.stringify(notes)).not.toContain('secret');
  expect(handlerTraps(handler)).toMatchObject([{ rule: 'retired-service', severity: 'note' }]);
});
