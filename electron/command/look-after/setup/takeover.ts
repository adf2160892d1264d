/**
 * What `setup --from` takes from the configuration of InfluxData's Kapacitor. Has no side effects.
 *
 * `INFLUX_URL`, `INFLUX_USERNAME` and `INFLUX_PASSWORD` override the default InfluxDB. If its address is `localhost`,
 * `setup` asks for another. Files and programs that an option names are listed, and not copied. The members don't store
 * their statistics in InfluxDB, because the old server might subscribe to them.
 *
 * The topic `no-data` gets a handler for each service that has its own key and recipient. If there is none, `setup`
 * asks for PagerDuty and Slack. If the old server has no subscriptions, there is no rule `data_silent`.
 *
 * With a global service, the heartbeat is left out. The service gets `data_silent` without a handler, and the cluster's
 * own problems once from each member. With a global deadman too, `data_silent` counts all points of a database that the
 * stream tasks read. If InfluxDB has several, and `--dbrp` names none, that rule is left out. So is the task
 * `problems`, unless one point every 10 s is well above the deadman's threshold.
 */
import { isEmpty } from '../../../../member/base/config/config-fields.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { tomlEntries } from '../../../../member/base/config/toml-text.ts';
import {
  elementsOf,
  isAlertService,
  isSectionName,
  sections,
  udfFunctions,
  withoutDefaults,
  type MemberConfig,
  type SectionElement,
  type SectionName,
} from '../../../../member/config/config.ts';
import { parseConfig, type Block, type ConfigParts } from './member-config.ts';
import { isLoopback } from './server-names.ts';

export interface Takeover extends Pick<ConfigParts, 'defaultPolicy' | 'sharedSecret'> {
  /** The options of each enabled `[[influxdb]]`, with the default one first. */
  readonly influxes: readonly SectionElement[];
  /** The services, `[deadman]` and `[udf]`. */
  readonly blocks: readonly Block[];
  /** The sections of the file that were in use, and that the members don't get. */
  readonly omitted: readonly string[];
  /** The files and programs that the taken options name. */
  readonly neededFiles: readonly string[];
  /** The options that name a service on the old server itself, such as `[smtp] host`. */
  readonly localOptions: readonly string[];
  readonly warnings: readonly string[];
}

/** Scripts use these too, beside the alert services. */
const scriptSections: ReadonlySet<string> = new Set(['deadman', 'udf', 'kubernetes', 'swarm', 'ec2']);

/** These tell InfluxDB how to reach the old server. Each member must give its own address instead. */
const subscriberOptions: ReadonlySet<string> = new Set([
  'kapacitor-hostname',
  'http-port',
  'subscription-protocol',
  'subscription-path',
  'udp-bind',
]);

/** The members have their own folders. The old server may get these options from variables, so its file may lack them. */
const ownOptions = { KAPACITOR_DATA_DIR: '/var/lib/kapacitor' };

const fileOption = /^(ssl-(ca|cert|key)|ca-path|.+-file)$/;
const addressOption = /^(url|host|addr|brokers|servers|api-servers)$/;

export function readTakeover(text: string): Result<Takeover, string> {
  const loaded = parseConfig(text, ownOptions);
  if (!loaded.ok) return loaded;
  if (tomlEntries(text).length === 0) return err("it has no settings; copy the old server's kapacitor.conf again");

  const { config, warnings } = loaded.value;
  const used = usedSections(text, config);
  const taken = used.filter((name) => isAlertService(name) || scriptSections.has(name));

  const whole = taken.flatMap((section) => usedElements(config, section).map((options) => ({ section, options })));
  const blocks = whole
    .map(({ section, options }) => ({ section, options: withoutDefaults(section, options) }))
    .filter(({ options }) => !isEmpty(options));

  const influxes = config.influxdb
    .filter(({ enabled }) => enabled)
    .toSorted((a, b) => Number(b.default) - Number(a.default));
  const signsLogins = influxes.some((influx) => influx['http-shared-secret']);

  return ok({
    influxes: influxes.map(forMembers),
    blocks,
    defaultPolicy: config['default-retention-policy'],
    sharedSecret: signsLogins ? config.http['shared-secret'] : '',
    omitted: used.filter((name) => name !== 'influxdb' && !taken.includes(name)),
    neededFiles: [
      ...new Set([
        ...influxes.flatMap(filesIn),
        ...blocks.flatMap(({ options }) => filesIn(options)),
        ...udfFiles(config),
      ]),
    ],
    localOptions: whole.flatMap(localOptionsIn),
    warnings: warnings.filter((warning) => isAboutTaken(warning, text, [...taken, 'influxdb'])),
  });
}

/** Whether a warning concerns the members. An unknown section may be a service, so it counts unless it is switched off. */
function isAboutTaken(warning: string, text: string, taken: readonly string[]): boolean {
  const [, section, number] = /(?:^| in )\[\[?([\w-]+)(?:\.[^\] ]*)?\]\]?(?: number (\d+))?/.exec(warning) ?? [];
  if (section !== undefined && !taken.includes(section)) return false;

  const table = (section ?? /^unknown key "([^"]+)"/.exec(warning)?.[1] ?? '').toLowerCase();
  const index = number === undefined ? '' : `.${Number(number) - 1}`;
  const switches = tomlEntries(text).filter(({ path }) => {
    const own = path.toLowerCase();
    return own.startsWith(`${table}${index}.`) && own.endsWith('.enabled');
  });
  return switches.length === 0 || switches.some(({ valueFrom }) => !text.startsWith('false', valueFrom));
}

/** The sections that the file has, unless they are switched off. */
function usedSections(text: string, config: MemberConfig): readonly SectionName[] {
  const written = tomlEntries(text).map(({ path }) => path.toLowerCase().replace(/\..*/s, ''));
  return [...new Set(written)].filter(isSectionName).filter((name) => usedElements(config, name).length > 0);
}

/** `kapacitord config` prints an endpoint for `example.com`, even if the user has never defined one. */
function usedElements(config: MemberConfig, section: SectionName): readonly SectionElement[] {
  const exampleUrl = sections.httppost.builtIn?.['url'];
  return elementsOf(config, section).filter(({ enabled, url }) => enabled !== false && url !== exampleUrl);
}

function forMembers(influx: SectionElement): SectionElement {
  const kept = Object.entries(withoutDefaults('influxdb', influx)).filter(([key]) => !subscriberOptions.has(key));
  return { ...Object.fromEntries(kept), 'subscription-mode': 'server' };
}

function filesIn(options: SectionElement): readonly string[] {
  const files = Object.entries(options).filter(([key, value]) => fileOption.test(key) && value !== '');
  return files.map(([, value]) => String(value));
}

/** A UDF's program is often an interpreter, whose arguments name the script. */
function udfFiles(config: MemberConfig): readonly string[] {
  const functions = udfFunctions(config);
  if (!functions.ok) return [];

  return [...functions.value.values()].flatMap(({ socket, program, args }) => [
    socket || program,
    ...args.filter((word) => /^\.{0,2}\//.test(word)),
  ]);
}

function localOptionsIn({ section, options }: Block): readonly string[] {
  const local = Object.entries(options).filter(
    ([key, value]) => addressOption.test(key) && [value].flat().map(String).some(isLoopback),
  );
  return local.map(([key]) => `[${section}] ${key}`);
}
