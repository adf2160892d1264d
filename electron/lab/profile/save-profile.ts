/** Exports a running lab as a profile. */
import { isDeepStrictEqual } from 'node:util';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { explainConfig } from '../../../member/config/config.ts';
import type { Exercise } from '../../contract/exercise.ts';
import type { RequestOutput } from '../../contract/requests.ts';
import { isIncidentRule } from '../../contract/shipped-rules.ts';
import type { HostState, ProcessState } from '../../contract/state.ts';
import { unreadableLines } from '../../deploy/server/unreadable.ts';
import { memberState } from '../../watch/member-state.ts';
import { fetchDefinitions } from '../comparison.ts';
import { readConfig } from '../configuration.ts';
import { isInboxFault } from '../../contract/inbox-faults.ts';
import type { ProcessFault } from '../faults/fault-registry.ts';
import type { Definitions } from '../../deploy/server/definitions.ts';
import { withoutSecrets } from '../../deploy/secrets.ts';
import { runningMembers } from '../lab-context.ts';
import { failure, type LabError } from '../lab-error.ts';
import { inboxUrl, memberConfig } from '../provisioning/member-config.ts';
import type { RunningLab } from '../running-lab.ts';
import { readOwnScenarios } from '../scenarios/own-scenarios.ts';
import { readScenario } from '../scenarios/scenario-file.ts';
import { inboxPlaceholder, profileText, withReplaced, type Profile } from './profile-file.ts';
import { changedOptions } from './profile-options.ts';
import { sharesTasks } from '../provisioning/member-setting.ts';

/** One section of the profile, with a one-sentence note for each detail of the running lab that it can't reproduce. */
type Described<K extends keyof Profile> = Result<{ part: Pick<Profile, K>; notes: string[] }, LabError>;

const faults: Partial<Record<ProcessState, ProcessFault>> = { crashed: 'crash', frozen: 'freeze', stopped: 'stop' };

export async function saveProfile(
  running: RunningLab,
  exercise: Exercise | null = null,
): Promise<Result<RequestOutput<'lab.profile'>, LabError>> {
  const { plan, store } = running.context;
  const [members, definitions] = await Promise.all([describeMembers(running), describeDefinitions(running)]);
  if (!members.ok) return members;
  if (!definitions.ok) return definitions;

  const scenarioFiles = [...readOwnScenarios(plan.dir)];
  const scenarios = scenarioFiles.flatMap(([name, text]) =>
    text.ok && readScenario(name, text.value).ok ? { name, text: text.value } : [],
  );

  const data = describeData(store.state);
  if (exercise !== null && data.source === 'none')
    return failure('wrong-state', 'an exercise needs a lab with sample data');

  const clusterCount = new Set(store.state.members.map(({ clusterId }) => clusterId)).size;
  const isUnjoined = clusterCount > 1 && clusterCount === plan.members.length;
  const profile: Profile = {
    profile: oldestVersion({ exercise, isUnjoined, data, hasScenarios: scenarios.length > 0 }),
    redundancy: plan.redundancy,
    delayPerMemberMs: plan.delayPerMemberMs,
    ...(isUnjoined && { joined: false }),
    links: store.state.links,
    data,
    ...members.value.part,
    ...definitions.value.part,
    ...(scenarios.length === 0 ? {} : { scenarios }),
    ...(exercise !== null && { exercise }),
  };

  const notes = new Set([...members.value.notes, ...definitions.value.notes]);
  if (clusterCount > 1 && !isUnjoined) notes.add('The profile joins all members into one cluster.');
  if (sharesTasks(plan.settings) && profile.tasks.some((task) => task.members.length < plan.members.length))
    notes.add('The members share their tasks, so the new lab has one version of each task, on all members.');
  if (scenarios.length < scenarioFiles.length) notes.add('Scenarios that can’t be read were left out.');
  for (const note of leftOutNotes(running)) notes.add(note);

  return ok({ text: profileText(withReplaced(profile, inboxUrl(plan), inboxPlaceholder)), notes: [...notes] });
}

interface Contents {
  readonly exercise: Exercise | null;
  readonly isUnjoined: boolean;
  readonly data: Profile['data'];
  readonly hasScenarios: boolean;
}

/** The oldest format that can hold these contents, so that older releases can open the profile. */
function oldestVersion({ exercise, isUnjoined, data, hasScenarios }: Contents): Profile['profile'] {
  if (exercise !== null) return 5;
  if (isUnjoined) return 4;
  if (data.series !== undefined || data.incidents.some(({ incident }) => isIncidentRule(incident))) return 3;
  return hasScenarios ? 2 : 1;
}

/** What the lab has, and no profile can describe. */
function leftOutNotes({ context }: RunningLab): readonly string[] {
  const { data, engine } = context.plan;
  const faultKinds = context.faults.active().map(({ kind }) => kind);
  const notes: string[] = [];

  if (data.kind === 'url') notes.push('Your InfluxDB was left out, so the profile has no data source.');
  if (faultKinds.some(isInboxFault)) notes.push('The fault of the inbox was left out.');
  if (faultKinds.includes('clock') || faultKinds.includes('no-data'))
    notes.push('Wrong clocks and cut-off data were left out.');
  if (engine.kind === 'path') notes.push(`The profile runs the bundled member, not ${engine.path}.`);
  return notes;
}

/**
 * Describes the sample data. Of the simulated incidents, only open-ended ones are saved. Spikes and gaps end by
 * themselves.
 */
function describeData({ data: { kind, writing, hosts }, series = [] }: HostState): Profile['data'] {
  return {
    source: kind === 'url' ? 'none' : kind,
    paused: hosts.length > 0 && writing.at(-1)?.until !== null,
    incidents: hosts.flatMap(({ host, spans }) =>
      spans.filter(({ until }) => until === null).map(({ incident }) => ({ host, incident })),
    ),
    ...(series.length > 0 && { series: series.map(({ name, text, db, rp }) => ({ name, text, db, rp })) }),
  };
}

async function describeMembers(running: RunningLab): Promise<Described<'members'>> {
  const { plan } = running.context;
  const members: Profile['members'] = [];
  const notes: string[] = [];

  for (const member of plan.members) {
    const { name } = member;
    const config = await readConfig(plan, running, name);
    if (!config.ok) return config;

    const usual = memberConfig({ ...plan, settings: [] }, member);
    if (!usual.ok) return failure('invalid-input', usual.error);

    const { values, locked } = config.value;
    const { options, leftOut } = changedOptions(values, explainConfig(usual.value, {}).values);
    members.push({ name, options, fault: faults[memberState(running.context, name)?.process ?? 'running'] ?? null });

    notes.push(
      ...leftOut
        .filter((path) => !locked.includes(path))
        .map((path) => `Set ${path} again in the new lab: a profile can't hold its value.`),
    );
  }
  return ok({ part: { members }, notes });
}

async function describeDefinitions(running: RunningLab): Promise<Described<'templates' | 'tasks' | 'handlers'>> {
  const read = new Map<string, Definitions>();
  const notes: string[] = [];
  for (const { name } of runningMembers(running.context)) {
    const fetched = await fetchDefinitions(running, name);
    if (!fetched.ok) return failure('unreachable', fetched.error);

    const { definitions, removed } = withoutSecrets(fetched.value);
    read.set(name, definitions);
    notes.push(
      ...removed.map((place) => `A secret was removed from ${place}.`),
      ...unreadableLines(definitions, 'was left out').map((line) => `${line}.`),
    );
  }
  const [first] = read.values();
  if (first === undefined) return failure('wrong-state', 'no member is running, so no tasks can be read; start one');
  const down = running.context.plan.members.map(({ name }) => name).filter((name) => !read.has(name));
  notes.push(...down.map((name) => `${name} is down, so it gets the tasks that all running members have.`));

  const templates = withHolders(read, down, (definitions) => definitions.templates);
  const tasks = withHolders(read, down, (definitions) => definitions.tasks);
  return ok({ part: { templates, tasks, handlers: [...first.handlers] }, notes });
}

/** Lists each distinct definition once, with the members that have it. Those that are `down` get what all others have. */
function withHolders<T>(
  byMember: ReadonlyMap<string, Definitions>,
  down: readonly string[],
  listOf: (definitions: Definitions) => readonly T[],
): (T & { members: string[] })[] {
  const distinct: { definition: T; members: string[] }[] = [];

  for (const [name, definitions] of byMember) {
    for (const definition of listOf(definitions)) {
      const same = distinct.find((other) => isDeepStrictEqual(other.definition, definition));
      if (same === undefined) distinct.push({ definition, members: [name] });
      else same.members.push(name);
    }
  }

  return distinct.map(({ definition, members }) => {
    const isOnAll = members.length === byMember.size;
    return { ...definition, members: isOnAll ? [...members, ...down].toSorted() : members };
  });
}
