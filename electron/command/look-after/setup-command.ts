/** `kapacitor-lab setup`: writes the files for a cluster on real servers, or tests that cluster with a page. */
import { err, ok } from '../../../member/base/errors/result.ts';
import { connectionName } from '../../contract/connections.ts';
import { command, defineSyntax } from '../command.ts';
import { dbrpArgument, jsonFlag } from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { flag, optional, quotedArgument, valued } from '../arguments/options.ts';
import { parseServers } from './setup/server-names.ts';
import { testCluster } from './setup/test-cluster.ts';
import { writeSetup } from './setup/write-setup.ts';

/** Long enough for a Telegraf that sends once a minute. */
const usualWaitMs = 75_000;

const syntax = defineSyntax({
  name: 'setup',
  synonyms: ['install', 'bootstrap'],
  words: 'NAME [SERVER …]',
  text: 'Write the files for a cluster on your servers, or test that cluster with a page.',
  more: [
    'Name each SERVER as hostname prints it there. The folder NAME gets the files, and the connection NAME is saved.',
    'Without --test, it changes no server, and only reads from InfluxDB.',
    'If you repeat it, it keeps your files. It renews the certificate if the servers have changed, or under 90 days remain.',
    'To start again with other answers, --from or --dbrp, delete NAME/server before you install it.',
    'These variables answer its questions: INFLUX_URL, INFLUX_USERNAME, INFLUX_PASSWORD, PAGERDUTY_KEY, SLACK_WEBHOOK, ' +
      "HEARTBEAT_URL, and KAPACITOR_PASSWORD for the cluster's admin.",
  ],
  options: {
    from: optional(
      'from',
      'FILE',
      "take over InfluxDB and the services from the kapacitor.conf of InfluxData's Kapacitor",
    ),
    place: valued('dbrp', 'DB.RP', 'the database that the rules read (where Telegraf writes)', dbrpArgument, undefined),
    isTest: flag('test', 'check the running cluster, and page whoever is on call'),
    topic: valued(
      'topic',
      'TOPIC',
      'with --test: the topic that gets the alert (infra, or no-data after --from)',
      parseTopic,
      undefined,
    ),
    waitMs: valued(
      'wait',
      'DURATION',
      'with --test: how long to wait for each step, such as the first points (75s)',
      (text, name) => durationMs(name, text, { example: '5m', least: '1s', most: '1h' }),
      undefined,
    ),
    isConfirmed: flag('yes', 'ask nothing; with --test, send the alert and then its OK at once'),
    isJson: jsonFlag,
  },
  read([name, ...words], { from, place, isTest, topic, waitMs }) {
    if (name === undefined)
      return err(
        "setup needs a cluster's name and its servers, as in kapacitor-lab setup prod kapacitor-1 kapacitor-2 kapacitor-3",
      );
    // Windows drops a dot or a space at the end of a folder's name.
    if (!connectionName.safeParse(name).success || /[. ]$/.test(name))
      return err(
        `${quotedArgument(name)} can't name a cluster and its folder; use up to 64 letters, digits and dashes, as in prod`,
      );

    if (isTest && (words.length > 0 || from !== undefined || place !== undefined))
      return err(
        "--test takes no servers, --from or --dbrp; write the files first, install them, and then test by the cluster's name",
      );
    if (!isTest && (topic !== undefined || waitMs !== undefined)) return err('--topic and --wait need --test');

    const servers = words.length === 0 ? ok(undefined) : parseServers(words);
    return servers.ok ? ok({ name, servers: servers.value, waitMs: waitMs ?? usualWaitMs }) : servers;
  },
});

function parseTopic(text: string, name: string) {
  if (/^[\p{L}\d._-]+$/u.test(text)) return ok(text);
  return err(`${name} must have only letters, digits, dots, dashes and underscores, not ${quotedArgument(text)}`);
}

export const setupCommand = command({
  ...syntax,
  run: (order, context) => (order.isTest ? testCluster(order, context) : writeSetup(order, context)),
});
