/**
 * The state that the host sends to the page as plain JSON: first a snapshot, then numbered notices (notices.ts). Only
 * the types defined here are shared by both sides. 64-bit integers are sent as strings, and missing values as null.
 */
import { z } from 'zod';
import { linkSettings } from '../../member/api/link-settings.ts';
import { connectionSettings, probeReport, rolloutState } from './connections.ts';
import { exerciseState } from './exercise.ts';
import { inboxFaultKinds } from './inbox-faults.ts';
import { following } from './following.ts';
import { labSeries } from './lab-series.ts';
import { linkFaultKinds } from './link-faults.ts';
import { memberFaultKinds } from './member-faults.ts';
import { incidentSpan, span } from './sample-data.ts';
import { mark } from './marks.ts';
import { stirRun } from './stir.ts';
import { dropReasons } from '../../member/base/cores/observation.ts';
import { shownReport } from './verdict/report.ts';
import { survey } from './survey.ts';

export const memberStatus = z.enum(['alive', 'suspect', 'dead', 'left']);
/** `unreachable`: a remote member that is not responding, so its process state is unknown. */
export const processState = z.enum(['starting', 'running', 'frozen', 'stopped', 'crashed', 'failed', 'unreachable']);
export const level = z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']);

/** One member's status as seen by another member (the observer). */
export const memberView = z.object({
  /** The member's name in the lab (`kapacitor-2`), or its member ID if it does not belong to the lab. */
  member: z.string(),
  status: memberStatus,
  incarnation: z.number(),
  /** When the observer first saw this status, in milliseconds on its own wall clock. */
  since: z.number(),
  /** If the member is suspect: when the observer will declare it dead, in wall-clock milliseconds. Otherwise null. */
  deadAt: z.number().nullable(),
});

export const labMember = z.object({
  /**
   * A name such as `kapacitor-1`, unique in the lab. The topology map places members in the order of the state's
   * `members` list.
   */
  name: z.string(),
  /** The member ID. Null until the member first starts. */
  id: z.string().nullable(),
  pid: z.number().nullable(),
  process: processState,
  processSince: z.number(),
  /** Why the process failed or crashed. Null if it did neither. */
  reason: z.string().nullable(),
  /** True if it is `unreachable` only because it has no logins, and so serves only its own computer. */
  isProtected: z.literal(true).exactOptional(),
  /** True if the last crash, freeze or stop was requested through the lab. */
  byFault: z.boolean(),
  api: z.string(),
  rpc: z.string(),
  gossip: z.string(),
  clusterState: z.enum(['uninitialized', 'initialized']).nullable(),
  clusterId: z.string().nullable(),
  views: z.array(memberView),
  /** The release of each member by its name, as this one lists them. */
  releases: z.record(z.string(), z.string()).exactOptional(),
  /** The name of each member, by the `host:port` of its API and of its RPC service, as this one lists them. */
  namesByAddress: z.record(z.string(), z.string()).exactOptional(),
  /** Only in a lab: the IDs among which this member chooses a topic's owners. The state's `topics` are no older. */
  candidates: z.array(z.string()).exactOptional(),
  /** How far the lab has set this member's clock ahead. Missing until the lab has set any member's clock. */
  labClockMs: z.number().exactOptional(),
  /** Missing until the member has given one, which an original never does. Null if it has stopped answering since. */
  report: shownReport.nullable().exactOptional(),
  /** Only for a connection's server that doesn't judge its own tasks. It stays while the server is down. */
  survey: survey.exactOptional(),
  /**
   * When this member last responded, in wall-clock ms. `views` was last updated at that time. Null before the first
   * response.
   */
  seenAt: z.number().nullable(),
});

/** The faults on a link in one direction. `from` and `to` are member names. */
export const linkFault = z.object({
  ...linkSettings.shape,
  from: z.string(),
  to: z.string(),
});

export const topicOwners = z.object({
  topic: z.string(),
  level,
  /** Member IDs, sorted by rank. */
  owners: z.array(z.string()),
  pending: z.number(),
  /** How many handlers the topic has. */
  handlers: z.number(),
});

/**
 * One delivery of an event to the inbox. `member` is the sender's name as in `memberView`, or null if the sender is a
 * different Kapacitor implementation.
 */
export const delivery = z.object({ member: z.string().nullable(), at: z.number(), path: z.string() });

/**
 * One thing that a member did with an event, as reported in that member's stream of observations. Steps are sorted by
 * time.
 */
export const alertStep = z.object({
  at: z.number(),
  /** The member's name in the lab, as in `memberView`. */
  member: z.string(),
  rank: z.number().nullable(),
  did: z.enum([
    'published',
    'received',
    'waiting',
    'asking',
    'took-over',
    'handled',
    /** `attempted`: a handler's receiver accepted the event. `failed`: one or more of a handler's attempts failed. */
    'attempted',
    'failed',
    /** The handler will not get the event. */
    'gave-up',
    'told',
    'dropped',
    'inline',
    /** The member held the event back. `hold` says why, unless an inhibit rule did it. */
    'inhibited',
  ]),
  /** Details to show in a table cell, such as the reason, the handler or the duration. May be empty. */
  note: z.string(),
  /**
   * For `failed`. One step stands for all of a member's failed attempts with one handler: `at` is the first, and `note`
   * has the last error. Missing in records of earlier versions, which have a step for each attempt.
   */
  failures: z
    .object({
      count: z.number(),
      /** When the most recent attempts failed, oldest first. */
      times: z.array(z.number()),
      /** When this member will try again. Null if it won't. */
      retryAt: z.number().nullable(),
    })
    .exactOptional(),
  /** For `waiting`: how long the owner meant to wait. Missing in records of earlier versions. */
  waitMs: z.number().exactOptional(),
  /** For `inhibited`. `reason` is what the author of the silence gave. */
  hold: z.object({ by: z.enum(['silence', 'acknowledgement', 'inhibitor']), reason: z.string() }).exactOptional(),
  /** For `gave-up`. */
  reason: z.enum(dropReasons).exactOptional(),
  /** For `gave-up`: the members send the event's level again while it lasts. */
  isForNow: z.literal(true).exactOptional(),
  /** For `took-over`: the owners that tried first and did not get through to the receiver. */
  unable: z.array(z.string()).exactOptional(),
});

export const alertRecord = z.object({
  /** Identifies the event. All members compute the same key for it (rule D15). */
  key: z.string(),
  topic: z.string(),
  event: z.string(),
  level,
  /** Event time, in wall-clock milliseconds. */
  at: z.number(),
  task: z.string(),
  /** Event properties that handlers can match on, besides level and task. Null if no member has reported them. */
  facts: z.object({ name: z.string(), duration: z.string(), tags: z.record(z.string(), z.string()) }).nullable(),
  inline: z.boolean(),
  /** The owners' names in rank order, as seen by the first member that published the event. */
  owners: z.array(z.string()),
  deliveries: z.array(delivery),
  /** Time from the event to the first delivery, as `latencyOf` measures it. Null until delivered. */
  latencyMs: z.number().nullable(),
  steps: z.array(alertStep),
  /**
   * `unchanged`: dropped by its owner, because the topic already had this level or had received a newer event.
   * `unsent`: the event was held back, or no handler ran. `failed`: every handler that ran failed for good.
   * `partial`: some did, and others delivered the event. An event is `pending` as long as any handler retries it.
   * `unknown`: a remote cluster no longer holds the event, and the app has not seen what became of it.
   */
  outcome: z.enum([
    'pending',
    'once',
    'unchanged',
    'inline',
    'duplicate',
    'unsent',
    'failed',
    'partial',
    'lost',
    'unknown',
  ]),
  /** True in a remote cluster. Nobody counts what its receivers get, so `once` only means that one has accepted it. */
  isRemote: z.boolean().exactOptional(),
  /** True for the OK of an alert that somebody has cleared. `at` is then the time of the alert's last event. */
  isCleared: z.boolean().exactOptional(),
  /** For an OK that some handler has held back, the task that had a fault with the same ID (rule D54). */
  waitedFor: z.string().exactOptional(),
  /** Why the alert was delivered twice. Rule D25 lists the permitted causes. Null if there was no duplicate. */
  cause: z.string().nullable(),
});

/** A task of a lab, as the members that respond list it. */
export const labTask = z.object({
  id: z.string(),
  /** True if at least one of them runs it. */
  isRunning: z.boolean(),
  disabledOn: z.array(z.string()),
  /** The error that has stopped it on one of them. Empty if there is none. */
  error: z.string(),
});

export const planStep = z.object({
  id: z.string(),
  title: z.string(),
  detail: z.string(),
  state: z.enum(['waiting', 'running', 'done', 'failed']),
  ms: z.number().nullable(),
});

/** A port that was in use, and the one that the lab uses instead. */
export const portNote = z.object({ port: z.number(), holder: z.string(), instead: z.number() });

export const labPlan = z.object({
  name: z.string(),
  dir: z.string(),
  members: z.array(z.object({ name: z.string(), api: z.number(), rpc: z.number(), gossip: z.number() })),
  /** True if the user joins the members. */
  isUnjoined: z.boolean().exactOptional(),
  /** True if all members have `[cluster] share-tasks`. */
  sharesTasks: z.boolean().exactOptional(),
  inboxPort: z.number(),
  /** While the lab runs, these two are the values in force: the largest that any member has (rule D6). */
  redundancy: z.number(),
  delayPerMemberMs: z.number(),
  /** Present if a value in force is not the one that was chosen for the lab. `by` are the members that have it. */
  overruled: z
    .array(
      z.object({ setting: z.enum(['redundancy', 'delayPerMemberMs']), chosen: z.number(), by: z.array(z.string()) }),
    )
    .exactOptional(),
  data: z.enum(['generator', 'none', 'url', 'spawn']),
  /**
   * True if the members run the kapacitord that ships with this app. Other builds can't redirect their alerts to the
   * inbox.
   */
  isBundled: z.boolean(),
  /** The plan's `isSandboxed`, under the name that films store: all alerts go to the inbox, whatever their handlers. */
  keepsAlerts: z.boolean(),
  /** The plan's `redirectsOutsideAlerts`: alerts that would leave this computer go to the inbox instead. */
  catchesAlerts: z.boolean(),
  /** Present if the inbox has had to leave this port at the last start. */
  formerInboxPort: z.number().exactOptional(),
  portNotes: z.array(portNote),
});

export const dataSource = z.object({
  kind: z.enum(['generator', 'none', 'url', 'spawn']),
  state: z.enum(['off', 'starting', 'running', 'failed']),
  title: z.string(),
  /** The InfluxDB that sends data to the members, if `kind` is `url` or `spawn`. Otherwise null. */
  url: z.string().nullable(),
  pointsPerSecond: z.number(),
  /** The hosts in the sample data, each with its current incident and its incidents from the last 15 minutes. */
  hosts: z.array(z.object({ host: z.string(), incident: z.string().nullable(), spans: z.array(incidentSpan) })),
  /**
   * The time spans during which sample data was written. The last span is open-ended unless the generator is paused.
   */
  writing: z.array(span),
  lastPointAt: z.number().nullable(),
  /** What has come in the last minute, beside the data that the lab makes up. Missing if nothing has. */
  own: z.object({ measurements: z.number(), pointsPerSecond: z.number() }).exactOptional(),
  following: following.exactOptional(),
});

/** One of the lab's processes: a member, `influxd`, or the `host` itself. */
export const labProcess = z.object({
  name: z.string(),
  pid: z.number().nullable(),
  state: processState,
  since: z.number(),
  /** Average CPU load in the last second, where 1 means one fully used core. Null if unknown. */
  cpu: z.number().nullable(),
  memoryBytes: z.number().nullable(),
});

export const activeFault = z.object({
  id: z.string(),
  kind: z.enum(['crash', 'freeze', 'stop', ...memberFaultKinds, ...linkFaultKinds, ...inboxFaultKinds]),
  /**
   * Member names: one for a fault of a member, two (source and destination) for a link fault. A fault of the inbox names the
   * member that it affects, or none if it affects all.
   */
  members: z.array(z.string()),
  since: z.number(),
  /** How long a slow inbox takes to answer. */
  delayMs: z.number().exactOptional(),
  /** How far a wrong clock is ahead. Negative if it is behind. */
  aheadMs: z.number().exactOptional(),
});

export const commandLine = z.object({
  at: z.number(),
  line: z.string(),
  outcome: z.enum(['running', 'done', 'failed']),
  error: z.string().nullable(),
});

/** A command that a lesson has run in a member's terminal. `file` is the lesson's file that it has read. */
const shownCommand = z.object({
  member: z.string(),
  line: z.string(),
  output: z.string(),
  file: z.object({ name: z.string(), text: z.string() }).exactOptional(),
});

/** What a lesson has measured. `time` is in milliseconds. The unit of `cost` depends on `of` (lesson-figures.ts). */
const figure = z.object({
  of: z.enum(['page', 'news', 'syncs']),
  label: z.string(),
  values: z.object({ time: z.number(), cost: z.number() }),
});

export const scenarioStep = z.object({
  title: z.string(),
  text: z.string(),
  /** Speaker notes, shown only to the presenter. */
  notes: z.string(),
  state: z.enum(['ahead', 'acting', 'waiting', 'fulfilled', 'failed', 'past']),
});

export const scenarioRun = z.object({
  name: z.string(),
  title: z.string(),
  steps: z.array(scenarioStep),
  current: z.number(),
  /**
   * Describes what the current step is waiting for. While the step is running an action, `waitingSince` and `limitMs`
   * are null.
   */
  waitingFor: z.string().nullable(),
  waitingSince: z.number().nullable(),
  limitMs: z.number().nullable(),
  paused: z.boolean(),
  /** True if the lab has been changed by hand, so that the step's text may no longer describe it. */
  isDisturbed: z.boolean().exactOptional(),
  /** True while the lab is put back to how the step expects it. */
  isRestoring: z.boolean().exactOptional(),
  /** The topic that the scenario is about. */
  topic: z.string().exactOptional(),
  /** True if the scenario makes hosts fall silent. The player then shows the racks, and the last page. */
  isAboutHosts: z.boolean().exactOptional(),
  /** The commands that the step has run so far. Missing if it runs none. */
  terminal: z.array(shownCommand).exactOptional(),
  /** What has been measured up to this step, of the kinds that the step measures. Missing if it measures nothing. */
  figures: z.array(figure).exactOptional(),
  /** Present if the presented map shows only these members. */
  shownMembers: z.array(z.string()).exactOptional(),
  /** What the step has read from the alerts' history. */
  explanation: z.string().nullable().exactOptional(),
  error: z.string().nullable(),
  finished: z.boolean(),
});

/** How a scenario ended. */
export const scenarioResult = z.object({
  at: z.number(),
  outcome: z.enum(['done', 'failed', 'left']),
  /** The 1-based number of the last step played. */
  step: z.number(),
  tookMs: z.number(),
  error: z.string().nullable(),
});

export const scenarioSummary = z.object({
  name: z.string(),
  title: z.string(),
  description: z.string(),
  steps: z.number(),
  aboutMs: z.number(),
  /** True if the user has opened it from a file. It has no steps if the lab's copy can't be read any more. */
  isOwn: z.boolean().exactOptional(),
  /** The result of this scenario's latest run in this lab. */
  last: scenarioResult.nullable(),
});

export const lab = z.object({
  status: z.enum(['planned', 'starting', 'running', 'stopping', 'stopped', 'failed']),
  plan: labPlan,
  steps: z.array(planStep),
  /**
   * Which startup step failed, and why. Once the lab is running, this field reports problems with the lab's folder
   * instead.
   */
  error: z.object({ step: z.string(), message: z.string(), log: z.array(z.string()) }).nullable(),
  inbox: z.string().nullable(),
  deliveries: z.number(),
  /** The earlier deliveries that the inbox still has, but hides because a lesson or the user has emptied it. */
  hiddenDeliveries: z.number().exactOptional(),
  /** Set while members get a new kapacitor.conf. `name` restarts, or is next once `waitsFor` is ready. */
  saving: z
    .object({ name: z.string(), done: z.number(), count: z.number(), waitsFor: z.string().nullable() })
    .nullable()
    .exactOptional(),
});

/** A connection to a remote cluster. */
export const connectionState = z.object({
  settings: connectionSettings,
  /**
   * For each member: the result of the last connection check, and when the next check is due. `nextTryAt` is null while
   * the member is responding.
   */
  reach: z.array(
    z.object({
      member: z.string(),
      url: z.string(),
      report: probeReport.nullable(),
      nextTryAt: z.number().nullable(),
      /** True if it has answered as only our members do. Any other server counts as an original. */
      isOurs: z.boolean(),
    }),
  ),
  /**
   * What the responding members can't report, for example because they run Kapacitor 1.5.4. `members`: their view of
   * which members are alive. `alerts`: the outcome of each alert.
   */
  lacks: z.array(z.enum(['members', 'alerts'])),
  /** Above 1, only one in this many events is followed, because following all of them would burden the members. */
  eventsOneIn: z.number().exactOptional(),
  /** The latest rollout since the app was opened. */
  rollout: rolloutState.nullable(),
  /**
   * Why the SSH tunnel is closed. If the SSH host is unknown, `hostKey` is the fingerprint that the user must confirm.
   */
  tunnel: z.object({ text: z.string(), cause: z.string(), hostKey: z.string().nullable() }).nullable(),
});

export const hostState = z.object({
  host: z.enum(['electron', 'browser']),
  version: z.string(),
  /** For a remote connection, only `lab.name` is set, because a connection has no folder, ports or inbox. */
  lab,
  /** The connection to the remote cluster. Null if this cluster is a local lab. */
  connection: connectionState.nullable(),
  members: z.array(labMember),
  /** The lab's processes. Their CPU and memory use is measured at most once a second. */
  processes: z.array(labProcess),
  topics: z.array(topicOwners),
  links: z.array(linkFault),
  faults: z.array(activeFault),
  alerts: z.array(alertRecord),
  data: dataSource,
  /** Missing or null while they are unknown, which they always are for a remote cluster. */
  tasks: z.array(labTask).nullable().exactOptional(),
  /** The series that the user has described, and that the lab is writing. Missing until there has been one. */
  series: z.array(labSeries).exactOptional(),
  scenarios: z.array(scenarioSummary),
  scenario: scenarioRun.nullable(),
  commands: z.array(commandLine),
  /**
   * Points in time that the user has named. Missing for remote connections, for labs that have not started, and in
   * films saved by older versions.
   */
  marks: z.array(mark).exactOptional(),
  /** Set if the lab was opened from an exercise. */
  exercise: exerciseState.exactOptional(),
  /** The stir that is running, or the last one until the user closes it. */
  stir: stirRun.nullable().exactOptional(),
});

/** A cluster that the app can show in a tab. The name is its unique ID throughout the app. */
export const clusterSummary = z.object({
  name: z.string(),
  dir: z.string(),
  status: lab.shape.status,
  members: z.number(),
  /** When the cluster was last started, in wall-clock milliseconds. Null before the first start. */
  usedAt: z.number().nullable(),
  /** How to connect to the remote cluster. Null if this cluster is a local lab. */
  connection: connectionSettings.nullable(),
});

export const clusterList = z.object({
  /** The cluster that a page shows initially. */
  first: z.string(),
  clusters: z.array(clusterSummary),
  /** The saved film that the user has opened with the app. Null if there is none. */
  film: z.string().nullable(),
  /** A sentence for each of the app's own files that can't be read. It names the file, and says where that is kept. */
  damaged: z.array(z.string()).exactOptional(),
});

export type MemberStatusName = z.infer<typeof memberStatus>;
export type ProcessState = z.infer<typeof processState>;
export type LevelName = z.infer<typeof level>;
export type LabProcess = z.infer<typeof labProcess>;
export type MemberView = z.infer<typeof memberView>;
export type LabMember = z.infer<typeof labMember>;
export type LinkFaultState = z.infer<typeof linkFault>;
export type TopicOwners = z.infer<typeof topicOwners>;
export type AlertStep = z.infer<typeof alertStep>;
export type AlertRecord = z.infer<typeof alertRecord>;
export type LabTask = z.infer<typeof labTask>;
export type PlanStep = z.infer<typeof planStep>;
export type LabPlan = z.infer<typeof labPlan>;
export type DataSource = z.infer<typeof dataSource>;
export type ActiveFault = z.infer<typeof activeFault>;
export type CommandLine = z.infer<typeof commandLine>;
export type ScenarioRun = z.infer<typeof scenarioRun>;
export type ScenarioResult = z.infer<typeof scenarioResult>;
export type ScenarioSummary = z.infer<typeof scenarioSummary>;
export type Lab = z.infer<typeof lab>;
export type ConnectionState = z.infer<typeof connectionState>;
export type HostState = z.infer<typeof hostState>;
export type ShownCommand = z.infer<typeof shownCommand>;
export type Figure = z.infer<typeof figure>;
export type ClusterSummary = z.infer<typeof clusterSummary>;
export type ClusterList = z.infer<typeof clusterList>;

/**
 * Returns the cluster ID, or null if no member has reported it yet. Prefers running members that have joined the
 * cluster, because they are the most reliable source.
 */
export function clusterIdOf(members: readonly LabMember[]): string | null {
  const joined = members.find(({ clusterState, process }) => clusterState === 'initialized' && process === 'running');
  return (joined ?? members.find(({ clusterId }) => clusterId !== null))?.clusterId ?? null;
}
