/** What templates can use, and what a webhook gets. The names come from the code that renders them. */
import { emptyEvent, type AlertEvent } from '../../member/alerts/model/event.ts';
import { present } from '../../member/base/errors/assert.ts';
import { eventJson, eventTemplateData } from '../../member/handlers/event-json.ts';
import { eventTextFields } from '../../member/handlers/option-templates.ts';
import { detailsNames, idNames, messageNames } from '../../member/pipeline/check/text-traps.ts';
import { blocks, code, codeBlock, table } from './markdown.ts';

const timeNs = BigInt(Date.UTC(2026, 2, 2, 10, 1)) * 1_000_000n;
const tags = { cpu: 'cpu-total', host: 'web-03' };

/** The first page of the rule in the guide "Write a rule". */
export const exampleEvent: AlertEvent = {
  ...emptyEvent,
  id: 'cpu_hot:web-03',
  message: 'CRITICAL: web-03 is 96% busy',
  details: '…',
  level: 'CRITICAL',
  previousLevel: 'OK',
  recoverable: true,
  timeNs,
  name: 'cpu',
  task: 'cpu_hot',
  group: 'host=web-03',
  tags,
  fields: { seconds: 30, used: 96.25 },
  series: [{ name: 'cpu', tags, columns: ['time', 'seconds', 'used'], values: [[timeNs, 30, 96.25]] }],
};

const fieldValues: Readonly<Record<string, string>> = {
  Name: 'The measurement: `cpu`',
  TaskName: 'The task: `cpu_hot`',
  Group: 'The tags that you grouped by: `host=web-03`',
  Tags: "The point's tags, by name",
  ServerInfo: "The member's `.Hostname`, `.ServerID` and `.ClusterID`",
  ID: "The alert's ID: `cpu_hot:web-03`",
  Fields: "The point's fields, by name",
  Level: '`OK`, `INFO`, `WARNING` or `CRITICAL`',
  Time: "The point's timestamp: `2026-03-02 10:01:00 +0000 UTC`",
  Duration: 'The time since the alert left OK: `40s`',
  Link: "The alert's address on [the on-call page](../guides/on-call.md#the-on-call-page), or empty if that is off",
  Message: 'The finished message',
  Details: 'The finished details',
  Recoverable: 'False if the rule has `.noRecoveries()`',
  PreviousLevel: 'The level before this event',
  Data: 'The points behind the alert, in `.Data.Series`',
};

export function templateFieldsText(): string {
  const ofOptions = eventTextFields(exampleEvent);
  const handlerNames = [...Object.keys(ofOptions), 'Link'];
  const postNames = [...eventTemplateData(exampleEvent, ofOptions).fields.keys()];

  const availability = (name: string, always: readonly string[], sometimes: readonly string[], limit: string) => {
    if (always.includes(name)) return 'yes';
    return sometimes.includes(name) ? limit : '';
  };

  const names = new Set([...detailsNames, ...handlerNames, ...postNames]);
  const rows = Array.from(names, (name) => [
    code(`.${name}`),
    present(fieldValues[name], `a description of the field ${name}`),
    idNames.includes(name) ? 'yes' : '',
    availability(name, messageNames, detailsNames, 'details only'),
    availability(name, handlerNames, postNames, '`post` only'),
  ]);
  return table(['Field', 'Value', 'ID', 'Message, details', 'Handler'], rows);
}

const keyNotes: Readonly<Record<string, string>> = {
  id: 'Stays the same through to the recovery, which has `"level": "OK"`.',
  message: "The rule's finished message.",
  details: 'HTML-escaped JSON, unless the rule sets `.details()`. Read tags and values from `data` instead.',
  time: "The point's timestamp in UTC, not the time of sending.",
  duration: 'Nanoseconds since the alert left OK. A recovery after 40 seconds has `40000000000`.',
  level: '`OK`, `INFO`, `WARNING` or `CRITICAL`.',
  data: 'One row of `values` per point, in the order of `columns`.',
  previousLevel: 'The level before this event.',
  recoverable: 'False if the rule has `.noRecoveries()`, so no OK will follow.',
  link: 'Present only when the on-call page is on.',
};

function parsedBody(link?: string): object {
  const json = eventJson({ ...exampleEvent, ...(link !== undefined && { link }) });
  if (!json.ok) throw new Error(json.error);

  const body: unknown = JSON.parse(json.value);
  if (typeof body !== 'object' || body === null) throw new Error("the event's JSON is not an object");
  return body;
}

export function webhookText(): string {
  const keys = Object.keys(parsedBody('https://alerts.example.com'));
  const rows = keys.map((key) => [code(key), present(keyNotes[key], `a note on the key ${key}`)]);

  return blocks(codeBlock('json', indented(parsedBody(), '')), table(['Key', 'Notes'], rows));
}

/** JSON in which short lists and objects stay on one line. */
function indented(value: unknown, indent: string): string {
  const compact = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || compact.length <= 50) return compact;

  const inner = `${indent}  `;
  const isList = Array.isArray(value);
  const lines = Object.entries(value).map(([key, item]) => {
    const label = isList ? '' : `"${key}": `;
    return inner + label + indented(item, inner);
  });

  const [open, close] = isList ? '[]' : '{}';
  return `${open}\n${lines.join(',\n')}\n${indent}${close}`;
}
