import { expect, test } from 'vitest';
import { emptyEvent } from '../alerts/model/event.ts';
import { alertLink } from '../base/alerts/page-link.ts';
import { ok } from '../base/errors/result.ts';
import { utc } from '../base/time/time-zone.ts';
import { loadConfig, pageObstacle, pageUrlOf } from '../config/config.ts';
import { HandlerRunner } from './handlers.ts';
import { withExamples } from './inbox.ts';

const pageUrl = 'https://alerts.example.com/on-call/';
const link = `${pageUrl}alert?id=cpu%3Aweb%5F01&topic=ops`;
const anchor = `<a href="${link.replace('&', '&amp;')}">Open the alert</a>`;
const event = { ...emptyEvent, topic: 'ops', id: 'cpu:web_01', name: 'cpu', level: 'CRITICAL', message: 'hot' };
const load = (toml: string) =>
  loadConfig({ file: `data_dir = "/data"\n${toml}`, dataDirWithoutFile: '', environment: {}, flags: {} });

async function requestOf(kind: string, options = {}, given = {}, url = pageUrl) {
  const config = withExamples(load('').value.config);
  const requests = [];
  const port = (answer) => async (request) => (requests.push(request), ok(answer));
  const ports = { http: port({ status: 200, body: '' }), mail: port({ refusal: null }) };
  const environment = { config, endpoints: [], apiUrl: 'api', pageUrl: url, memberId: null, zone: utc, inbox: null };
  const spec = { id: 'h', topic: 'ops', kind, options, match: '' };
  await new HandlerRunner(ports, environment).run(spec, { ...event, ...given }, null);
  const [{ body, message }] = requests;
  return message ?? (kind === 'pushover' ? Object.fromEntries(new URLSearchParams(body)) : JSON.parse(body));
}

test.each([
  ['slack', {}, { attachments: [{ title: 'Open the alert', title_link: link }] }],
  ['pagerduty2', {}, { client_url: link, links: [{ href: link, text: 'Open the alert' }] }],
  ['pagerduty', {}, { client_url: link, contexts: [{ type: 'link', href: link }] }],
  ['teams', {}, { attachments: [{ content: { actions: [{ type: 'Action.OpenUrl', url: link }] } }] }],
  ['discord', {}, { embeds: [{ description: `hot\n[Open the alert](${link})` }] }],
  ['pushover', {}, { url: link, url_title: 'Open the alert' }],
  ['opsgenie', {}, { details: { Link: link } }],
  ['opsgenie2', {}, { details: { Link: link } }],
  ['victorops', {}, { 'vo_annotate.u.Open the alert': link }],
  ['telegram', {}, { text: `hot\n${link}` }],
  ['telegram', { 'parse-mode': 'HTML' }, { text: `hot\n${anchor}` }],
  ['telegram', { 'parse-mode': 'MarkdownV2' }, { text: `hot\n[Open the alert](${link})` }],
  ['smtp', {}, { html: `<p>${anchor}</p>\n` }],
  ['alerta', {}, { attributes: { moreInfo: anchor } }],
  ['bigpanda', {}, { link }],
  ['servicenow', {}, { records: [{ additional_info: JSON.stringify({ link }) }] }],
  ['hipchat', {}, { message: `hot<br>${anchor}` }],
  ['talk', {}, { redirectUrl: link }],
  ['post', { url: 'http://pager/' }, { link }],
  ['post', { url: 'http://pager/', body: '{"see":{{ json .Link }}}' }, { see: link }],
  ['zenoss', { message: 'see {{ .Link }}' }, { data: [{ message: `see ${link}` }] }],
])('%s with %j links to the page, but only while the page is on', async (kind, options, wanted) => {
  expect(await requestOf(kind, options)).toMatchObject(wanted);
  expect(JSON.stringify(await requestOf(kind, options, {}, ''))).not.toMatch(/on-call|Open the|"link"|undefined/i);
});

test("a handler's own links stay", async () => {
  expect(await requestOf('pushover', { url: 'https://own/' })).toMatchObject({ url: 'https://own/' });
  const { links } = await requestOf('pagerduty2', { links: [{ href: 'https://own/' }] });
  expect(links.map(({ href }) => href)).toEqual(['https://own/', link]);
  expect((await requestOf('pagerduty2', { links: [{ href: '{{ .Link }}', text: 'Mine' }] })).links).toHaveLength(1);
});

test('a mail has the link once, inside its body', async () => {
  const bodyOf = async (details: string) => (await requestOf('smtp', {}, { details })).html;
  expect(await bodyOf('<html><body id=a>x</body>')).toBe(`<html><body id=a><p>${anchor}</p>\nx</body>`);
  expect(await bodyOf(`x ${anchor}`)).toBe(`x ${anchor}`);
});

test('a long message is shortened to make room for the link, and a long ID does not break it', async () => {
  const long = { id: '😀'.repeat(5_000), message: 'x'.repeat(9_000) };
  const short = alertLink(pageUrl, 'ops', long.id);
  expect(short).toMatch(/alert\?key=[\da-f]{16}&topic=ops$/);
  const { text } = await requestOf('telegram', {}, long);
  expect([text.length, text.endsWith(`…\n${short}`)]).toEqual([4_096, true]);
  expect((await requestOf('pushover', {}, long)).url).toBe(short);
  expect(alertLink(pageUrl, 'ops', '\ud800')).toContain('key=');
});

test.each([
  ['https://a.example', 'auth-enabled = true', 'https://a.example/on-call/'],
  ['https://a.example/on-call', 'auth-enabled = true', 'https://a.example/on-call/'],
  ['https://a.example/east/', 'auth-enabled = true', 'https://a.example/east/on-call/'],
  ['https://on-call', 'auth-enabled = true', 'https://on-call/on-call/'],
  ['http://127.0.0.1:9092', 'owner-secret = "s"', 'http://127.0.0.1:9092/on-call/'],
  ['https://a.example', '', ''],
  ['http://127.0.0.1:9092', '', ''],
  ['https://a.example', 'owner-secret = "s"', ''],
  ['https://localhost.example', 'owner-secret = "s"', ''],
  ['https://a.example', 'auth-enabled = true\n[auth]\naccept-any-user = true', ''],
])('D44: page-url = %s with %j puts the page at %j', (url, more, wanted) => {
  const { config } = load(`[http]\npage-url = "${url}"\n${more}\n`).value;
  expect(pageUrlOf(config)).toBe(wanted);
  expect(pageObstacle(config) === null).toBe(wanted !== '');
});

test.each(['a.example', 'https://u:p@a.example', 'https://a.example/?x', 'https://a.example/..', 'http://a:70000'])(
  'refuses page-url = %s',
  (url) => expect(load(`[http]\npage-url = "${url}"\n`).error).toContain('an address such as'),
);
