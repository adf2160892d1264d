/** `slack`: posts a message to a Slack channel. */
import { secret, text, tlsClient } from '../../base/config-fields.ts';
import { repeating } from '../../base/config-section.ts';
import { err, ok } from '../../base/result.ts';
import { alertService, notEnabled } from '../alert-service.ts';
import { jsonPost, tlsOf } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { enabled, globalWithState, overridable, urlWhenEnabled, workspace } from '../section-fields.ts';
import { workspaceOf } from '../workspaces.ts';

const longestMessage = 40_000;

export const slack = alertService({
  kind: 'slack',
  section: repeating(
    {
      ...enabled,
      ...workspace,
      url: secret('The webhook of the Slack workspace.', '', urlWhenEnabled),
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
  form: {
    title: 'Slack',
    about: ({ channel }) => withTarget('Slack', channel),
    labels: {
      channel: 'Channel',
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
      channel: ['The channel or person, such as #ops or @anna.', ".channel('#ops')"],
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
  prepare: (options) =>
    ok(({ message, level }, workspaces) => {
      const workspace = workspaceOf(workspaces, options.workspace);
      if (workspace === undefined) return err('workspace id not found');
      if (!workspace.enabled) return err(notEnabled);
      const color = level === 'CRITICAL' ? 'danger' : level === 'WARNING' ? 'warning' : 'good';
      const shown = shortText(message, longestMessage);
      const body = {
        as_user: false,
        attachments: [{ fallback: shown, color, text: shown, mrkdwn_in: ['text'] }],
        // If an option is empty, the configured value is used.
        channel: options.channel || workspace.channel,
        icon_emoji: options['icon-emoji'] || workspace['icon-emoji'],
        text: '',
        username: options.username || workspace.username,
      };
      return ok({ ...jsonPost(workspace.url, JSON.stringify(body)), tls: tlsOf(workspace) });
    }),
  global: (workspaces) => workspaceOf(workspaces, ''),
});
