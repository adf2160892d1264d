/** `pushover`: sends a Pushover notification. */
import { needed, secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { formPost } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import { linkTitle } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { verdictIn } from '../web-answer.ts';

const longest = { message: 1024, title: 250, url: 512, urlTitle: 100 } as const;
/** Pushover asks for this pause after its own failures. */
const failureWaitMs = 5_000;
/** 429 means that the quota is used up. Pushover blocks an address that keeps trying. */
const overQuotaWaitMs = 300_000;

export const pushover = alertService({
  kind: 'pushover',
  role: 'pager',
  section: serviceSection({
    token: secret('The token of your Pushover application.', '', needed),
    'user-key': secret('The key of the user or group that gets the alerts.', '', needed),
    url: text('The address of Pushover.', 'https://api.pushover.net/1/messages.json', urlWhenEnabled),
  }),
  address: ['url'],
  // Pushover allows two connections at once.
  concurrency: 2,
  options: {
    'user-key': option.secret(),
    device: option.text(),
    title: option.text(),
    url: option.text(),
    'url-title': option.text(),
    sound: option.text(),
  },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'token', setting: 'token', form: 'key' },
    { what: 'user key', options: ['user-key'], setting: 'user-key', form: 'key' },
  ],
  form: {
    title: 'Pushover',
    about: ({ device }) => withTarget('Pushover', device),
    labels: {
      device: 'Device',
      title: 'Title',
      'user-key': { label: 'User key', help: 'Leave empty to use the configured one.', isRare: true },
      sound: { label: 'Sound', isRare: true },
      url: { label: 'Link', isRare: true },
      'url-title': { label: 'Link text', isRare: true },
    },
  },
  script: {
    name: 'pushover',
    goType: '*pipeline.PushoverHandler',
    help: {
      pushover: ['Sends a message to Pushover.', '.pushover()'],
      userKey: ['The user or group that gets the message.', ".userKey('…')"],
      device: ['The device that shows the message. Defaults to all devices.', ".device('phone')"],
      title: ['The title of the message.', ".title('CPU')"],
      uRL: ['A link under the message.', ".URL('https://example.com/cpu')"],
      uRLTitle: ['The text of the link.', ".URLTitle('Dashboard')"],
      sound: ['The sound that the device plays.', ".sound('siren')"],
    },
    create: script.withoutArguments,
    properties: {
      userKey: script.text('user-key'),
      device: script.text('device'),
      title: script.text('title'),
      uRL: script.text('url'),
      uRLTitle: script.text('url-title'),
      sound: script.text('sound'),
    },
  },
  prepare: ({ 'user-key': user, device, title, url: ownUrl, 'url-title': ownTitle, sound }) =>
    ok((event, service) => {
      const { level, link } = event;
      const [url, urlTitle] = ownUrl === '' && link !== undefined ? [link, ownTitle || linkTitle] : [ownUrl, ownTitle];
      const priority = priorities.get(level) ?? '0';
      const form = {
        token: service.token,
        user: user || service['user-key'],
        message: shortText(fullMessage(event), longest.message),
        device,
        title: shortText(title, longest.title),
        // A shortened link would lead nowhere.
        url: url.length > longest.url ? '' : url,
        url_title: shortText(urlTitle, longest.urlTitle),
        priority,
        sound,
      };
      return ok(formPost(service.url, form));
    }),
  testOptions: () => ({
    'user-key': '',
    message: 'test pushover message',
    device: '',
    title: '',
    url: '',
    'url-title': '',
    sound: '',
    level: 'CRITICAL',
  }),
  refusalIn: verdictIn('status', 1),
  retry: (_json, { status, retryAfterMs }) => {
    if (status === 429) return { retryAfterMs: retryAfterMs ?? overQuotaWaitMs };
    return status >= 500 ? { retryAfterMs: retryAfterMs ?? failureWaitMs } : undefined;
  },
});

/** Pushover's priority for each level, from -2 (no notification) to 1 (ignores quiet hours). */
const priorities: ReadonlyMap<string, string> = new Map([
  ['OK', '-2'],
  ['INFO', '-1'],
  ['WARNING', '0'],
  ['CRITICAL', '1'],
]);
