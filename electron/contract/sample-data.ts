/**
 * Generates realistic CPU data for six hosts as line protocol. A given second always produces the same bytes, so every
 * member and every test run sees the same data. The host process writes this data to the members. The page plots the
 * data written so far, plus the next minute. Has no side effects.
 */
import { z } from 'zod';
import { isIncidentRule, incidentRule, ruleIncidents } from './shipped-rules.ts';

export const hosts: readonly string[] = ['web-01', 'web-02', 'web-03', 'web-04', 'web-05', 'web-06'];

export function rackOf(host: string): 'r1' | 'r2' {
  return hosts.indexOf(host) < hosts.length / 2 ? 'r1' : 'r2';
}

/** Besides its CPU, each host reports these measurements, with the tags `host` and `rack`. */
export const inputs: readonly string[] = [
  'mem',
  'swap',
  'disk',
  'system',
  'net',
  'systemd_units',
  'ping',
  'http_response',
  'x509_cert',
  'docker_container_health',
];

/** The time between two points of one input. */
export const inputSeconds = 5;

/** How many characters of its recent data a lab hands out at once. */
export const recentDataLimitChars = 16_000_000;

/**
 * `hot`: idle CPU is below all the sample tasks' thresholds. `gap`: the host sends no data. `flapping`: the host
 * alternates between hot and normal every six seconds. The others make the shipped rule of that name fire.
 */
export const incident = z.enum(['hot', 'gap', 'flapping', ...incidentRule.options]);
export type Incident = z.infer<typeof incident>;

/** Whether a host with this incident sends nothing. */
export function isSilent(kind: string | null | undefined): boolean {
  return kind === 'gap' || kind === 'host_silent';
}

/** What a host with this incident does, such as `has a full disk`. Empty for an incident of a newer release. */
export function incidentText(kind: string): string {
  if (isIncidentRule(kind)) return ruleIncidents[kind].does;
  return { hot: 'is busy', gap: 'is silent', flapping: 'flaps' }[kind] ?? '';
}

/**
 * A time span in seconds since 1970. `until` is exclusive. If `until` is null, the span lasts until it is explicitly
 * ended.
 */
export const span = z.object({ from: z.number().int(), until: z.number().int().nullable() });
export const incidentSpan = z.object({ ...span.shape, incident });
export type Span = z.infer<typeof span>;
export type IncidentSpan = z.infer<typeof incidentSpan>;

/** The patterns that a user can choose for a host's sample data. Spikes and gaps end automatically. */
export const shape = z.enum(['steady', 'spike', 'gap', 'flapping']);
export type Shape = z.infer<typeof shape>;

const shapeIncidents: Readonly<Record<Shape, { readonly incident: Incident; readonly seconds: number | null } | null>> =
  {
    steady: null,
    spike: { incident: 'hot', seconds: 60 },
    gap: { incident: 'gap', seconds: 45 },
    flapping: { incident: 'flapping', seconds: null },
  };

/** How long each hot or calm phase lasts for a flapping host. */
export const flapSeconds = 6;

/** How long finished incidents are remembered, so that the page can draw them. */
const rememberedSeconds = 15 * 60;

export function isIn({ from, until }: Span, second: number): boolean {
  return from <= second && (until === null || second < until);
}

export function incidentAt(spans: readonly IncidentSpan[], second: number): Incident | null {
  return spans.find((one) => isIn(one, second))?.incident ?? null;
}

/**
 * Makes a host's sample data follow a pattern, such as a spike, starting at `from` (in seconds since 1970). This
 * replaces any incidents that were scheduled for later.
 */
export function withShape(spans: readonly IncidentSpan[], chosen: Shape, from: number): IncidentSpan[] {
  const begun = shapeIncidents[chosen];
  if (begun === null) return cutAt(spans, from);
  const until = begun.seconds === null ? null : from + begun.seconds;
  return [...cutAt(spans, from), { incident: begun.incident, from, until }];
}

/** Starts an incident that lasts until it is explicitly ended. If `next` is null, only ends the current incident. */
export function withIncident(spans: readonly IncidentSpan[], next: Incident | null, from: number): IncidentSpan[] {
  return next === null ? cutAt(spans, from) : [...cutAt(spans, from), { incident: next, from, until: null }];
}

function cutAt(spans: readonly IncidentSpan[], second: number): IncidentSpan[] {
  return spans
    .filter(({ from, until }) => from < second && (until === null || until > second - rememberedSeconds))
    .map((one) => ({ ...one, until: Math.min(one.until ?? second, second) }));
}

const cores = ['cpu0', 'cpu1', 'cpu2', 'cpu3'];

export const seriesPerHost = cores.length + 1 + inputs.length;

/** Points per second when no host is silent. */
export const pointsPerSecond = hosts.length * (cores.length + 1 + inputs.length / inputSeconds);

export function cpuLines(second: number, incidents: ReadonlyMap<string, Incident>): string {
  return hosts.map((host, i) => hostLines(host, i, second, incidents.get(host))).join('');
}

/** A host's idle CPU percentage, averaged over its cores. Null if the host sends nothing. */
export function idleAt(host: string, second: number, spans: readonly IncidentSpan[]): number | null {
  const idles = coreIdles(hosts.indexOf(host), second, incidentAt(spans, second));
  return idles === null ? null : mean(idles);
}

function coreIdles(index: number, second: number, incident: Incident | null): readonly number[] | null {
  if (isSilent(incident)) return null;
  const isFlap = incident === 'flapping' && Math.floor(second / flapSeconds) % 2 === 0;
  const isHot = incident === 'hot' || incident === 'cpu_busy' || isFlap;
  return cores.map((_, core) => (isHot ? hotIdle(index, core, second) : calmIdle(index, core, second)));
}

/** A point's fields, as percentages. */
export function cpuFields(idle: number) {
  const busy = 100 - idle;
  return {
    usage_user: busy * 0.72,
    usage_system: busy * 0.24,
    usage_iowait: busy * 0.04,
    usage_idle: idle,
  };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function hostLines(host: string, index: number, second: number, incident: Incident | undefined): string {
  const perCore = coreIdles(index, second, incident ?? null);
  if (perCore === null) return '';
  const total = mean(perCore);
  const line = (cpu: string, idle: number): string => {
    const fields = Object.entries(cpuFields(idle)).map(([name, value]) => `${name}=${value.toFixed(2)}`);
    return `cpu,cpu=${cpu},host=${host} ${fields.join(',')} ${second}000000000\n`;
  };
  return line('cpu-total', total) + perCore.map((idle, core) => line(cores[core] ?? 'cpu', idle)).join('');
}

/** Idle CPU for a host under heavy load (a `hot` incident): 2 to 7%. */
function hotIdle(host: number, core: number, second: number): number {
  return 2 + 5 * noise(host, core, second);
}

/** Idle CPU for a calm host: 62 to 94%, following a slow wave per host, plus noise per core. */
function calmIdle(host: number, core: number, second: number): number {
  return 80 + 8 * Math.sin((second + 97 * host) / (41 + 7 * host)) + 12 * (noise(host, core, second) - 0.5);
}

/** Returns a deterministic pseudo-random number between 0 and 1. */
function noise(host: number, core: number, second: number): number {
  let hash = Math.imul(second, 0x9e3779b1) ^ Math.imul(host * 8 + core + 1, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return ((hash ^ (hash >>> 15)) >>> 0) / 0x1_0000_0000;
}
