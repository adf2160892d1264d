/**
 * The tasks and alert services that a lab's members agree on. A new member gets them before it joins, because it owns
 * topics from then on.
 */
import { isDeepStrictEqual } from 'node:util';
import type { SavedService } from '../../member/api/private-channel.ts';
import { updateConfigElement, updateConfigSection } from '../../member/api/routes/config.ts';
import { updateTask } from '../../member/api/routes/tasks.ts';
import { grouped } from '../../member/base/values/grouped.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import { tomlChanges, withTomlChange, type TomlChange } from '../../member/base/config/toml-text.ts';
import { isAlertService, sections } from '../../member/config/schema.ts';
import { isSameDefinition } from '../deploy/definition.ts';
import { readDefinitions, type Definitions } from '../deploy/server/definitions.ts';
import { copyDefinitions } from '../deploy/write/copy.ts';
import { writeWhole } from '../system/write-whole.ts';
import { clientOf, runningMembers, type LabContext } from './lab-context.ts';
import { readMemberConfig } from './processes/member-processes.ts';
import { sharesTasks } from './provisioning/member-setting.ts';
import type { Plan, PlannedMember } from './provisioning/plan.ts';
import { labFiles } from './storage/lab-files.ts';

/** One section of `kapacitor.conf`, with all its elements. Part of a section may not be valid alone. */
interface FileSection {
  readonly section: string;
  readonly options: readonly TomlChange[];
}

interface Setup extends Pick<Definitions, 'tasks' | 'templates'> {
  readonly fileSections: readonly FileSection[];
  readonly services: readonly SavedService[];
}

export interface CommonSetup extends Setup {
  /** What the members don't agree on, such as `task cpu_high`. */
  readonly differing: readonly string[];
}

/** Compares the running members. */
export async function fetchCommonSetup(context: LabContext): Promise<Result<CommonSetup, string>> {
  const setups: Setup[] = [];

  for (const member of runningMembers(context)) {
    const setup = await fetchSetup(context, member);
    if (!setup.ok) return setup;
    setups.push(setup.value);
  }

  return ok(findCommonSetup(setups));
}

async function fetchSetup({ plan, supervisor }: LabContext, member: PlannedMember): Promise<Result<Setup, string>> {
  const file = (await readMemberConfig(plan, member.name)) ?? '';
  const services = await supervisor.askForServices(member.name);
  if (!services.ok) return services;

  const setup = { fileSections: serviceSections(file), services: services.value, tasks: [], templates: [] };
  // Shared tasks come with the join.
  if (sharesTasks(plan.settings)) return ok(setup);

  const definitions = await readDefinitions(clientOf(plan, member));
  if (!definitions.ok) return definitions;

  const tasksForAnyMember = definitions.value.tasks.filter((task) => (task.members ?? []).length === 0);
  return ok({ ...setup, tasks: tasksForAnyMember, templates: definitions.value.templates });
}

function serviceSections(file: string): readonly FileSection[] {
  const sectionName = ({ path }: TomlChange): string => path.split('.')[0] ?? '';
  const isOfService = (option: TomlChange): boolean =>
    isAlertService(sectionName(option)) || option.path === 'cluster.share-services';

  const bySection = grouped(tomlChanges('', file).filter(isOfService), sectionName);
  return Array.from(bySection, ([section, options]) => ({ section, options }));
}

function findCommonSetup(setups: readonly Setup[]): CommonSetup {
  const differing = new Set<string>();

  /** Takes one list from each member. Returns the items that all have alike, and adds the others to `differing`. */
  function agreed<T>(lists: readonly (readonly T[])[], nameOf: (item: T) => string, isSame: (a: T, b: T) => boolean) {
    const items: T[] = [];

    for (const [name, versions] of grouped(lists.flat(), nameOf)) {
      const [first] = versions;
      const isOnAll = first !== undefined && versions.length === lists.length;
      if (isOnAll && versions.every((version) => isSame(first, version))) items.push(first);
      else differing.add(name);
    }
    return items;
  }

  const ofEach = <Part extends keyof Setup>(part: Part) => setups.map((setup) => setup[part]);

  return {
    templates: agreed(ofEach('templates'), ({ id }) => `template ${id}`, isSameDefinition),
    tasks: agreed(ofEach('tasks'), ({ id }) => `task ${id}`, isSameDefinition),
    fileSections: agreed(ofEach('fileSections'), ({ section }) => `[${section}]`, hasSameOptions),
    services: agreed(ofEach('services'), serviceName, isDeepStrictEqual),
    differing: [...differing],
  };
}

const hasSameOptions = (a: FileSection, b: FileSection): boolean =>
  isDeepStrictEqual(new Set(a.options), new Set(b.options));

const serviceName = ({ section, element }: SavedService): string => `[${section}] ${element}`.trim();

/** Call this before the new member starts. */
export async function writeCommonOptions(plan: Plan, member: PlannedMember, setup: CommonSetup): Promise<void> {
  const file = (await readMemberConfig(plan, member.name)) ?? '';
  const options = setup.fileSections.flatMap((section) => section.options);

  await writeWhole(labFiles.memberConfig(plan.dir, member.name), options.reduce(withTomlChange, file));
}

/**
 * Call this before the new member joins. Its tasks stay disabled, because alone it would send alerts that the cluster
 * also sends. Returns what it has refused, with the reasons.
 */
export async function saveCommonSetup(plan: Plan, member: PlannedMember, setup: CommonSetup): Promise<string[]> {
  const api = clientOf(plan, member);
  const refused: string[] = [];

  for (const service of setup.services) {
    const saved = await api.send(serviceRequest(service));
    if (!saved.ok) refused.push(`${serviceName(service)}: ${saved.error.message}`);
  }

  const tasks = setup.tasks.map((task) => ({ ...task, status: 'disabled' as const }));
  const copied = await copyDefinitions(
    { templates: setup.templates, tasks, handlers: [], unreadable: [] },
    {
      targets: [{ name: member.name, api }],
      replaces: true,
      isLab: true,
      signal: new AbortController().signal,
      onItem: ({ kind, id, reason }) => {
        if (reason !== null) refused.push(`${kind} ${id}: ${reason}`);
      },
    },
  );
  return copied.ok ? refused : [...refused, copied.error];
}

function serviceRequest({ section, element, isAdded, options }: SavedService) {
  const elementKey = isAlertService(section) ? sections[section].elementKey : null;
  if (!isAdded || elementKey === null) return updateConfigElement(section, element, { set: options });

  return updateConfigSection(section, { add: { [elementKey]: element, ...options } });
}

/** Call this once the new member has joined. Returns what it has refused, with the reasons. */
export async function enableCommonTasks(plan: Plan, member: PlannedMember, setup: CommonSetup): Promise<string[]> {
  const api = clientOf(plan, member);
  const refused: string[] = [];

  for (const { id, status } of setup.tasks) {
    if (status !== 'enabled') continue;

    const enabled = await api.send(updateTask(id, { status }));
    if (!enabled.ok) refused.push(`task ${id}: ${enabled.error.message}`);
  }
  return refused;
}
