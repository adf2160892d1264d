/** `telegram`: sends a Telegram message. */
import { bool, needed, secret, text } from '../../base/config/config-fields.ts';
import { err, ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost } from '../http-request.ts';
import { recordOf, withTarget } from '../json-parts.ts';
import { htmlLink, markdownLink, shortTextWith } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { globalWithState, serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { verdictIn, waitOf } from '../web-answer.ts';

const longestMessage = 4096;

export const telegram = alertService({
  kind: 'telegram',
  role: 'chat',
  section: serviceSection({
    url: text('The address of Telegram.', 'https://api.telegram.org/bot', urlWhenEnabled),
    token: secret('The token of your bot.', '', needed),
    'chat-id': text('The default chat for alerts.'),
    'parse-mode': text('How the text is marked up: `Markdown`, `MarkdownV2` or `HTML`.'),
    'disable-web-page-preview': bool('Disables link previews.'),
    'disable-notification': bool('Sends without a sound.'),
    ...globalWithState,
  }),
  address: ['url'],
  // A chat takes one message a second.
  concurrency: 1,
  example: { token: 'example', 'chat-id': '@ops' },
  options: {
    'chat-id': option.text(),
    'parse-mode': option.text(),
    'disable-web-page-preview': option.flag(),
    'disable-notification': option.flag(),
  },
  audience: { channel: 'chat-id' },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'token', setting: 'token', form: 'key' },
    { what: 'chat', options: ['chat-id'], setting: 'chat-id' },
  ],
  form: {
    title: 'Telegram',
    about: (options) => withTarget('Telegram', options['chat-id']),
    labels: {
      'chat-id': 'Chat ID',
      'parse-mode': { label: 'Format', help: 'Markdown, MarkdownV2 or HTML. Leave empty for plain text.' },
      'disable-notification': 'Send silently',
      'disable-web-page-preview': { label: 'Disable link previews', isRare: true },
    },
  },
  script: {
    name: 'telegram',
    goType: '*pipeline.TelegramHandler',
    help: {
      telegram: ['Sends a message to Telegram.', '.telegram()'],
      chatId: ['The chat that gets the message.', ".chatId('-123456')"],
      parseMode: ['How the message is formatted: Markdown, MarkdownV2 or HTML.', ".parseMode('Markdown')"],
      disableWebPagePreview: ['Disables link previews.', '.disableWebPagePreview()'],
      disableNotification: ['Delivers the message without a sound.', '.disableNotification()'],
    },
    create: script.withoutArguments,
    properties: {
      chatId: script.text('chat-id'),
      parseMode: script.text('parse-mode'),
      disableWebPagePreview: script.switchOn('disable-web-page-preview'),
      disableNotification: script.switchOn('disable-notification'),
    },
  },
  testOptions: (service) => ({
    'chat-id': service['chat-id'],
    'parse-mode': service['parse-mode'],
    message: 'test telegram message',
    'disable-web-page-preview': service['disable-web-page-preview'],
    'disable-notification': service['disable-notification'],
  }),
  prepare: (options) =>
    ok((event, service) => {
      const [message, { link }] = [fullMessage(event), event];
      const parseMode = options['parse-mode'] || service['parse-mode'];
      if (!['', 'markdown', 'markdownv2', 'html'].includes(parseMode.toLowerCase()))
        return err(`parseMode ${parseMode} is not valid, please use 'Markdown', 'MarkdownV2' or 'HTML'`);
      const isSet = (name: 'disable-web-page-preview' | 'disable-notification'): boolean =>
        options[name] || service[name];
      // A button would be neater, but Telegram refuses the whole message if it dislikes the button's host.
      const textWith = (form: (url: string) => string): string =>
        shortTextWith(message, link === undefined ? '' : `\n${form(link)}`, longestMessage);
      const body = {
        chat_id: options['chat-id'] || service['chat-id'],
        text: textWith((url) => url),
        ...(isSet('disable-web-page-preview') ? { disable_web_page_preview: true } : {}),
        ...(isSet('disable-notification') ? { disable_notification: true } : {}),
      };
      const plain = jsonPost(`${service.url}${service.token}/sendMessage`, JSON.stringify(body));
      if (parseMode === '') return ok(plain);
      const withoutMarkup = { body: plain.body, refusal: /can't parse entities/i };
      const text = textWith(parseMode.toLowerCase() === 'html' ? htmlLink : markdownLink);
      return ok({ ...plain, body: JSON.stringify({ ...body, text, parse_mode: parseMode }), withoutMarkup });
    }),
  refusalIn: verdictIn('ok', true),
  retry: (json, answer) => waitOf(recordOf(json['parameters'])['retry_after'], answer),
});
