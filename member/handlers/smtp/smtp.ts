/** `smtp`: sends an email with the details of an event. */
import { timerMs } from '../../base/time/duration.ts';
import {
  tlsClient,
  duration,
  int,
  list,
  needed,
  notNegativeDuration,
  secret,
  text,
  type Check,
} from '../../base/config/config-fields.ts';
import { err, ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { listed, listOf, textOf } from '../json-parts.ts';
import { htmlLink } from '../linked-event.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { always, globalWithState, serviceSection } from '../section-fields.ts';
import { oauthFields, tokenRequestOf } from './oauth.ts';

const address: Check<string> = (value) => (value === '' || value.includes('@') ? null : 'an email address');
const addresses: Check<readonly string[]> = (values) =>
  values.every((value) => value.includes('@')) ? null : 'a list of email addresses';

/** A header line has at most 998 characters, and a long word can't be folded (RFC 5322). */
const longestSubject = 900;

export const smtp = alertService({
  kind: 'smtp',
  role: 'chat',
  section: serviceSection({
    host: text('The mail server.', 'localhost', always),
    port: int('The port of the mail server.', 25, {
      check: (port) => (port > 0 && port <= 65_535 ? null : 'a port from 1 to 65535'),
    }),
    username: text('The user for the mail server.'),
    password: secret('The password of that user.'),
    ...oauthFields,
    'no-verify': tlsClient['insecure-skip-verify'],
    from: text('The sender of the emails.', '', { check: address, ...needed }),
    to: list('The default recipients for alerts.', undefined, { check: addresses }),
    'idle-timeout': duration('How long an unused connection stays open.', '30s', { check: notNegativeDuration }),
    ...globalWithState,
  }),
  address: ['host', 'port'],
  // All mails share one connection.
  concurrency: 1,
  example: { host: 'smtp.example.com', from: 'kapacitor@example.com', to: ['you@example.com'] },
  options: { to: option.list(option.text()), 'to-field': option.list(option.text()) },
  audience: { recipients: ['to', 'to-field'] },
  needs: [
    { what: 'mail server', setting: 'host' },
    { what: 'recipient', options: ['to', 'to-field'], setting: 'to' },
  ],
  form: {
    title: 'Mail',
    about: ({ to }) => (listOf(to).length === 0 ? 'mail' : `mail to ${listOf(to).map(textOf).join(', ')}`),
    labels: {
      to: { label: 'To', help: 'Leave empty to use the configured addresses.' },
      'to-field': { label: 'Also to', help: 'Templates, each of which may give one more address.', isRare: true },
    },
  },
  script: {
    name: 'email',
    goType: '*pipeline.EmailHandler',
    help: {
      email: ['Sends an email. The message is its subject, and the details are its body.', ".email('ops@example.com')"],
      to: ['Adds recipients.', ".to('ops@example.com')"],
      toTemplates: [
        'Adds recipients from templates. Empty results are left out.',
        `.toTemplates('{{ index .Tags "owner" }}')`,
      ],
    },
    create: script.list('to'),
    properties: {
      to: script.moreOf('to'),
      toTemplates: script.moreOf('to-field'),
    },
  },
  prepare: (options, { zone }) =>
    withTemplates(
      { 'to-field': options['to-field'] },
      zone,
      (rendered, { message: subject, details, link }, service) => {
        // A template prints `<no value>` for a missing field.
        const own = [...options.to, ...rendered['to-field'].filter((one) => one !== '' && one !== '<no value>')];
        const to = own.length === 0 ? service.to : own;
        if (to.length === 0) return err('not sending email, no recipients defined');
        const { host, port, username, password, 'no-verify': isInsecure } = service;
        const idleMs = timerMs(service['idle-timeout']);
        const tokenRequest = tokenRequestOf(service);
        if (!tokenRequest.ok) return tokenRequest;
        const server = { host, port, username, password, isInsecure, idleMs, tokenRequest: tokenRequest.value };
        return ok({
          port: 'mail',
          server,
          message: {
            subject: shortText(subject, longestSubject),
            html: mailBody(details, link),
            from: service.from,
            to,
          },
        });
      },
    ),
  testOptions: ({ to }) => ({ to: listed(to), subject: 'test subject', body: 'test body' }),
  testNames: { subject: 'message', body: 'details' },
});

/** The link comes first, because the default details are a screenful of JSON. Details may have placed it themselves. */
function mailBody(details: string, link: string | undefined): string {
  if (link === undefined || details.includes(link.replaceAll('&', '&amp;'))) return details;
  const opening = /<body\b[^<>]*>/i.exec(details);
  const at = opening === null ? 0 : opening.index + opening[0].length;
  return `${details.slice(0, at)}<p>${htmlLink(link)}</p>\n${details.slice(at)}`;
}
