/** `post`: sends the event to a URL, either as JSON or as formatted by an endpoint's template. */
import { maskedText } from '../../base/secrets/find-secrets.ts';
import { parseJson } from '../../base/files/text-checks.ts';
import { timerMs } from '../../base/time/duration.ts';
import { map, ofTexts, text } from '../../base/config/config-fields.ts';
import { repeating } from '../../base/config/config-section.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { eventTemplateData } from '../event-json.ts';
import type { AlertEvent } from '../../alerts/model/event.ts';
import type { AttemptFailure } from '../../alerts/model/handler-port.ts';
import { compileTemplate, postFunctions, renderTemplate } from '../../template/template.ts';
import type { TimeZone } from '../../base/time/time-zone.ts';
import type { HandlerEnvironment, HttpPostEndpoint } from '../environment.ts';
import { failureOf } from '../failure.ts';
import { handlerForm } from '../form.ts';
import { eventLine, sending, type ServiceKind } from '../handler-kind.ts';
import { jsonPost, withLogin } from '../http-request.ts';
import { asTexts, recordOf, textOf } from '../json-parts.ts';
import { eventTextFields } from '../option-templates.ts';
import * as option from '../options.ts';
import type { Answer, HttpRequest } from '../ports.ts';
import * as script from '../script.ts';
import { always, alwaysUrl, overridable } from '../section-fields.ts';

const schema = {
  url: option.text(),
  endpoint: option.text(),
  headers: option.textMap(),
  body: option.longText(),
  'capture-response': option.flag(),
  timeout: option.duration(),
  'skip-ssl-verification': option.flag(),
};
type PostOptions = option.ReadOptions<typeof schema>;

/** The endpoints that handlers and `httpPost` nodes can post to. */
const section = repeating(
  {
    endpoint: text('A name of your choice. Scripts and handlers refer to it.', '', always),
    url: text('The URL that gets the events, as a template.', '', {
      check: (url) => (url.includes('{{') ? null : alwaysUrl.check(url)),
    }),
    headers: map('Headers for each request.', undefined, { check: ofTexts }),
    'basic-auth': map('User and password for the URL.', undefined, {
      check: ofTexts,
      secret: true,
      keys: ['username', 'password'],
    }),
    'alert-template': text('The body for an alert, as a template. Empty means JSON.'),
    'alert-template-file': text('File with that template.'),
    'row-template': text('The body for each row of an `httpPost` node, as a template.'),
    'row-template-file': text('File with that template.'),
  },
  'endpoint',
  { ...overridable, builtIn: { endpoint: 'example', url: 'http://example.com' }, soleIsBuiltIn: true },
);

export const post: ServiceKind<'httppost', typeof section> = {
  kind: 'post',
  role: 'unknown',
  prepare: (spec, { endpoints, zone }) => {
    const options = option.readOptions('*httppost.HandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    const endpoint = endpoints.find((candidate) => candidate.endpoint === options.value.endpoint);
    const url = eventTemplate('url', endpoint?.url ?? options.value.url, zone);
    if (!url.ok) return url;
    const hasTemplate = endpoint !== undefined && endpoint.alertTemplate !== '';
    const ofEndpoint = hasTemplate ? eventTemplate('body', endpoint.alertTemplate, zone) : ok(null);
    const body = options.value.body === '' ? ofEndpoint : ownBody(options.value.body, zone);
    if (!body.ok) return body;
    const target: Target = { endpoint, url: url.value, body: body.value };
    return ok({
      effect: sending(64, timeoutOf(options.value) ?? undefined),
      render: (event, environment) => render(event, target, options.value, environment),
      judge: (answer) => judge(answer, options.value['capture-response']),
      failed: (reason) => `failed to POST alert data: ${reason}`,
      secrets: endpoints.map(({ password }) => password),
    });
  },
  needs: [
    { what: 'URL', options: ['url'], form: 'url', unless: 'endpoint' },
    { what: 'URL', setting: 'url', form: 'url' },
  ],
  form: handlerForm(schema, {
    title: 'HTTP POST',
    about: ({ url, endpoint }) =>
      textOf(endpoint) === ''
        ? `POST to ${placeOf(maskedText(textOf(url), '…'))}`
        : `POST to endpoint ${textOf(endpoint)}`,
    labels: {
      url: { label: 'URL', help: 'It may be a template.' },
      endpoint: { label: 'Endpoint', help: 'The name of an [[httppost]] section, in place of a URL.', isRare: true },
      headers: { label: 'Headers', isRare: true },
      body: { label: 'Body', help: 'A template. Default: the event as JSON.', isRare: true },
      timeout: { label: 'Timeout', isRare: true },
      'capture-response': { label: 'Include the whole response in errors', isRare: true },
      'skip-ssl-verification': { label: 'Accept any certificate', isRare: true },
    },
  }),
  script: {
    name: 'post',
    goType: '*pipeline.AlertHTTPPostHandler',
    help: {
      post: ['Sends the event to a URL as JSON.', ".post('http://localhost:8080/alerts')"],
      uRL: ['The URL to send to. It may be a template.', ".URL('http://localhost:8080/alerts')"],
      endpoint: ['A URL from the configuration, by its name.', ".endpoint('billing')"],
      header: ['Adds a header to each request.', ".header('X-Source', 'kapacitor')"],
      captureResponse: [
        'Logs the whole response if it reports an error, not only its first line.',
        '.captureResponse()',
      ],
      timeout: ['The timeout for each request.', '.timeout(10s)'],
      skipSSLVerification: ['Has no effect.', '.skipSSLVerification()'],
    },
    create: script.call([], ([url = '']) => ({ url }), 'string'),
    properties: {
      uRL: script.text('url'),
      endpoint: script.text('endpoint'),
      header: script.entryOf('headers', 'string'),
      captureResponse: script.switchOn('capture-response'),
      timeout: script.span('timeout'),
      // Accepted but ignored, as in Kapacitor 1.5.4.
      skipSSLVerification: script.withoutArguments,
    },
    problem: (options) =>
      Object.keys(recordOf(options['headers'])).some((name) => name.toUpperCase() === 'AUTHENTICATE')
        ? "invalid post: cannot set 'authenticate' header"
        : undefined,
  },
  service: {
    name: 'httppost',
    section,
    address: ['url'],
    example: {},
    testOptions: () => ({
      endpoint: 'example',
      url: 'http://localhost:3000/',
      headers: { Auth: 'secret' },
      timeout: 0,
    }),
    // As in 1.5.4, the service test posts to the URL in its options, not to a configured endpoint.
    testedOptions: ({ url = '', headers = {} }) => ({ url, headers }),
    test: (options) => {
      const given = asTexts(recordOf(options['headers']));
      const request = jsonPost(textOf(options['url']), emptyAlert);
      return ok({
        request: { ...request, headers: withoutRepeats([...Object.entries(given), ...request.headers]) },
        judge: (answer) =>
          answer === null || !('status' in answer) || isSuccess(answer.status)
            ? null
            : failureOf(answer, `unexpected response code ${answer.status}`),
        failed: (reason) => reason,
        secrets: [],
      });
    },
    global: () => null,
  },
};

const emptyAlert = `${JSON.stringify({
  id: '',
  message: '',
  details: '',
  time: '0001-01-01T00:00:00Z',
  duration: 0,
  level: 'OK',
  data: { series: null },
  previousLevel: 'OK',
  recoverable: false,
})}\n`;

/** The URL's path, or its host if there is no path. */
function placeOf(url: string): string {
  const [, host = url, path = ''] = /^\w+:\/\/([^/?#]*)([^?#]*)/.exec(url) ?? [];
  return path === '' || path === '/' ? host : path;
}

function timeoutOf({ timeout }: PostOptions): number | null {
  return timeout > 0n ? timerMs(timeout) : null;
}

function isSuccess(status: number): boolean {
  return Math.floor(status / 100) === 2;
}

type EventTemplate = (event: AlertEvent) => Result<string, string>;

interface Target {
  readonly endpoint: HttpPostEndpoint | undefined;
  readonly url: EventTemplate;
  /** Null if the body is the event as JSON. */
  readonly body: EventTemplate | null;
}

function eventTemplate(name: 'url' | 'body', source: string, zone: TimeZone): Result<EventTemplate, string> {
  if (!source.includes('{{')) return ok(() => ok(source));
  const template = compileTemplate(source, { name, html: false, zone, functions: postFunctions });
  if (!template.ok) return template;
  return ok((event) => {
    // Unlike in Kapacitor 1.8, a URL can also use what the templates of other handlers can, such as `.Tags`.
    const rendered = renderTemplate(
      template.value,
      eventTemplateData(event, name === 'url' ? eventTextFields(event) : {}),
    );
    return rendered.ok
      ? rendered
      : err(`failed to execute ${name === 'url' ? 'URL' : 'alert'} template: ${rendered.error}`);
  });
}

/** Unlike an endpoint's template, it has the names of a message's template, and levels are texts. */
function ownBody(source: string, zone: TimeZone): Result<EventTemplate, string> {
  const template = compileTemplate(source, { name: 'body', html: false, zone, functions: postFunctions });
  if (!template.ok) return template;
  return ok((event) => {
    const rendered = renderTemplate(template.value, eventTemplateData(event, eventTextFields(event), 'text'));
    return rendered.ok ? rendered : err(`failed to execute body template: ${rendered.error}`);
  });
}

function render(
  event: AlertEvent,
  target: Target,
  options: PostOptions,
  { memberId }: HandlerEnvironment,
): Result<HttpRequest, string> {
  const url = target.url(event);
  if (!url.ok) return url;
  const body = (target.body ?? eventLine)(event);
  if (!body.ok) return body;
  const { endpoint } = target;
  const request: HttpRequest = {
    port: 'http',
    method: 'POST',
    url: url.value,
    headers: [],
    body: body.value,
    timeoutMs: timeoutOf(options),
    tls: { ca: '', cert: '', key: '', isInsecure: options['skip-ssl-verification'] },
  };
  const headers: Header[] = [];
  if (options.body !== '')
    headers.push(['Content-Type', parseJson(body.value).ok ? 'application/json' : 'text/plain; charset=utf-8']);
  if (endpoint !== undefined)
    headers.push(...withLogin(request, endpoint).headers, ...Object.entries(endpoint.headers));
  headers.push(...Object.entries(options.headers));
  // As in Kapacitor 1.5.4, a body from an endpoint's template has a Content-Type only if the user has set that header.
  if (target.body === null) headers.push(['Content-Type', 'application/json']);
  if (memberId !== null) headers.push(['X-Kapacitor-Member', memberId]);
  return ok({ ...request, headers: withoutRepeats(headers) });
}

type Header = HttpRequest['headers'][number];

/** Keeps only the last value for each header name. Names are not case-sensitive. */
function withoutRepeats(headers: readonly Header[]): readonly Header[] {
  return [...new Map(headers.map((header) => [header[0].toLowerCase(), header])).values()];
}

function judge(answer: Answer, isCaptured: boolean): AttemptFailure | null {
  if (answer === null || !('status' in answer) || isSuccess(answer.status)) return null;
  const reason = isCaptured ? answer.body : (/\S.{0,199}/.exec(answer.body)?.[0] ?? '');
  return failureOf(answer, `POST returned non 2xx status code ${answer.status}${reason === '' ? '' : `: ${reason}`}`);
}
