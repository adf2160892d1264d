/** Decides what a new cluster's configuration, rules and handlers are, from the user's answers and from InfluxDB's. */
import { randomBytes } from 'node:crypto';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { MemberConfig, SectionElement } from '../../../../member/config/config.ts';
import { alertSections } from '../../../../member/config/alert-sections.ts';
import { retiredSectionNotes } from '../../../../member/health/warnings/retired-services.ts';
import { rulesTopic } from '../../../contract/shipped-rules.ts';
import { defaultInflux } from '../../../deploy/server/influx-access.ts';
import {
  askAdminPassword,
  askHeartbeatUrl,
  askInfluxAddress,
  askInfluxLogin,
  askReceivers,
  type Interview,
  type ReceiverKeys,
} from './interview.ts';
import { findReceivers, noDataTopic, type LoadPlan, type Receiver } from './load-folder.ts';
import { configText, parseConfig, type Block } from './member-config.ts';
import { chooseDatabase } from './rule-database.ts';
import { isLoopback } from './server-names.ts';
import type { Takeover } from './takeover.ts';

export interface ClusterWish {
  /** The name of the cluster's folder. */
  readonly name: string;
  readonly servers: readonly string[];
  /** Null without `--from`. */
  readonly takeover: Takeover | null;
  /** The value of `--dbrp`. */
  readonly place: Place | undefined;
}

export interface NewCluster {
  /** The text of `kapacitor.conf`. */
  readonly config: string;
  readonly load: LoadPlan;
  readonly adminPassword: string;
}

/** Asks the questions, and warns of whatever the cluster will lack. It writes nothing. */
export async function planCluster(wish: ClusterWish, interview: Interview): Promise<Result<NewCluster, string>> {
  const influxes = await chooseInfluxes(wish, interview);
  if (!influxes.ok) return influxes;

  const takenBlocks = [...influxes.value, ...(wish.takeover?.blocks ?? [])];
  const taken = await draftConfig(wish, takenBlocks);
  if (!taken.ok) return taken;

  const { config, receivers } = taken.value;
  const globals = receivers.filter(({ isGlobal }) => isGlobal).map(({ kind }) => `[${kind}]`);
  const hasSendingDeadman = config.deadman.global && globals.length > 0;
  const isMigration = wish.takeover !== null;

  const influx = defaultInflux(config.influxdb);
  const place = await chooseDatabase(
    { name: wish.name, servers: wish.servers, influx, given: wish.place, isMigration, hasSendingDeadman },
    interview,
  );
  if (!place.ok) return place;

  const keys = receivers.length === 0 ? await askReceivers(interview) : ok({ pagerDutyKey: '', slackWebhook: '' });
  if (!keys.ok) return keys;

  const heartbeatUrl = globals.length === 0 ? await askHeartbeatUrl(interview) : ok('');
  if (!heartbeatUrl.ok) return heartbeatUrl;

  const adminPassword = await askAdminPassword(interview);
  if (!adminPassword.ok) return adminPassword;

  const whole = await draftConfig(wish, withReceivers(takenBlocks, keys.value));
  if (!whole.ok) return whole;

  const load = {
    isMigration,
    receivers: whole.value.receivers,
    place: place.value,
    heartbeatUrl: heartbeatUrl.value,
    watchesItself: !hasSendingDeadman || !wouldReportProblemsTask(config.deadman),
  };
  const retired = retiredSectionNotes(alertSections(whole.value.config));
  for (const { summary, remedy } of retired) interview.warn(`${summary}. ${remedy}`);
  for (const gap of gapsOf(load, globals)) interview.warn(gap);
  return ok({ config: whole.value.text, load, adminPassword: adminPassword.value });
}

interface Draft {
  readonly text: string;
  readonly config: MemberConfig;
  readonly receivers: readonly Receiver[];
}

/** Writes the configuration's text, and reads it back as a member would. */
async function draftConfig(
  { servers, takeover }: ClusterWish,
  blocks: readonly Block[],
): Promise<Result<Draft, string>> {
  const { defaultPolicy = '', sharedSecret = '' } = takeover ?? {};
  const joinSecret = randomBytes(16).toString('hex');
  const text = configText({ servers, joinSecret, blocks, defaultPolicy, sharedSecret });

  const loaded = parseConfig(text);
  if (!loaded.ok) return err(`a member would refuse this configuration: ${loaded.error}`);

  const { config } = loaded.value;
  return ok({ text, config, receivers: await findReceivers(config) });
}

async function chooseInfluxes(
  { servers, takeover }: ClusterWish,
  interview: Interview,
): Promise<Result<readonly Block[], string>> {
  const allowsLoopback = servers.every(isLoopback);
  const influxes =
    takeover === null
      ? await askNewInflux(allowsLoopback, interview)
      : await adaptInfluxes(takeover.influxes, allowsLoopback, interview);
  return influxes.ok ? ok(influxes.value.map((options) => ({ section: 'influxdb', options }))) : influxes;
}

async function askNewInflux(
  allowsLoopback: boolean,
  interview: Interview,
): Promise<Result<readonly SectionElement[], string>> {
  const address = await askInfluxAddress(allowsLoopback, interview);
  const login = address.ok ? await askInfluxLogin(address.value, interview) : address;
  if (!login.ok) return login;

  const { url, username, password } = login.value;
  return ok([
    { enabled: true, default: true, name: 'default', urls: [url], username, password, 'subscription-mode': 'server' },
  ]);
}

/** The old server often runs beside its InfluxDB, so the variables override the default one's address and login. */
async function adaptInfluxes(
  [first, ...others]: readonly SectionElement[],
  allowsLoopback: boolean,
  interview: Interview,
): Promise<Result<readonly SectionElement[], string>> {
  // A member whose file has no `[[influxdb]]` would look for one on its own server.
  if (first === undefined) return ok([{ enabled: false }]);

  const isLocal = ({ urls }: SectionElement): boolean => !allowsLoopback && [urls].flat().map(String).some(isLoopback);
  const localOther = others.find(isLocal);
  if (localOther !== undefined)
    return err(
      `[[influxdb]] ${JSON.stringify(localOther['name'])} has a loopback address, which the new servers can't use; correct its urls in a copy of the file`,
    );

  const { INFLUX_URL: url, INFLUX_USERNAME: username, INFLUX_PASSWORD: password } = interview.variables;
  const influx = { ...first, ...(username && { username }), ...(password && { password }) };
  if (!url && !isLocal(first)) return ok([influx, ...others]);

  const advice = "the old server reaches InfluxDB at a loopback address, which the new servers can't use";
  if (!url && interview.ask === null) return err(`${advice}; set INFLUX_URL to its address in the network`);
  if (!url) interview.warn(advice);

  const address = await askInfluxAddress(allowsLoopback, interview);
  if (!address.ok) return address;

  const { url: given, ...login } = address.value;
  return ok([{ ...influx, urls: [given], ...(login.password !== '' && login) }, ...others]);
}

/** Members write one point for `problems` every 10 s. A deadman's interval may miss one of them. */
function wouldReportProblemsTask({ threshold, interval }: MemberConfig['deadman']): boolean {
  const fewestPoints = Number(interval / 10_000_000_000n) - 1;
  return fewestPoints <= threshold;
}

function withReceivers(blocks: readonly Block[], { pagerDutyKey, slackWebhook }: ReceiverKeys): readonly Block[] {
  const added: Block[] = [];
  if (pagerDutyKey !== '')
    added.push({ section: 'pagerduty2', options: { enabled: true, 'routing-key': pagerDutyKey } });
  if (slackWebhook !== '')
    added.push({ section: 'slack', options: { enabled: true, default: true, url: slackWebhook } });

  // The old server may have had such a service without a key, because its scripts have their own.
  const kept = blocks.filter(({ section }) => added.every((block) => block.section !== section));
  return [...kept, ...added];
}

/** What will go unreported, and what to do about it. `globals` are the sections of the global services. */
function gapsOf(
  { isMigration, receivers, heartbeatUrl, watchesItself }: LoadPlan,
  globals: readonly string[],
): readonly string[] {
  const gaps: string[] = [];
  const has = (role: Receiver['role']): boolean => receivers.some((receiver) => receiver.role === role);
  const global = `the global ${globals.join(' and ')}`;
  const outside = 'Monitor the cluster with Prometheus or kapacitor-lab status --check';

  if (globals.length > 0) gaps.push(`there is no heartbeat, because ${global} would get every one. ${outside}`);
  else if (heartbeatUrl === '')
    gaps.push(`without a dead man's switch, nobody hears if all members are down. ${outside}`);

  if (!has('pager') && !has('unknown'))
    gaps.push(`there is no pager. To be paged, add a handler for the topic ${isMigration ? noDataTopic : rulesTopic}`);

  if (!watchesItself)
    gaps.push(`no task reports the cluster's own problems, because the global [deadman] would report it as dead`);
  else if (globals.length > 0) gaps.push(`${global} will get the cluster's own problems, once from each member`);
  else if (!has('chat'))
    gaps.push("there is no chat. To hear of the cluster's own problems, add a handler for the topic cluster");
  return gaps;
}
