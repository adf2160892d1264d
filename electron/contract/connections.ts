/** Connections to remote clusters: saved settings and probe results. Contains no secrets. */
import { z } from 'zod';
import { skippedTrial } from './jobs/trial.ts';
import { acknowledgementsPath } from '../../member/api/paths.ts';
import { fewNames } from '../../member/base/text/few-names.ts';

/** Also used as the name of the connection's tab, so it must differ from the names of all labs. */
export const connectionName = z
  .string()
  .regex(/^[\p{L}\p{N}][\p{L}\p{N}._ -]{0,63}$/u, 'must begin with a letter or digit');

const pem = z
  .string()
  .max(256 << 10)
  .includes('-----BEGIN ', { message: 'must be in PEM format' });

export const tunnelSettings = z.strictObject({
  host: z.string().regex(/^[^\s-]\S*$/, 'must be a host name or an address'),
  /** If null, ssh takes the port from the user's SSH configuration. */
  port: z.number().int().min(1).max(65_535).nullable(),
  user: z
    .string()
    .regex(/^[^\s-]\S*$/, 'must be a user name')
    .nullable(),
  /** If null, ssh uses its agent and its default keys. */
  keyFile: z.string().min(1).nullable(),
  /** The fingerprint of the host key that the user has confirmed. Only needed until the host is in known_hosts. */
  hostKey: z.string().startsWith('SHA256:').nullable(),
});

export const foundMember = z.object({
  url: z.url({ protocol: /^https?$/ }),
  id: z.string(),
  clusterId: z.string(),
  /** The entered address through which it was found. It gets that one's login. */
  via: z.string(),
});

export const connectionSettings = z.strictObject({
  name: connectionName,
  hue: z.number().int().min(1).max(6),
  /** API addresses without credentials. One address is enough if that member can list the others. */
  urls: z
    .array(z.url({ protocol: /^https?$/ }))
    .min(1)
    .max(64),
  login: z.enum(['none', 'password', 'token']),
  user: z.string().nullable(),
  /** The addresses that the login was given for. Missing if that is all of `urls`. */
  loginUrls: z.array(z.string()).max(64).exactOptional(),
  /** Certificates of a private certificate authority. */
  ca: pem.nullable(),
  /** The client certificate. Its private key is stored separately, as a secret. */
  certificate: pem.nullable(),
  /** If true, any server certificate is accepted. */
  skipVerify: z.boolean(),
  tunnel: tunnelSettings.nullable(),
  isReadOnly: z.boolean(),
  isProduction: z.boolean(),
  /** Whether the desktop app shows a notification for each new alert. Files from earlier versions lack this field. */
  notifies: z.boolean().default(false),
  /** Set if a rule's view must not read the cluster's InfluxDB. */
  isReplayOff: z.boolean().exactOptional(),
  /** The members that were found the last time. Only the host sets this, never a page or an imported file. */
  found: z.array(foundMember).readonly().exactOptional(),
  /** Set for the addresses on a command line, which follow HTTP_PROXY. It is never saved. */
  usesProxy: z.literal(true).exactOptional(),
});

/**
 * Secrets are stored in the system's key store. Omitting a field keeps its stored value, and setting it to null deletes
 * the value.
 */
export const connectionSecrets = z.strictObject({
  password: z.string().max(4_096).nullable().optional(),
  token: z.string().max(65_536).nullable().optional(),
  clientKey: pem.nullable().optional(),
  tunnelPassword: z.string().max(4_096).nullable().optional(),
});

/** How to reach a connection's InfluxDB. The key store has it whole, so that a login never goes to another address. */
export const influxLogin = z.object({
  address: z.url({ protocol: /^https?$/ }).max(2_048),
  user: z.string().max(4_096),
  password: z.string().max(65_536),
  skipVerify: z.boolean(),
});
export type InfluxLogin = z.infer<typeof influxLogin>;

/** The steps that must succeed, in order, before a member's API can be used. */
export const probeStepNames = ['tunnel', 'name', 'route', 'port', 'tls', 'login', 'kapacitor'] as const;

export const probeStep = z.object({
  id: z.enum(probeStepNames),
  /** `unused`: this connection does not need the step. `untried`: an earlier step has failed. */
  state: z.enum(['ok', 'failed', 'unused', 'untried']),
  /** The step's result, such as an address, or the raw error message. */
  detail: z.string(),
  ms: z.number().nullable(),
});

export const probeReport = z.object({
  url: z.string(),
  at: z.number(),
  steps: z.array(probeStep),
  /** The likely cause of the failure, and what to do about it. Null if everything worked. */
  cause: z.string().nullable(),
  /** The version that the member reports. Null if the member was not reached. */
  version: z.string().nullable(),
  /** True if the login needs a password or token, and the probe had none. */
  lacksSecret: z.literal(true).exactOptional(),
  /** True if the member runs, but has no logins and so serves only its own computer. */
  isProtected: z.literal(true).exactOptional(),
});

/** One definition in a cluster. A handler is identified by its topic as well as its ID. */
export const definitionName = z.object({
  kind: z.enum(['template', 'task', 'handler']),
  id: z.string(),
  topic: z.string().nullable(),
});

/**
 * Identifies an item that can be copied into a lab: a definition, or the configuration of an alert service such as
 * `slack/ops`.
 */
export const copyName = definitionName.extend({ kind: z.enum([...definitionName.shape.kind.options, 'config']) });

export const clusterContents = z.object({
  items: z.array(
    z.object({
      ...copyName.shape,
      /** The name of a rule that Chronograf has made. */
      name: z.string().exactOptional(),
      /** A short description, such as `stream, telegraf` for a task or `slack` for a handler. */
      detail: z.string(),
      /** Why the definition can't be copied. Null if it can. */
      problem: z.string().nullable(),
    }),
  ),
  /** Where secrets were found, for example `handler ops of topic cpu: token`. They are not copied. */
  secrets: z.array(z.string()),
  /** The sections and options of the configuration that are never copied, each with the reason. */
  leftBehind: z.array(z.string()),
});

export const copyResult = z.object({
  items: z.array(
    z.object({
      ...copyName.shape,
      outcome: z.enum(['copied', 'replaced', 'unchanged', 'failed']),
      reason: z.string().nullable(),
      /** Why a task that was copied can't run in the lab. */
      caveat: z.string().exactOptional(),
    }),
  ),
  ms: z.number(),
});

const taskVersion = z.object({
  script: z.string(),
  dbrps: z.array(z.object({ db: z.string(), rp: z.string() })),
  vars: z.record(z.string(), z.unknown()),
});

/** Where to connect instead of the member's own address. Null means a direct connection. */
export type Detour =
  | { readonly socketPath: string }
  | { readonly host: string; readonly port: number }
  | { readonly proxyEnv: { readonly HTTP_PROXY: string; readonly HTTPS_PROXY: string } }
  | null;

/** The `host:port` of the detour's proxy. Null if it has none. */
export function proxyOf(detour: Detour): string | null {
  if (detour === null || !('proxyEnv' in detour)) return null;
  return detour.proxyEnv.HTTP_PROXY.split('/')[2]?.split('@').at(-1) ?? null;
}

/** Adds the proxy to an error, if the request has gone through one. Node's own mention of it may have a login. */
export function namingProxy(error: string, detour: Detour): string {
  const proxy = proxyOf(detour);
  if (proxy === null) return error;
  return `${error.replace(/ via \S+/, '')} (through the proxy ${proxy}; NO_PROXY lists the servers to reach directly)`;
}

/** The result of a check that runs before anything in the cluster is changed. */
export const rolloutCheck = z.object({
  of: z.enum(['merge', 'script', 'original', 'database', 'data', 'load', 'file', 'alerts']),
  /**
   * `error` blocks the change. `unknown` means that the check can't be run from here. `note` describes a side effect.
   */
  result: z.enum(['good', 'error', 'unknown', 'note']),
  text: z.string(),
  /** True if there is a reason to doubt the change. The window does not choose such a change by default. */
  isWarning: z.boolean().optional(),
  /** Set for a warning about open alerts that can only be ended at their receivers. */
  isUnclearable: z.boolean().optional(),
  /** Set if the change was not tried on real data. */
  skipped: skippedTrial.optional(),
  /** Set for the evidence about one alert node: whether it was shown to work. */
  isShown: z.boolean().optional(),
  /** Set for the trial of a stream task: whether the recent points have every value that it reads. */
  hasItsValues: z.boolean().optional(),
  /** Set with it: the fields and tags that only the new version fails on, and that no recent point has. */
  neverFound: z.array(z.string()).optional(),
  /** Set with it: the script's fields that only older points have. */
  rareFields: z.array(z.string()).optional(),
});

/** A difference between a lab and the cluster that it was copied from. */
export const rolloutChange = z.object({
  ...definitionName.shape,
  state: z.enum(['changed', 'new', 'removed']),
  /** The definition before and after the rollout, without secrets. Members with identical diffs share an entry. */
  diffs: z.array(
    z.object({
      members: z.array(z.string()),
      before: z.string(),
      after: z.string(),
      /** What is sent, as the arguments of one `kapacitor` command after another. */
      commands: z.array(z.array(z.string())),
    }),
  ),
  /** Set if the change stops alerts or may send them again. Such a change is not chosen by default. */
  risk: z.enum(['deletes', 'disables', 'recreates']).nullable(),
  /** The new definition as a file for a `[load]` folder, without secrets. Null if no such folder can own it. */
  loadFile: z.object({ name: z.string(), text: z.string() }).nullable(),
  /**
   * Identifies exactly what would happen on each member. A rollout starts only if the fingerprint has not changed since
   * the comparison.
   */
  fingerprint: z.string(),
  /** The other changes that must be rolled out together with this one. */
  needs: z.array(definitionName),
  /** Both versions of a changed task, with secrets removed, so that they can be tested on the same data. */
  versions: z.object({ before: taskVersion, after: taskVersion }).nullable(),
  /**
   * True if the definition was also changed in the cluster and the two changes conflict. One of the checks describes
   * the conflict.
   */
  isAlsoChangedThere: z.boolean(),
  checks: z.array(rolloutCheck).readonly(),
});

/** What the plan of a project says besides its changes. */
export const projectReview = z.object({
  environments: z.array(z.string()).readonly(),
  /** Why there is no plan. Another environment may give one. */
  problem: z.string().nullable(),
  /** How the cluster will still differ from the files afterwards. */
  left: z.array(z.string()).readonly(),
  remarks: z.array(z.string()).readonly(),
  /** Those of the remarks that are warnings. */
  warnings: z.array(z.string()).readonly().default([]),
});

/** The addresses that may be sent the login. */
export function loginUrlsOf({ urls, loginUrls = urls }: Pick<ConnectionSettings, 'urls' | 'loginUrls'>): string[] {
  return urls.filter((url) => loginUrls.includes(url));
}

export function failedStep(report: ProbeReport | null): ProbeStepName | undefined {
  return report?.steps.find(({ state }) => state === 'failed')?.id;
}

/** Whether a production cluster asks for its name first. Acknowledging must be quick, and is easy to undo. */
export function needsConfirmation({ path }: { readonly path: string }): boolean {
  return path !== acknowledgementsPath && !path.startsWith(`${acknowledgementsPath}/`);
}

export function canRollOut({ checks }: Pick<RolloutChange, 'checks'>): boolean {
  return checks.every(({ result }) => result !== 'error');
}

/** What a change does, in a few words. */
export function effectOf({ state, risk }: Pick<RolloutChange, 'state' | 'risk'>): string {
  const words = {
    deletes: 'will be deleted',
    disables: 'will be disabled',
    recreates: 'will be deleted and created again',
  };
  return risk === null ? state : words[risk];
}

/** A plan also names silences. */
export type ShownName = Omit<DefinitionName, 'kind'> & { readonly kind: DefinitionName['kind'] | 'silence' };

export function changeName({ kind, id, topic }: ShownName): string {
  return `${kind} ${topic === null ? '' : `${topic}/`}${id}`;
}

export function namesOf(names: readonly ShownName[], most = 10): string {
  return fewNames(names.map(changeName), most);
}

export function isSameName(a: DefinitionName, b: DefinitionName): boolean {
  return a.kind === b.kind && a.id === b.id && a.topic === b.topic;
}

/** A rate is null if it could not be measured. */
const memberFigures = z.object({
  pointsPerSecond: z.number().nullable(),
  alertsPerMinute: z.number().nullable(),
  /** The number of tasks that report an error. */
  failingTasks: z.number(),
});

export const rolloutState = z.object({
  lab: z.string(),
  /** Tells one rollout from the next. */
  startedAt: z.number(),
  status: z.enum(['running', 'paused', 'done', 'rolling-back', 'rolled-back', 'stuck']),
  /** Listed in the order in which the rollout changes them. Shared handlers are changed for all members at once. */
  members: z.array(
    z.object({
      name: z.string(),
      /**
       * `changed`: the member only received shared handlers, so its health was not monitored. `skipped`: none of the
       * changes apply to this member.
       */
      state: z.enum(['waiting', 'changing', 'watched', 'done', 'changed', 'skipped', 'restored', 'failed']),
      /** When the member's health check period ends. Null unless the member is being watched. */
      healthyAt: z.number().nullable(),
      /** For a member that is done: the changed tasks whose health is unknown, because they have had no work. */
      unproven: z.array(z.string()).exactOptional(),
      /**
       * The member's metrics without the changes (`before`) and with them (`now`). Null if the member does not report
       * metrics, or has not been changed yet.
       */
      figures: z.object({ before: memberFigures.nullable(), now: memberFigures.nullable() }),
    }),
  ),
  /** The changes being rolled out. `skipped` lists the members that a change does not apply to. */
  items: z.array(definitionName.extend({ skipped: z.array(z.string()) })),
  /** The handlers that were not deleted, because they have something left to deliver. Each is `TOPIC/ID`. */
  keptHandlers: z.array(z.string()).exactOptional(),
  /** What happened, oldest first. */
  log: z.array(z.object({ at: z.number(), text: z.string() })),
  /** Why the changes were rolled back, or what could not be restored. Null if all is well. */
  reason: z.string().nullable(),
  /**
   * What a failed rollback should have restored, without secrets. `member` is null for a handler that all members share.
   * `text` is null if the definition did not exist before the rollout.
   */
  oldFiles: z.array(definitionName.extend({ member: z.string().nullable(), text: z.string().nullable() })),
});

export type ProjectReview = z.infer<typeof projectReview>;
export type RolloutCheck = z.infer<typeof rolloutCheck>;
export type RolloutChange = z.infer<typeof rolloutChange>;
export type RolloutState = z.infer<typeof rolloutState>;
export type MemberFigures = z.infer<typeof memberFigures>;
export type DefinitionName = z.infer<typeof definitionName>;
export type ClusterContents = z.infer<typeof clusterContents>;
export type CopyName = z.infer<typeof copyName>;
export type CopyResult = z.infer<typeof copyResult>;
export type ConnectionSettings = z.infer<typeof connectionSettings>;
export type ConnectionSecrets = z.infer<typeof connectionSecrets>;
export type FoundMember = z.infer<typeof foundMember>;
export type TunnelSettings = z.infer<typeof tunnelSettings>;
export type ProbeStep = z.infer<typeof probeStep>;
export type ProbeStepName = ProbeStep['id'];
export type ProbeReport = z.infer<typeof probeReport>;

/** Says which handlers a rollout has not deleted. Null if there are none. */
export function keptHandlersText({ keptHandlers = [] }: RolloutState): string | null {
  if (keptHandlers.length === 0) return null;
  return `These handlers still have alerts to deliver, so they were not deleted: ${keptHandlers.join(', ')}.`;
}

/** The file name to show the user for an entry in `oldFiles`. */
export function oldFileName({ member, kind, id, topic }: RolloutState['oldFiles'][number]): string {
  return `${[member, topic, id].filter((part) => part !== null).join('-')}.${kind === 'template' ? 'tick' : 'json'}`;
}
