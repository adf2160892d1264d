/**
 * Finds options that are parsed and validated but have no effect in this member. An existing installation may depend on
 * them, so each enabled one is logged at startup, along with what to use instead.
 */
import { declined } from '../base/rules/declined.ts';
import { loginOf } from '../handlers/kafka/sasl.ts';
import { elementsOf, sections, type MemberConfig } from '../config/config.ts';
import { unusableCiphers } from '../http/ciphers.ts';

const receivers = new Set(['collectd', 'opentsdb']);

const insteadOfReceiving =
  'write points in line protocol over HTTP or UDP instead, or let Telegraf receive this data and write it here';
const insteadOfScraping = 'let Telegraf scrape the targets and write the points here instead';

export function idleOptions(config: MemberConfig): readonly string[] {
  return [...idleSections(config), ...idleKeys(config), ...halfKeyPairs(config)];
}

function idleSections(config: MemberConfig): readonly string[] {
  return Object.entries(sections).flatMap(([name, { repeats, hasEffect }]) => {
    // `[reporting]` would send usage data to the vendor. Nobody depends on that, so it needs no message.
    if (hasEffect || name === 'reporting') return [];
    if (!elementsOf(config, name).some(({ enabled }) => enabled === true)) return [];
    const instead =
      name === 'fluxtask' ? declined.fluxTasks : receivers.has(name) ? insteadOfReceiving : insteadOfScraping;
    return [`${repeats ? `[[${name}]]` : `[${name}]`} is enabled but has no effect: ${instead}`];
  });
}

function idleKeys({ http, tls, kafka, opsgenie2 }: MemberConfig): readonly string[] {
  const idle: string[] = [];
  if (http['write-tracing'])
    idle.push('[http] write-tracing is set but has no effect: the statistics of each task count what it receives');
  if (tls['max-version'] !== '')
    idle.push('[tls] max-version is set but has no effect: the API also accepts newer versions of TLS');
  if (/(?:1\.[01]|3\.0)$/.test(tls['min-version']))
    idle.push('[tls] min-version has no effect below 1.2: older versions are never accepted');
  for (const name of unusableCiphers(tls.ciphers))
    idle.push(`[tls] ciphers: ${JSON.stringify(name)} has no effect, because it is unknown or too weak`);
  for (const cluster of kafka.filter(({ enabled }) => enabled)) {
    const login = loginOf(cluster);
    if (!login.ok) idle.push(`[[kafka]] ${JSON.stringify(cluster.id)} gets no alerts, because ${login.error}`);
  }
  if (opsgenie2.enabled && opsgenie2.recovery_action === 'notes')
    idle.push(
      '[opsgenie2] recovery_action = "notes" leaves a recovered alert open, so its next fault may page nobody: set it to "close"',
    );
  return idle;
}

/** Kapacitor refuses these. Node would connect without a client certificate, and not say why. */
function halfKeyPairs(config: MemberConfig): readonly string[] {
  return Object.entries(sections).flatMap(([name, { repeats, hasEffect }]) =>
    elementsOf(config, name).flatMap(({ enabled, 'ssl-cert': cert, 'ssl-key': key }) => {
      if (!hasEffect || enabled !== true || Boolean(cert) === Boolean(key)) return [];
      const [given, missing] = cert === '' ? ['ssl-key', 'ssl-cert'] : ['ssl-cert', 'ssl-key'];
      return [`${repeats ? `[[${name}]]` : `[${name}]`} ${given} has no effect without ${missing}`];
    }),
  );
}
