/** `hipchat`: posts a message to a HipChat room. */
import { secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { alertLines, linesAsHtml } from '../group/alert-lines.ts';
import { jsonPost, withPath } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import { htmlLink, shortTextWith } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { globalWithState, serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { errorIn } from '../web-answer.ts';

const longestMessage = 10_000;

export const hipchat = alertService({
  kind: 'hipchat',
  role: 'chat',
  section: serviceSection({
    url: text('The address of HipChat.', '', urlWhenEnabled),
    token: secret('The token for HipChat.'),
    room: text('The default room for alerts.'),
    ...globalWithState,
  }),
  address: ['url', 'room'],
  example: { url: 'https://example.hipchat.com/v2/room', room: 'ops' },
  options: { room: option.text(), token: option.secret() },
  audience: { recipients: ['room'] },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'room', options: ['room'], setting: 'room' },
  ],
  form: {
    title: 'HipChat',
    about: ({ room }) => withTarget('HipChat', room),
    labels: { room: 'Room', token: 'Token' },
  },
  script: {
    name: 'hipChat',
    goType: '*pipeline.HipChatHandler',
    help: {
      hipChat: ['Sends a message to HipChat.', '.hipChat()'],
      room: ['The room.', ".room('ops')"],
      token: ['The token for that room.', ".token('…')"],
    },
    create: script.withoutArguments,
    properties: { room: script.text('room'), token: script.text('token') },
  },
  prepare: (options) =>
    ok((event, service) => {
      const { level, link } = event;
      const lines = alertLines(event);
      const message = lines.length === 0 ? event.message : `${event.message}<br>${linesAsHtml(lines)}`;
      const color = level === 'CRITICAL' ? 'red' : level === 'WARNING' ? 'yellow' : 'green';
      const query = `auth_token=${encodeURIComponent(options.token || service.token)}`;
      const url = withPath(service.url, [options.room || service.room, 'notification'], query);
      const shown = shortTextWith(message, link === undefined ? '' : `<br>${htmlLink(link)}`, longestMessage);
      const body = { from: 'kapacitor', color, message: shown, notify: true };
      return ok(jsonPost(url, JSON.stringify(body)));
    }),
  testOptions: ({ room }) => ({ room, message: 'test hipchat message', level: 'CRITICAL' }),
  accepted: [200, 204],
  refusalIn: errorIn,
});
