/**
 * A lab's plan: its members, ports, folders and data source, all decided before anything starts. This module has no
 * side effects. It computes a new plan from the options, the saved plan and the ports in use. The lab then displays
 * that plan, saves it as plan.json and carries it out.
 *
 * Ports are chosen once and kept. If a port is in use, another is chosen, and the plan records which program caused the
 * conflict.
 */
import { z } from 'zod';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { memberSetting, type MemberSetting } from './member-setting.ts';
import { influxSections } from '../../contract/influx-sections.ts';

const port = z.number().int().min(1).max(65_535);

const plannedMember = z.object({
  name: z.string().regex(/^[a-z0-9][a-z0-9-]{0,63}$/),
  gossip: port,
  rpc: port,
  api: port,
  /** The member ID with which the lab has joined it. If it leaves later, that was the user's step, and it stays out. */
  joinedAs: z.string().optional(),
});

const dataChoice = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('generator') }),
  z.object({ kind: z.literal('none') }),
  /** A real influxd that runs as an additional lab process. */
  z.object({ kind: z.literal('spawn') }),
  /** An InfluxDB 1.x that is already running. */
  z.object({ kind: z.literal('url'), url: z.string() }),
]);

/** The program that the members run: the bundled one, or the user's own. */
const engine = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('bundled') }),
  z.object({ kind: z.literal('path'), path: z.string() }),
]);

export const planSchema = z.object({
  version: z.literal(formatVersions.plan),
  name: z.string(),
  dir: z.string(),
  members: z.array(plannedMember).min(1).max(20),
  inboxPort: port,
  /** The port that the inbox had to leave. It stays here until no task or handler posts to it any more. */
  formerInboxPort: port.optional(),
  influx: z.object({ http: port, rpc: port }).nullable(),
  redundancy: z.number().int().min(0),
  delayPerMemberMs: z.number().int().min(100),
  data: dataChoice,
  engine,
  settings: z.array(memberSetting),
  /** True if the user joins the members. */
  isUnjoined: z.boolean().optional(),
  /**
   * True if the lab contains definitions copied from another Kapacitor. All its alerts then go to the inbox, regardless
   * of their handlers. Once set, this flag is never cleared, unless `isSandboxLiftable` is set.
   */
  isSandboxed: z.boolean(),
  /** True if the lab is sandboxed only because its project folder is not trusted yet. */
  isSandboxLiftable: z.boolean().optional(),
  /** Of the server that was copied last. It decides which of the tasks' writes come back to them. */
  productionInflux: influxSections.optional(),
  /** If true, alerts that would leave this computer go to the inbox instead. The user can change this at any time. */
  redirectsOutsideAlerts: z.boolean(),
  /**
   * The password for the members' API. It is needed if the operating system can't identify the calling user. Missing
   * from plans saved by earlier versions.
   */
  secret: z.string().default(''),
  portNotes: z.array(z.object({ port, holder: z.string(), instead: port })),
});

/** The plan as plan.json and `up --dry-run --json` have it. Their format has its own names for two switches. */
export function storedPlan({
  isSandboxed,
  redirectsOutsideAlerts,
  secret,
  portNotes,
  ...plan
}: Plan): z.input<typeof storedPlanSchema> {
  return { ...plan, keepsAlerts: isSandboxed, catchesAlerts: redirectsOutsideAlerts, secret, portNotes };
}

export const storedPlanSchema = planSchema
  .omit({ isSandboxed: true, redirectsOutsideAlerts: true })
  // Plans saved by earlier versions have neither switch. Their labs send alerts to the real targets.
  .extend({ keepsAlerts: z.boolean().default(false), catchesAlerts: z.boolean().default(false) })
  .transform(({ keepsAlerts, catchesAlerts, ...plan }): Plan => ({
    ...plan,
    isSandboxed: keepsAlerts,
    redirectsOutsideAlerts: catchesAlerts,
  }));

export type Plan = z.infer<typeof planSchema>;
export type PlannedMember = z.infer<typeof plannedMember>;
export type DataChoice = z.infer<typeof dataChoice>;
export type Engine = z.infer<typeof engine>;

export interface PlanOptions {
  readonly name: string;
  /** Absolute path of the lab's folder. */
  readonly dir: string;
  readonly members?: number | undefined;
  readonly redundancy?: number | undefined;
  readonly delayPerMemberMs?: number | undefined;
  readonly data?: DataChoice | undefined;
  readonly engine?: Engine | undefined;
  readonly settings?: readonly MemberSetting[] | undefined;
  readonly isUnjoined?: boolean | undefined;
  readonly isSandboxed?: boolean | undefined;
  /** Only used if there is no saved plan. */
  readonly redirectsOutsideAlerts?: boolean | undefined;
}

/** Maps a port to a description of the program that uses it ("kafka (pid 2114)", "unknown process"). */
export type TakenPorts = ReadonlyMap<number, string>;

/** Where new ports are chosen. `avoided` are those of other saved labs, which are free while those labs are stopped. */
interface PortPreferences {
  readonly offset?: number;
  readonly avoided?: readonly number[];
}

const noPort = 0;
const firstMemberPort = 19_090;
const firstInboxPort = 19_080;
export const firstInfluxPort = 19_060;

/**
 * Computes the plan, or returns an error that says why the lab can't be created. `secret` is used only if the lab does
 * not have a secret yet.
 */
export function makePlan(
  options: PlanOptions,
  saved: Plan | null,
  taken: TakenPorts,
  secret: string,
  preferences: PortPreferences = {},
): Result<Plan, string> {
  const count = options.members ?? saved?.members.length ?? 3;
  if (saved !== null && count < saved.members.length) {
    return err(
      `the lab in ${options.dir} has ${saved.members.length} members, not ${count}: ` +
        'remove members from it while it runs, or choose another folder',
    );
  }
  if (count < 1 || count > 20) return err(`a lab has 1 to 20 members, not ${count}`);

  const ports = new PortAllocator(saved, taken, preferences);
  const members = (saved?.members ?? []).map((member) => ({ ...member, ...ports.forMember(member) }));
  while (members.length < count) members.push({ name: nextName(members), ...ports.forMember(null) });

  const data = options.data ?? saved?.data ?? { kind: 'generator' };
  const engine = options.engine ?? saved?.engine ?? { kind: 'bundled' };
  const isSandboxed = options.isSandboxed === true || saved?.isSandboxed === true;
  if (isSandboxed && engine.kind === 'path') return err(foreignEngineSends(options.dir));

  const redirectsOutsideAlerts =
    engine.kind === 'bundled' && (saved?.redirectsOutsideAlerts ?? options.redirectsOutsideAlerts ?? true);
  const isUnjoined = (options.isUnjoined ?? saved?.isUnjoined) === true;
  // A sandbox that is asked for now is for good, even if the saved one could be lifted.
  const isSandboxLiftable = saved?.isSandboxLiftable === true && options.isSandboxed !== true;
  const savedInflux = saved?.influx ?? null;

  const plan: Plan = {
    version: formatVersions.plan,
    name: options.name,
    dir: options.dir,
    members,
    inboxPort: ports.keep(saved?.inboxPort, firstInboxPort),
    influx: data.kind === 'spawn' ? ports.forInflux(savedInflux) : savedInflux,
    redundancy: options.redundancy ?? saved?.redundancy ?? Math.min(2, count),
    delayPerMemberMs: options.delayPerMemberMs ?? saved?.delayPerMemberMs ?? 2_000,
    data,
    engine,
    settings: [...(options.settings ?? saved?.settings ?? [])],
    ...(isUnjoined && { isUnjoined }),
    isSandboxed,
    ...(isSandboxLiftable && { isSandboxLiftable }),
    ...(saved?.productionInflux && { productionInflux: saved.productionInflux }),
    redirectsOutsideAlerts,
    secret: saved === null || saved.secret === '' ? secret : saved.secret,
    portNotes: ports.notes,
  };

  const formerInboxPort = saved?.formerInboxPort ?? saved?.inboxPort ?? noPort;
  const hasInboxMoved = formerInboxPort !== noPort && formerInboxPort !== plan.inboxPort;
  return ok(hasInboxMoved ? { ...plan, formerInboxPort } : plan);
}

/** The error shown if the user tries to copy definitions into a lab that runs another program (`--engine`). */
export function foreignEngineSends(dir: string): string {
  return (
    `the lab in ${dir} cannot combine --engine with copied tasks: only the bundled member sends their alerts to the ` +
    'inbox, another program would send them to the real targets; use another folder (--dir)'
  );
}

/**
 * The error shown if the user tries to redirect alerts to the inbox in a lab that runs another program (`--engine`).
 */
export const foreignEngineCatchesNothing =
  'only the bundled member can send its alerts to the inbox instead; another program always sends them to the real targets';

/** Returns the updated plan and the new member. */
export function addMember(
  plan: Plan,
  taken: TakenPorts,
  preferences: PortPreferences = {},
): Result<{ plan: Plan; member: PlannedMember }, string> {
  if (plan.members.length >= 20) return err('a lab has at most 20 members');
  const ports = new PortAllocator(plan, taken, preferences);
  const member = { name: nextName(plan.members), ...ports.forMember(null) };
  return ok({ plan: { ...plan, members: [...plan.members, member] }, member });
}

export function findMember({ members }: Pick<Plan, 'members'>, name: string): PlannedMember | undefined {
  return members.find((member) => member.name === name);
}

export function removeMember(plan: Plan, name: string): Plan {
  return { ...plan, members: plan.members.filter((member) => member.name !== name) };
}

/** Pass the result to `makePlan` as the saved plan, to get the same lab with newly chosen ports. */
export function withoutPorts(plan: Plan): Plan {
  const members = plan.members.map((member) => ({ ...member, gossip: noPort, rpc: noPort, api: noPort }));
  return { ...plan, members, inboxPort: noPort, formerInboxPort: plan.formerInboxPort ?? plan.inboxPort, influx: null };
}

/** Every port in the plan, and whether it must be free for UDP as well as TCP. */
export function portsOf(plan: Plan): { port: number; udp: boolean }[] {
  const tcp = (number: number) => ({ port: number, udp: false });
  return [
    ...plan.members.flatMap(({ gossip, rpc, api }) => [{ port: gossip, udp: true }, tcp(rpc), tcp(api)]),
    tcp(plan.inboxPort),
    ...(plan.influx === null ? [] : [tcp(plan.influx.http), tcp(plan.influx.rpc)]),
  ];
}

function nextName(members: readonly PlannedMember[]): string {
  const numbers = members.map(({ name }) => Number(/^kapacitor-(\d+)$/.exec(name)?.[1] ?? 0));
  return `kapacitor-${Math.max(0, ...numbers) + 1}`;
}

interface MemberPorts {
  gossip: number;
  rpc: number;
  api: number;
}

/** Hands out the ports of one plan, and notes each one that another program has taken. */
class PortAllocator {
  readonly notes: Plan['portNotes'] = [];
  readonly #taken: TakenPorts;
  readonly #offset: number;
  /** The ports of this lab and of the other saved labs. */
  readonly #used: Set<number>;

  constructor(saved: Plan | null, taken: TakenPorts, { offset = 0, avoided = [] }: PortPreferences) {
    const savedPorts = saved === null ? [] : portsOf(saved).map(({ port }) => port);
    this.#taken = taken;
    this.#offset = offset;
    this.#used = new Set([...avoided, ...savedPorts]);
  }

  forMember(old: MemberPorts | null): MemberPorts {
    return {
      gossip: this.keep(old?.gossip, firstMemberPort),
      rpc: this.keep(old?.rpc, firstMemberPort),
      api: this.keep(old?.api, firstMemberPort),
    };
  }

  forInflux(old: Plan['influx']): Plan['influx'] {
    return { http: this.keep(old?.http, firstInfluxPort), rpc: this.keep(old?.rpc, firstInfluxPort) };
  }

  /** Returns the saved port if it is still free, or else the first free one from `first` on. */
  keep(saved: number | undefined, first: number): number {
    if (saved === undefined || saved === noPort) return this.#choose(first);
    if (!this.#taken.has(saved)) return saved;

    const instead = this.#choose(first);
    this.#note(saved, instead);
    return instead;
  }

  #choose(first: number): number {
    const skipped: number[] = [];
    let candidate = first + this.#offset;

    while (this.#used.has(candidate) || this.#taken.has(candidate)) {
      if (!this.#used.has(candidate)) skipped.push(candidate);
      candidate++;
    }

    this.#used.add(candidate);
    for (const number of skipped) this.#note(number, candidate);
    return candidate;
  }

  #note(number: number, instead: number): void {
    if (this.notes.some((note) => note.port === number)) return;
    this.notes.push({ port: number, holder: this.#taken.get(number) ?? 'unknown process', instead });
  }
}
