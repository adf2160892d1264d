/** `slack`: posts a message to a Slack channel. */
import type { FailureKind } from '../../alerts/model/handler-port.ts';
import { hiddenUntilSet, secret, text, tlsClient } from '../../base/config/config-fields.ts';
import { repeating } from '../../base/config/config-section.ts';
import { err, ok } from '../../base/errors/result.ts';
import { alertService, notEnabled } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, tlsOf, withHeader } from '../http-request.ts';
import { textOf, withTarget } from '../json-parts.ts';
import { linkTitle } from '../linked-event.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { enabled, globalWithState, overridable, urlWhenEnabled, workspace } from '../section-fields.ts';
import { workspaceOf } from '../workspaces.ts';

const longestMessage = 40_000;

/** The errors of `chat.postMessage` that a later attempt, or another member's token, may not get. */
const errorKinds = new Map<string, FailureKind>([
  ['ratelimited', 'throttled'],
  ['rate_limited', 'throttled'],
  ['service_unavailable', 'unavailable'],
  ['internal_error', 'unavailable'],
  ['fatal_error', 'unavailable'],
  ['request_timeout', 'unavailable'],
  ['team_added_to_org', 'unavailable'],
  ['org_login_required', 'unavailable'],
  ['not_authed', 'sender-refused'],
  ['invalid_auth', 'sender-refused'],
  ['token_expired', 'sender-refused'],
  ['token_revoked', 'sender-refused'],
  ['account_inactive', 'sender-refused'],
  ['missing_scope', 'sender-refused'],
  ['accesslimited', 'sender-refused'],
]);

export const slack = alertService({
  kind: 'slack',
  role: 'chat',
  section: repeating(
    {
      ...enabled,
      ...workspace,
      url: secret('The webhook of the Slack workspace.', '', urlWhenEnabled),
      token: secret(
        'The token of a Slack app. Set `url` to `https://slack.com/api/chat.postMessage` then.',
        '',
        hiddenUntilSet,
      ),
      channel: text('The default channel for alerts, such as `#alerts`.'),
      username: text('The name of the sender.'),
      'icon-emoji': text('The emoji beside the sender, such as `:fire:`.'),
      ...globalWithState,
      ...tlsClient,
    },
    'workspace',
    { ...overridable, builtIn: { default: true, username: 'kapacitor' }, allowsTable: true },
  ),
  address: ['url'],
  // Slack takes one message a second.
  concurrency: 1,
  example: { url: 'https://hooks.slack.com/services/example' },
  options: {
    workspace: option.text(),
    channel: option.text(),
    username: option.text(),
    'icon-emoji': option.text(),
  },
  audience: { channel: 'channel' },
  needs: [{ what: 'URL', setting: 'url', form: 'url' }],
  form: {
    title: 'Slack',
    about: ({ channel }) => withTarget('Slack', channel),
    labels: {
      channel: { label: 'Channel', help: 'It may be a template.' },
      username: 'Shown as',
      'icon-emoji': 'Icon',
      workspace: { label: 'Workspace', help: 'Leave empty to use the default.', isRare: true },
    },
  },
  script: {
    name: 'slack',
    goType: '*pipeline.SlackHandler',
    help: {
      slack: ['Sends a message to Slack.', ".slack()\n    .channel('#ops')"],
      workspace: ['The configured workspace to use.', ".workspace('ops')"],
      channel: ['The channel or person, such as #ops or @anna. It may be a template.', ".channel('#ops')"],
      username: ['The sender name shown with the message.', ".username('Kapacitor')"],
      iconEmoji: ['The picture shown with the message.', ".iconEmoji(':fire:')"],
    },
    create: script.withoutArguments,
    properties: {
      workspace: script.text('workspace'),
      channel: script.text('channel'),
      username: script.text('username'),
      iconEmoji: script.text('icon-emoji'),
    },
  },
  testOptions: (workspaces) => {
    const { workspace = '', channel = '' } = workspaceOf(workspaces, '') ?? {};
    return { workspace, channel, message: 'test slack message', level: 'CRITICAL', username: '', 'icon-emoji': '' };
  },
  prepare: (options, { zone }) =>
    withTemplates({ channel: options.channel }, zone, ({ channel }, event, workspaces) => {
      const { message, level, link } = event;
      const workspace = workspaceOf(workspaces, options.workspace);
      if (workspace === undefined) return err('workspace id not found');
      if (!workspace.enabled) return err(notEnabled);
      const color = level === 'CRITICAL' ? 'danger' : level === 'WARNING' ? 'warning' : 'good';
      const [fallback, shown] = [message, fullMessage(event)].map((one) => shortText(one, longestMessage));
      const title = link === undefined ? {} : { title: linkTitle, title_link: link };
      const body = {
        attachments: [{ fallback, color, text: shown, mrkdwn_in: ['text'], ...title }],
        // If an option is empty, the configured value is used. A channel is also empty if its tag is missing.
        channel: /^[#@]?$/.test(channel) ? workspace.channel : channel,
        icon_emoji: options['icon-emoji'] || workspace['icon-emoji'],
        text: '',
        username: options.username || workspace.username,
      };
      const post = { ...jsonPost(workspace.url, JSON.stringify(body)), tls: tlsOf(workspace) };
      return ok(workspace.token === '' ? post : withHeader(post, 'Authorization', `Bearer ${workspace.token}`));
    }),
  refusalIn: (json) => {
    const reason = textOf(json['error']);
    return json['ok'] === false ? { reason, kind: errorKinds.get(reason) ?? 'refused' } : null;
  },
  global: (workspaces) => workspaceOf(workspaces, ''),
});
