/** What the manual says about handlers beyond their help in the editor and in the form. The texts are Markdown. */

/** The kinds that scripts can't use, and which therefore have no help in the editor. */
export const topicOnly: Readonly<Record<string, string>> = {
  aggregate: 'Collects the events of each interval, and publishes one summary to another topic.',
  group:
    'Publishes one alert to another topic for all open alerts that have the same values in some tags. ' +
    '[Grouping alerts](../guides/grouping.md) has an example, and the timing.',
  publish: 'Publishes the event to other topics, whose handlers then get it.',
};

/** By kind and option. The form explains these only by their labels. */
export const optionMeanings: Readonly<Record<string, string>> = {
  'aggregate.topic': 'The topic that gets one event for each interval.',
  'aggregate.id': "The summary's alert ID.",
  'aggregate.interval': 'How long events are collected.',
  'aggregate.message': "The summary's message, as a template with `.Count` and `.Interval`.",
  'exec.prog': 'The program to run.',
  'exec.args': "The program's arguments, as a list.",
  'group.by': 'Alerts with the same values in these tags form a group. Without tags, all alerts do.',
  'group.topic': 'The topic that gets one alert for each group.',
  'group.message': 'A [template](messages.md#group-messages). By default, the count and the first IDs.',
  'mqtt.qos': 'The quality of service: 0, 1 (the default) or 2.',
  'post.body': 'A [template for the request](messages.md#a-custom-body). By default, the event as JSON.',
  'publish.topics': 'The topics that get the event, as a list.',
  'tcp.address': 'The host and port.',
};

/** What tends to surprise people. */
export const handlerNotes: Readonly<Record<string, string>> = {
  aggregate:
    "The summary has the highest level of its interval's events. If those are only recoveries while other alerts last, it keeps its level. " +
    'Match `changed() == TRUE` to leave such summaries out. ' +
    'To page once for many alerts, use [`group`](#group).',
  exec: `The program runs as the member's user. No shell is involved, so give each argument separately. Arguments are fixed strings, not templates. Read the level, tags and values from [the JSON](messages.md#webhook-json) instead:

\`\`\`python
import json, sys

event = json.load(sys.stdin)
series = event["data"]["series"][0]
fields = dict(zip(series["columns"], series["values"][0]))
print(event["level"], series["tags"]["host"], fields)
\`\`\`

The program runs for recoveries too. Its output is logged only if it exits with an error, and it isn't run again on that member. It is killed after an hour. The handler doesn't wait for a job that the program leaves running.`,
  log: 'In a script, every member writes its own file.',
  mqtt:
    "The payload is the alert's message, so write that as JSON if your subscribers expect it. The topic may be a template, and must have no `+` or `#`. If the broker hangs up three times on one message of over 1 kB, that message is sent shortened. " +
    "With `qos: 0`, a lost message counts as sent. So does one that the broker's permissions forbid, because MQTT 3.1.1 has no way to refuse it. A topic handler also takes `at-most-once`, `at-least-once` or `exactly-once`.\n\n" +
    "In a cluster, leave the service's `client-id` empty, because a broker allows one connection for each ID. " +
    'Members that disconnect each other twice in a minute make their IDs unique.',
  opsgenie2:
    'A recovery closes the alert. The level sets the priority: P1 for CRITICAL, ' +
    'P3 for WARNING and P5 for INFO. Opsgenie ends on 5 April 2027, so ' +
    '[move to another pager](../guides/receivers.md#services-that-have-changed).',
  pagerduty2:
    "The routing key is that of an Events API v2 integration. The alert's ID is the incident's deduplication key, its level the " +
    'severity, and its tag `host` the source. An OK resolves the incident, so keep the level and the time out of the ID, ' +
    "and don't use `.noRecoveries()`.",
  post: `[Messages and webhooks](messages.md#webhook-json) shows the JSON. The method is always POST.

To keep a login or a token out of scripts, define an endpoint in \`kapacitor.conf\`, and call \`.post().endpoint('billing')\`:

\`\`\`toml
[[httppost]]
endpoint = "billing"
url = "https://billing.example.com/alerts"
headers = { Content-Type = "application/json", X-Api-Key = "YOUR-KEY" }
basic-auth = { username = "kapacitor", password = "YOUR-PASSWORD" }
\`\`\``,
  slack: `> **A Slack app's webhook ignores \`channel\`.** To reach several channels, use a token, or a webhook for each.

Each webhook or token gets a \`[[slack]]\` section with a \`workspace\` name, and one of them is the default. A token needs the scope \`chat:write\`, and its app must be in the channel:

\`\`\`toml
[[slack]]
enabled = true
workspace = "bot"
url = "https://slack.com/api/chat.postMessage"
token = "xoxb-YOUR-TOKEN"
channel = "#alerts"
\`\`\`

To send to both, give the topic two handlers with different IDs, one of them with the option \`workspace: bot\`. In a script, write \`.slack().slack().workspace('bot')\`. To choose the channel by a tag, write \`.channel('#{{ index .Tags "team" }}')\`.

The message may use Slack's markup, such as \`*bold*\`, \`<URL|text>\` or \`<!here>\`. The level sets its colour. A rule's \`.details()\` isn't sent.`,
  smtp:
    'Without `.details()`, the body is JSON, so [write your own](messages.md#an-emails-subject-and-body). For several recipients, write ' +
    "`.email('a@example.com', 'b@example.com')`. Without any, the mail goes to the service's `to`. There is no Cc, Bcc or attachment, " +
    'and all mail has the same sender.\n\n' +
    'Port 465 uses TLS from the start, and other ports use STARTTLS if the server offers it. A login needs TLS, unless the server is on this machine. ' +
    'For Gmail, set `host = "smtp.gmail.com"`, `port = 587`, your address as `username`, and an app password as `password`. ' +
    '`kapacitor service-tests smtp` sends a test mail.\n\n' +
    'If the mail server defers or refuses one recipient, the ' +
    'others still get the mail. Only a deferred recipient is retried.\n\nTo log in with OAuth 2, as for [Microsoft 365]' +
    '(../guides/receivers.md#microsoft-365-mail), set `username` and the `oauth-` options of `[smtp]`. A member keeps its ' +
    "token in memory, and alerts wait while `oauth-token-url` can't be reached.",
  teams:
    '> **Teams posts only 25 cards in five minutes.** Beyond that, the webhook still answers 202, so those alerts count ' +
    'as delivered. Use `.stateChangesOnly()` and a [`group`](#group) handler, and send urgent alerts to a pager as well.',
  telegram:
    "Get the `token` from Telegram's BotFather, and add the bot to the chat. A group's `chat-id` is a negative number, written in quotes. " +
    "For several chats, add a handler for each. Only the message is sent, and not the rule's `.details()`.",
};
