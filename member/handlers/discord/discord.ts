/** `discord`: posts a message to a Discord channel. The options have the same names as in Kapacitor 1.6. */
import { bool, secret, text, tlsClient } from '../../base/config/config-fields.ts';
import { repeating } from '../../base/config/config-section.ts';
import { err, ok } from '../../base/errors/result.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { alertService, notEnabled } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, tlsOf } from '../http-request.ts';
import { markdownLink, shortTextWith } from '../linked-event.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { enabled, globalWithState, overridable, urlWhenEnabled, workspace } from '../section-fields.ts';
import { workspaceOf } from '../workspaces.ts';
import { waitOf } from '../web-answer.ts';

/** Discord rejects longer messages. */
const longest = { title: 256, description: 4096, username: 80 } as const;

export const discord = alertService({
  kind: 'discord',
  role: 'chat',
  section: repeating(
    {
      ...enabled,
      ...workspace,
      url: secret('The webhook of the Discord channel.', '', urlWhenEnabled),
      timestamp: bool('Adds the time of the event to the message.'),
      username: text('The name of the sender. Empty means the name of the webhook.'),
      'avatar-url': text("The sender's avatar."),
      'embed-title': text('The title of the message.'),
      ...globalWithState,
      ...tlsClient,
    },
    'workspace',
    { ...overridable, builtIn: { default: true }, allowsTable: true },
  ),
  address: ['url'],
  // A webhook takes only a few messages a second.
  concurrency: 1,
  example: { url: 'https://discord.com/api/webhooks/example' },
  options: {
    workspace: option.text(),
    username: option.text(),
    'avatar-url': option.text(),
    'embed-title': option.text(),
  },
  needs: [{ what: 'URL', setting: 'url', form: 'url' }],
  form: {
    title: 'Discord',
    labels: {
      username: 'Shown as',
      'embed-title': 'Title',
      'avatar-url': { label: 'Avatar URL', isRare: true },
      workspace: { label: 'Workspace', help: 'Leave empty to use the default.', isRare: true },
    },
  },
  script: {
    name: 'discord',
    goType: '*pipeline.DiscordHandler',
    help: {
      discord: ['Sends a message to Discord.', '.discord()'],
      workspace: ['The configured workspace to use.', ".workspace('ops')"],
      username: ['The sender name shown with the message.', ".username('Kapacitor')"],
      avatarURL: ['The picture shown with the message.', ".avatarURL('https://example.com/k.png')"],
      embedTitle: ['The title above the message.', ".embedTitle('CPU')"],
    },
    create: script.withoutArguments,
    properties: {
      workspace: script.text('workspace'),
      username: script.text('username'),
      avatarURL: script.text('avatar-url'),
      embedTitle: script.text('embed-title'),
    },
  },
  prepare: (options, { zone }) =>
    withTemplates({ embedTitle: options['embed-title'] }, zone, (rendered, event, workspaces) => {
      const workspace = workspaceOf(workspaces, options.workspace);
      if (workspace === undefined) return err('workspace id not found');
      if (!workspace.enabled) return err(notEnabled);
      const { level, timeNs, link } = event;
      // Discord refuses the whole message if it dislikes the host in the embed's `url`.
      const ending = link === undefined ? '' : `\n${markdownLink(link)}`;
      const embed = {
        // If one of the handler's options is empty, the value from the workspace's configuration is used.
        title: shortText(rendered.embedTitle || workspace['embed-title'], longest.title),
        description: shortTextWith(fullMessage(event), ending, longest.description),
        color: level === 'CRITICAL' ? 0xf9_5f_53 : level === 'WARNING' ? 0xf4_8d_38 : 0x7a_65_f2,
        timestamp: workspace.timestamp ? formatRfc3339(timeNs) : undefined,
      };
      const body = {
        // Discord rejects empty values. If they are omitted, it shows the webhook's own name and avatar.
        username: shortText(options.username || workspace.username, longest.username) || undefined,
        avatar_url: options['avatar-url'] || workspace['avatar-url'] || undefined,
        embeds: [embed],
      };
      return ok({ ...jsonPost(withConfirmation(workspace.url), JSON.stringify(body)), tls: tlsOf(workspace) });
    }),
  testOptions: (workspaces) => ({
    workspace: workspaceOf(workspaces, '')?.workspace ?? '',
    message: 'test discord message',
    level: 'INFO',
    username: 'Kapacitor',
    'avatar-url': '',
    'embed-title': 'Kapacitor Alert',
    'time-val': '1970-01-01T00:00:01Z',
  }),
  testNames: { 'time-val': 'timeNs' },
  accepted: [200, 204],
  retry: (json, answer) => waitOf(json['retry_after'], answer),
  global: (workspaces) => workspaceOf(workspaces, ''),
});

/** Without `wait`, Discord reports success even if it has not saved the message. */
function withConfirmation(url: string): string {
  return /[?&]wait=/.test(url) ? url : `${url}${url.includes('?') ? '&' : '?'}wait=true`;
}
