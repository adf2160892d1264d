/**
 * Every call that the page can make. The compiler checks that the host implements all of them (`HostCalls`). The
 * `changes` flag is true for calls that modify state.
 */
import { z } from 'zod';
import { loadHistory } from '../../member/api/routes/load-history.ts';
import { backtestEstimate, backtestJob, backtestSample, sampleJob } from './jobs/backtest.ts';
import { followCost, followSource } from './jobs/follow.ts';
import { latestPoint } from '../../member/api/lab-store.ts';
import { linkSettings } from '../../member/api/link-settings.ts';
import { editTrialJob, trialResults } from './jobs/trial.ts';
import { sizeLimits } from '../../member/base/files/size-limits.ts';
import { call, nothing } from './call.ts';
import {
  alignedItem,
  appliedConfig,
  appliedInTurn,
  comparison,
  configCheck,
  configText,
  measurement,
  memberConfig,
  memberName,
  placedMessage,
  tomlChange,
} from './configuration.ts';
import { definitionName, projectReview, rolloutChange } from './connections.ts';
import { exerciseSchema } from './exercise.ts';
import { inboxFault } from './inbox-faults.ts';
import { inboxPage } from './inbox.ts';
import { influxSections } from './influx-sections.ts';
import { describedSeries } from './lab-series.ts';
import { logReading, logReadingEnd } from './log-reading.ts';
import { mark } from './marks.ts';
import { memberChange } from './member-faults.ts';
import { pastChange } from './notices.ts';
import { currentScripts, exportResult, fileText, folderListing, folderPath, projectState } from './project.ts';
import { raisedPiece, raisedQuestion } from './raised-alerts.ts';
import { ruleRequests } from './rule-change.ts';
import { incident, shape } from './sample-data.ts';
import { stirRun, stirSeed } from './stir.ts';
import { windowRequests } from './window-requests.ts';
import { workRequests } from './work-requests.ts';
import { viewAnswer, viewJob } from './jobs/rule-view.ts';

/** A subscription through which InfluxDB keeps sending data to a removed member. */
const leftSubscription = z.object({
  hint: z.string(),
  /** The address that InfluxDB sends to, as written in the subscription. Pass this to `data.unsubscribe`. */
  destination: z.string(),
});

/** A path and query relative to `/kapacitor/v1`, such as `/tasks?limit=-1`. */
const apiPath = z
  .string()
  .max(65_536)
  .regex(/^\/(?!.*(^|\/)\.\.?(\/|$|\?))/, 'must begin with / and contain no dot segments');

/** A response from a member. Error responses, such as 404, use this shape too. */
const apiAnswer = z.object({ status: z.number().int(), body: z.string() });

/** Line protocol as it was written to one database. */
const recentWrite = z.object({ db: z.string(), rp: z.string(), lines: z.string() });

const storedMeasurement = z.object({
  db: z.string(),
  rp: z.string(),
  name: z.string(),
  fields: z.array(z.object({ name: z.string(), type: z.enum(['float', 'int', 'string', 'bool']) })),
  tags: z.array(z.string()),
});

const testAlert = z.object({
  time: z.string(),
  level: z.string(),
  id: z.string(),
  message: z.string().nullable(),
  /** Only in the results of a project's test (see `TestAlert`). */
  handler: z.string().optional(),
  index: z.number().optional(),
  reason: z.string().optional(),
  request: z.array(z.string()).optional(),
});

const testPoint = z.object({
  time: z.string(),
  dbrp: z.string().optional(),
  measurement: z.string(),
  tags: z.record(z.string(), z.string()),
  fields: z.record(z.string(), z.union([z.number(), z.string(), z.boolean()])),
});

export const testInput = z.object({
  /** A write without a place goes to the task's first database. */
  writes: z.array(z.object({ place: z.object({ db: z.string(), rp: z.string() }).nullable(), lines: z.string() })),
  queries: z.array(z.string()),
  vars: z.record(z.string(), z.unknown()),
  /** How long the clock runs on after the last point. */
  restMs: z.number(),
});

/** The result of one script test. `error` says why the test could not run. */
export const testResult = z.object({
  name: z.string(),
  passed: z.boolean(),
  error: z.string().nullable(),
  fired: z.number().int().default(0),
  missing: z.array(testAlert).default([]),
  unexpected: z.array(testAlert).default([]),
  points: z.object({ written: z.number(), missing: z.array(testPoint), unexpected: z.array(testPoint) }).optional(),
  warnings: z.array(z.string()).optional(),
});

/** The members that receive definitions imported from another Kapacitor. */
const importTarget = z.object({ members: z.array(z.object({ name: memberName, api: z.string() })) });

const subscriptionState = z.enum(['receives', 'duplicate', 'stale', 'unreachable']);

/** Identifies a subscription in InfluxDB. */
const subscriptionKey = z.object({ database: z.string(), retentionPolicy: z.string(), name: z.string() });

const subscription = z.object({
  ...subscriptionKey.shape,
  destinations: z.array(z.string()),
  state: subscriptionState,
  /** The member of this lab that the subscription sends to, even if that member has been removed. */
  member: z.string().nullable(),
  /** Why the subscription is in this state, as a sentence. */
  reason: z.string(),
  /** True if the lab can prove that this subscription is no longer needed. */
  isSafeToDrop: z.boolean(),
  /**
   * How many points were sent and how many writes failed since InfluxDB started. Null if InfluxDB does not report this.
   */
  sent: z.object({ points: z.number(), failures: z.number() }).nullable(),
  dropStatement: z.string(),
  /** The statement that recreates the subscription. */
  createStatement: z.string(),
});

/** Diagnostic information about the host's lab, for troubleshooting. */
const troubleFacts = z.object({
  /** Total duration of all checks. */
  tookMs: z.number(),
  checks: z.array(z.object({ name: z.string(), isFine: z.boolean(), text: z.string() })),
  /** Recent errors, process exits and process starts, newest first, with their original text. */
  events: z.array(
    z.object({ at: z.number(), name: z.string(), kind: z.enum(['error', 'exit', 'start']), text: z.string() }),
  ),
  /** The size of each queue and store, with its limit. */
  queues: z.array(
    z.object({ name: z.string(), value: z.number(), limit: z.number(), unit: z.enum(['bytes', 'count']) }),
  ),
  /** Versions of all the programs involved. */
  versions: z.array(z.object({ name: z.string(), version: z.string() })),
});

/** With `isUndo`, the changes are not the lab's, but those that take back the last rollout. */
const rolloutSource = z.object({
  lab: z.string().min(1).max(64),
  isUndo: z.boolean().exactOptional(),
  /** Limits it to this rule. The lab then need not be a copy of the cluster. */
  task: z.string().min(1).max(255).exactOptional(),
  /** True for `kapacitor-lab rollout`, which fails on a broken project. */
  isCommand: z.boolean().exactOptional(),
  /** For a project, as `--env` and `--prune` of `apply`. */
  environment: z.string().min(1).max(255).exactOptional(),
  prunes: z.boolean().exactOptional(),
});

/** An InfluxDB address, which may contain a user name and password. */
const influxAddress = z.string().min(1).max(2_048);
/** Calls that start long-running operations return immediately. Progress arrives as notices. */
export const requests = {
  /**
   * Works out the lab's setup from these options and checks that its ports are free. Updates the plan shown in the UI,
   * but starts nothing.
   */
  'lab.plan': call(
    z
      .object({
        members: z.number().int().min(1).max(20),
        redundancy: z.number().int().min(0),
        delayPerMemberMs: z.number().int().min(100),
        data: z.union([
          z.enum(['generator', 'none', 'spawn']),
          z.object({ url: influxAddress.regex(/^https?:\/\/[^/]/) }),
        ]),
        isUnjoined: z.boolean(),
        sharesTasks: z.boolean(),
        /** If true, the lab chooses new ports instead of using its saved ones. */
        freshPorts: z.boolean(),
      })
      .partial(),
    nothing,
    false,
  ),
  'lab.start': call(nothing, nothing, true),
  'lab.cancel': call(nothing, nothing, true),
  'lab.stop': call(nothing, nothing, true),
  /**
   * Past changes to the members and to the injected faults, from the lab's journal, oldest first. Limited to the newest
   * 2,000.
   */
  'lab.past': call(nothing, z.array(pastChange), false),
  /**
   * Prepares the lab to import definitions from the given source (`from`). Afterwards, the lab sends all its alerts to
   * its own inbox.
   */
  'lab.prepareImport': call(
    z.object({ from: z.string().min(1).max(2_048), influx: influxSections.optional() }),
    importTarget,
    true,
  ),
  /** Exports the running lab as profile text. `notes` lists any differences between the profile and the lab. */
  'lab.profile': call(exerciseSchema.nullable(), z.object({ text: z.string(), notes: z.array(z.string()) }), false),
  'lab.mark': call(mark, nothing, true),
  /** `differing` is what the new member has not got, because the others differ in it. */
  'member.add': call(nothing, z.object({ name: memberName, differing: z.array(z.string()).optional() }), true),
  /**
   * Removes the member from the cluster, then stops its process. `left` is the InfluxDB subscription that still sends
   * data to the removed member, or null if there is none.
   */
  'member.remove': call(z.object({ name: memberName }), z.object({ left: leftSubscription.nullable() }), true),
  'member.crash': call(z.object({ name: memberName }), nothing, true),
  'member.freeze': call(z.object({ name: memberName }), nothing, true),
  'member.thaw': call(z.object({ name: memberName }), nothing, true),
  'member.stop': call(z.object({ name: memberName }), nothing, true),
  'member.start': call(z.object({ name: memberName }), nothing, true),
  /**
   * Replaces all faults on the given link directions with `fault`, or heals them if `fault` is null. Each call is one
   * *Undo* step.
   */
  'link.fault': call(
    z.object({
      links: z.array(z.object({ from: memberName, to: memberName })).min(1),
      fault: linkSettings.nullable(),
    }),
    nothing,
    true,
  ),
  /** Makes the inbox fail for one member, or for all if `member` is null. A null `fault` heals it. */
  'faults.inbox': call(z.object({ member: memberName.nullable(), fault: inboxFault.nullable() }), nothing, true),
  /** Makes a member's clock wrong or cuts off its data, or ends that. Both faults outlast a restart of the member. */
  'faults.member': call(z.object({ member: memberName, change: memberChange }), nothing, true),
  /** Stirs the lab, and answers when that is over. Progress is part of the state. */
  'stir.run': call(z.object({ seed: stirSeed }), stirRun, true),
  /** Cuts a running stir short and heals the lab. If the stir is over, removes it from the state. */
  'stir.stop': call(nothing, nothing, true),
  'faults.undo': call(nothing, z.object({ undone: z.string().nullable() }), true),
  'faults.heal': call(nothing, z.object({ healed: z.number() }), true),
  /**
   * Starts an incident in a host's sample data. For example, `hot` drives its CPU usage above the thresholds of the
   * sample tasks. Null ends the incident. For a rule's incident, `note` says what the lab has changed so that it pages soon.
   */
  'data.incident': call(
    z.object({ host: z.string(), incident: incident.nullable() }),
    z.object({ note: z.string() }).nullable(),
    true,
  ),
  /**
   * Makes a host's sample data follow a pattern, such as `steady` or `flapping`, starting in `afterSeconds` seconds.
   * Pass `all` as the host to change every host. A `spike` or `gap` ends automatically.
   */
  'data.shape': call(
    z.object({ host: z.string(), shape, afterSeconds: z.number().int().min(0).max(3_600) }),
    nothing,
    true,
  ),
  /** Makes the lab write a described series from its first step, instead of one of that name. A null `text` stops it. */
  'data.series': call(
    z.object({
      name: describedSeries.shape.name,
      text: z.string().max(sizeLimits.documentBytes).nullable(),
      db: describedSeries.shape.db.unwrap().optional(),
      rp: describedSeries.shape.rp.unwrap().optional(),
      /** It then stops by itself after this time. */
      seconds: z.number().int().min(1).optional(),
    }),
    nothing,
    true,
  ),
  /** Says how to get `influxd`, or null if it is installed. */
  'data.influxHint': call(nothing, z.string().nullable(), false),
  /** Starts an InfluxDB for the lab, and restarts the members one by one. */
  'data.addInflux': call(nothing, nothing, true),
  'data.pause': call(z.object({ paused: z.boolean() }), nothing, true),
  /** Returns how many points of sample data each member accepted in each of the last 60 seconds. */
  'data.taken': call(
    nothing,
    z.array(z.object({ name: z.string(), taken: z.array(z.object({ second: z.number(), points: z.number() })) })),
    false,
  ),
  /**
   * Sends line protocol to these members. Returns each member's error message, or null for a member that accepted the
   * lines.
   */
  'data.write': call(
    z.object({
      members: z.array(memberName).min(1),
      db: z.string().min(1).max(255),
      rp: z.string().max(255),
      lines: z.string().min(1).max(sizeLimits.documentBytes),
    }),
    z.array(z.object({ member: z.string(), error: z.string().nullable() })),
    true,
  ),
  /**
   * Returns the data that the members have received in the last `seconds`, oldest first. For a remote cluster, the
   * points are read from its InfluxDB. `measurements` limits what is read.
   */
  'data.recent': call(
    z.object({
      seconds: z.number().int().min(1).max(3_600),
      measurements: z.array(z.string()).min(1).max(100).readonly().optional(),
      /** True for a rule's page, whose reads a connection may forbid. */
      isForRule: z.boolean().optional(),
    }),
    z.object({ writes: z.array(recentWrite) }),
    false,
  ),
  'data.latest': call(nothing, z.array(latestPoint), false),
  /** The connection that this lab is a copy of. */
  'data.copiedFrom': call(nothing, z.string().nullable(), false),
  /** Counts what `data.follow` would read. */
  'data.followCost': call(followSource, followCost, true),
  /** Feeds a copy from production's InfluxDB for an hour. Null stops that. */
  'data.follow': call(followSource.nullable(), followCost.nullable(), true),
  /** Lists the measurements in a remote cluster's InfluxDB. A rule's page names its own, and anything else passes null. */
  'connection.measurements': call(z.array(z.string()).max(20).readonly().nullable(), z.array(storedMeasurement), false),
  /** Reads one piece of what Chronograf's rules have written to that InfluxDB. */
  'connection.raised': call(raisedQuestion, raisedPiece, false),
  /** Gives the address and the login of that InfluxDB, until the connection is closed. A null address is the members' own. */
  'connection.useInflux': call(
    z.object({
      address: z.string().max(2_048).nullable(),
      user: z.string(),
      password: z.string(),
      skipVerify: z.boolean(),
    }),
    nothing,
    false,
  ),
  /**
   * Drops the subscriptions in the lab's InfluxDB whose only destination is this address. Refused if a member of the
   * lab uses the address.
   */
  'data.unsubscribe': call(
    z.object({ destination: z.string().min(1).max(2_048) }),
    z.object({ dropped: z.number().int() }),
    true,
  ),
  /**
   * Lists an InfluxDB 1.x server's subscriptions, each with its destinations and state. If `url` is null, queries the
   * lab's InfluxDB. `at` is the server's address without credentials.
   */
  'data.subscriptions': call(
    z.object({ url: influxAddress.nullable() }),
    z.object({ at: z.string(), version: z.string(), tookMs: z.number(), subscriptions: z.array(subscription) }),
    false,
  ),
  /** Drops exactly these subscriptions. */
  'data.dropSubscriptions': call(
    z.object({ url: influxAddress.nullable(), subscriptions: z.array(subscriptionKey).min(1) }),
    z.object({ dropped: z.number().int() }),
    true,
  ),
  /** A GET request to one member's HTTP API. A remote cluster's routine reads wait their turn, to limit its load. */
  'api.read': call(
    z.object({ member: memberName, path: apiPath, isRoutine: z.boolean().exactOptional() }),
    apiAnswer,
    false,
  ),
  /**
   * A request other than GET to one member's HTTP API. `command` is the equivalent terminal command, which is shown and
   * recorded.
   */
  'api.change': call(
    z.object({
      member: memberName,
      method: z.enum(['POST', 'PUT', 'PATCH', 'DELETE']),
      path: apiPath,
      body: z.string().max(sizeLimits.documentBytes).nullable(),
      command: z.string().min(1).max(4_096),
      /** The cluster's name, typed by the user as confirmation. A production cluster refuses changes without it. */
      confirmed: z.string().optional(),
    }),
    apiAnswer.extend({
      /** Why the change is missing in the log of changes. */
      unrecorded: z.string().optional(),
    }),
    true,
  ),
  /** Answers a terminal's question with the name that the user has typed. Without one, the command is refused. */
  'connection.confirm': call(z.object({ question: z.string(), confirmed: z.string().optional() }), nothing, true),
  /** Immediately tries again to reach every member of the connected cluster. */
  'connection.probe': call(nothing, nothing, false),
  /** Adds an original's log to the stream `log` for a short time, and returns why it has ended. It ends any earlier reading. */
  'connection.readLog': call(logReading, logReadingEnd, false),
  /** An original's load since the connection was opened. Our members keep their own. */
  'connection.load': call(z.object({ member: memberName }), loadHistory, false),
  'connection.stopLog': call(nothing, nothing, false),
  /** Restarts the members, one by one, with another number of owners or another delay between them. */
  'config.owners': call(
    z.object({
      redundancy: z.number().int().min(0).exactOptional(),
      delayPerMemberMs: z.number().int().min(100).exactOptional(),
    }),
    nothing,
    true,
  ),
  'config.read': call(z.object({ name: memberName }), memberConfig, false),
  /** Checks a configuration file's text as the member would. Changes nothing. */
  'config.check': call(z.object({ name: memberName, text: configText }), configCheck, false),
  /**
   * Replaces a member's kapacitor.conf, restarts the member, and waits until the others see it alive. If it does not
   * start, its old file is restored.
   */
  'config.apply': call(z.object({ name: memberName, text: configText }), appliedConfig, true),
  /** Does that for several members, each when the one before is ready. It goes on if the page that has asked goes. */
  'config.applyInTurn': call(z.array(z.object({ name: memberName, text: configText })).max(20), appliedInTurn, true),
  /** Ends the wait for a member that is not ready: the next one restarts at once, or the rest stay as they are. */
  'config.endWait': call(z.object({ goesOn: z.boolean() }), nothing, true),
  /** Compares the tasks, templates, handlers and options of all members. */
  'align.compare': call(nothing, comparison, false),
  /**
   * Changes a member to match another one. The `only` list restricts the change to specific items, such as
   * `task/cpu_high`. Option changes require a restart, so they are applied last.
   */
  'align.run': call(
    z.object({
      member: memberName,
      like: memberName,
      only: z.array(z.string()),
      /** The texts that the user has reviewed, by the item's name. If one has changed since, nothing is written. */
      reviewed: z
        .record(z.string(), z.object({ before: z.string().nullable(), after: z.string().nullable() }))
        .optional(),
      /** The cluster's name, typed by the user. Needed for a production cluster. */
      confirmed: z.string().optional(),
    }),
    z.object({ items: z.array(alignedItem) }),
    true,
  ),
  /**
   * Restarts the members with these settings, crashes the first owner of a topic several times, and restores the old
   * settings unless `keep` is set. Takes about a minute.
   */
  'measure.run': call(z.object({ settings: z.array(tomlChange), keep: z.boolean() }), measurement, true),
  /** Earlier measurements of this lab, oldest first. */
  'measure.past': call(nothing, z.array(measurement), false),
  /** The deliveries in the lab's inbox after this sequence number, oldest first. */
  'inbox.read': call(z.object({ after: z.number().int().min(0) }), inboxPage, false),
  /** Sets whether alerts that would leave this computer go to the inbox instead. Takes effect immediately. */
  'inbox.catch': call(z.object({ isOn: z.boolean() }), nothing, true),
  /** With `isEmpty: true`, hides all deliveries received so far. With `false`, shows them again. */
  'inbox.empty': call(z.object({ isEmpty: z.boolean() }), nothing, true),
  /** Shows every delivery that the inbox still has, however often it was emptied. */
  'inbox.showAll': call(nothing, nothing, true),
  /** Lists the changes made in a lab since this cluster's definitions were copied into it. Sends only GET requests. */
  'rollout.compare': call(
    rolloutSource,
    z.object({
      changes: z.array(rolloutChange),
      ignored: z.array(z.string()).optional(),
      project: projectReview.optional(),
    }),
    false,
  ),
  /** The last rollout to this cluster that has finished, even before the app was restarted. */
  'rollout.last': call(nothing, z.object({ lab: z.string(), at: z.number() }).nullable(), false),
  /**
   * Applies these changes member by member. Each member must stay healthy for `watchMs` before the next one is changed.
   */
  'rollout.start': call(
    z.object({
      ...rolloutSource.shape,
      items: z.array(definitionName.extend({ fingerprint: z.string() })).min(1),
      watchMs: z.number().int().min(0).max(3_600_000),
      confirmed: z.string().optional(),
    }),
    nothing,
    true,
  ),
  'rollout.control': call(z.object({ order: z.enum(['pause', 'go-on', 'skip-wait', 'roll-back']) }), nothing, true),
  /** Sends a test alert to the given topic from the given member. */
  'alerts.test': call(z.object({ topic: z.string().min(1), member: memberName }), nothing, true),
  'trouble.read': call(nothing, troubleFacts, false),
  /** Returns the text of a troubleshooting report, with secrets removed. Writes nothing to disk. */
  'trouble.report': call(nothing, z.object({ text: z.string() }), false),
  /** Writes the latest report from `trouble.report` to the lab's folder. */
  'trouble.save': call(nothing, z.object({ file: z.string() }), false),
  /** Writes a test's files beside a script of the project, or else to the lab's `tests` folder. */
  'tests.save': call(
    z.object({
      files: z.array(z.object({ name: z.string().regex(/^\w[\w.-]{0,199}$/), text: z.string() })).min(1),
      beside: z.string().optional(),
      /** If false, existing files with the same names are not overwritten. */
      replaces: z.boolean().optional(),
    }),
    z.object({ folder: z.string() }),
    true,
  ),
  /** Runs the tests in the project or the lab's folder, as `kapacitor-lab test` does. No member is needed. */
  'tests.run': call(currentScripts.nullable(), z.object({ tests: z.array(testResult) }), false),
  /** The data and settings of one test of the project, so that a rule's view can run on them. */
  'tests.data': call(z.object({ path: z.string() }), testInput, false),
  /** Lists the subfolders of a folder on this computer. Null is the user's home folder. */
  'project.browse': call(z.object({ dir: folderPath.nullable() }), folderListing, false),
  /** Makes the lab follow this folder. To trust the open folder, open it again with `isTrusted`. */
  'project.open': call(
    z.object({ dir: folderPath, isTrusted: z.boolean(), environment: z.string().max(200).optional() }),
    projectState,
    true,
  ),
  'project.close': call(nothing, nothing, true),
  'project.follow': call(z.object({ isOn: z.boolean() }), nothing, true),
  /** Sends again what a member has refused, or with `isAll` whatever differs on a member. */
  'project.refresh': call(z.object({ isAll: z.boolean() }), projectState.nullable(), true),
  /** Saves a file, unless its text on disk is no longer `base`. Null stands for no file. */
  'project.write': call(
    z.object({ path: z.string().max(300), text: fileText, base: fileText.nullable() }),
    z.object({ onDisk: z.string().nullable() }),
    true,
  ),
  'project.createFolders': call(nothing, nothing, true),
  /** Writes the cluster's definitions to a folder. The cluster is only read. */
  'project.export': call(
    z.object({ dir: folderPath, withTests: z.boolean(), withSamples: z.boolean().optional() }),
    exportResult,
    false,
  ),
  /** Reads the data that a script would have got from InfluxDB in a short time. */
  'backtest.sample': call(sampleJob, backtestSample, false),
  /** Says what a backtest would read. It only asks InfluxDB for a few counts. */
  'backtest.estimate': call(backtestJob, backtestEstimate, false),
  /** Tries edited tasks on the recent data, as a plan does. It only reads. */
  'backtest.trial': call(editTrialJob, trialResults, false),
  /** Replays a rule on the points in InfluxDB, for its view. It only reads. */
  'backtest.sight': call(viewJob, viewAnswer, false),
  /** Says that nobody waits for the question with this `ticket` any more. */
  'backtest.withdraw': call(z.object({ ticket: z.string() }), nothing, false),
  'terminal.open': call(
    z.object({ member: memberName, columns: z.number().int().min(2), rows: z.number().int().min(1) }),
    z.object({ id: z.string() }),
    true,
  ),
  'terminal.write': call(z.object({ id: z.string(), data: z.string().max(1 << 20) }), nothing, true),
  'terminal.resize': call(
    z.object({ id: z.string(), columns: z.number().int().min(2), rows: z.number().int().min(1) }),
    nothing,
    true,
  ),
  'terminal.close': call(z.object({ id: z.string() }), nothing, true),
  /** The state has the hints, and the check's progress and result. */
  'exercise.hint': call(nothing, nothing, false),
  'exercise.check': call(nothing, nothing, true),
  /** Returns the first error in a scenario's text, or null. */
  'scenario.check': call(z.object({ text: z.string().max(sizeLimits.documentBytes) }), placedMessage.nullable(), false),
  /** Adds a scenario file to the lab's list, and keeps a copy in the lab's folder. Returns its name there. */
  'scenario.open': call(
    z.object({ name: z.string().max(255), text: z.string().max(sizeLimits.documentBytes) }),
    z.object({ name: z.string() }),
    false,
  ),
  'scenario.read': call(z.object({ name: z.string() }), z.object({ text: z.string() }), false),
  /** One HTML file with the steps that the scenario's latest run has played. */
  'scenario.handout': call(z.object({ name: z.string() }), z.object({ html: z.string() }), false),
  'scenario.forget': call(z.object({ name: z.string() }), nothing, true),
  'scenario.start': call(z.object({ name: z.string() }), nothing, true),
  'scenario.next': call(nothing, nothing, true),
  'scenario.back': call(nothing, nothing, true),
  'scenario.repeat': call(nothing, nothing, true),
  'scenario.pause': call(z.object({ paused: z.boolean() }), nothing, true),
  'scenario.leave': call(z.object({ heal: z.boolean() }), nothing, true),
  ...ruleRequests,
  ...windowRequests,
  ...workRequests,
} as const;

export type TroubleFacts = z.infer<typeof troubleFacts>;
export type SubscriptionState = z.infer<typeof subscriptionState>;
export type ShownSubscription = z.infer<typeof subscription>;
export type LeftSubscription = z.infer<typeof leftSubscription>;
export type StoredMeasurement = z.infer<typeof storedMeasurement>;
export type RecentWrite = z.infer<typeof recentWrite>;
export type TestResult = z.infer<typeof testResult>;
export type ApiAnswer = z.infer<typeof apiAnswer>;
export type ImportTarget = z.infer<typeof importTarget>;
export type RequestName = keyof typeof requests;
export type RequestInput<R extends RequestName> = z.infer<(typeof requests)[R]['input']>;
export type RequestOutput<R extends RequestName> = z.infer<(typeof requests)[R]['output']>;

type WindowCallName = keyof typeof windowRequests;

export type HostCalls = { readonly [R in RequestName]: (input: RequestInput<R>) => Promise<RequestOutput<R>> };
export type WindowCalls = Pick<HostCalls, WindowCallName | keyof typeof workRequests>;
export type ClusterCalls = Omit<HostCalls, WindowCallName>;

/** Identifies the kind of error. The UI shows the error's message, and uses this code to suggest a next step. */
export const errorCode = z.enum([
  'invalid-input',
  'not-found',
  'wrong-state',
  'port-taken',
  'member-failed',
  'refused',
  'timeout',
  'unreachable',
  'unknown',
]);
export const hostError = z.object({ code: errorCode, message: z.string(), details: z.string().nullable() });
export type ErrorCode = z.infer<typeof errorCode>;
export type HostError = z.infer<typeof hostError>;
