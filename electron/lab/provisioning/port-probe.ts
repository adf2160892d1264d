/** Detects which ports are in use by trying to bind them, and creates lab plans that use only free ports. */
import { existsSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { createSocket } from 'node:dgram';
import { type Result } from '../../../member/base/errors/result.ts';
import { labFiles } from '../storage/lab-files.ts';
import { addMember, makePlan, portsOf, withoutPorts, type Plan, type PlannedMember, type PlanOptions } from './plan.ts';
import { reservedPorts, savedPorts } from './port-registry.ts';
import { netstat, netstatPid, portHolder, type Port } from './port-holder.ts';
import { portOffset } from './port-offset.ts';
import { freshSecret } from '../access/secret.ts';

/** Whether this port is free on 127.0.0.1. A port that is bound on all addresses counts as in use. */
export async function isPortFree({ port, udp }: Port, system = thisSystem()): Promise<boolean> {
  if (!(await system.canListen(port))) return false;
  if (udp && !(await system.canBind(port))) return false;
  if (system.platform === 'linux') return true;

  // Other systems let us bind 127.0.0.1 beside a program that listens on all addresses, and we would take its traffic.
  // Binding all addresses would find it, but the firewall would then ask the user for permission.
  if (await answers(port)) return false;

  // Only Windows allows the same for UDP.
  if (!udp || system.platform !== 'win32') return true;
  return netstatPid(await system.sockets(), { port, udp: true }) === undefined;
}

/** Listing the sockets starts a program, so the ports of one plan share one list. */
function thisSystem() {
  let listed: Promise<string> | undefined;
  return { platform: process.platform, canListen, canBind, sockets: () => (listed ??= netstat()) };
}

/** A listener on this computer accepts at once, but Windows can take two seconds to refuse a connection. */
const answerLimitMs = 250;

function answers(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (hasAnswered: boolean): void => {
      socket.destroy();
      resolve(hasAnswered);
    };

    const socket = connect({ port, host: '127.0.0.1', timeout: answerLimitMs }, () => end(true));
    socket.once('error', () => end(false));

    // If this process was busy, the timer comes before the news of a connection that has long been accepted.
    socket.once('timeout', () => setImmediate(() => end(false)));
  });
}

function canListen(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}

function canBind(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => {
      socket.close();
      resolve(false);
    });
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => socket.close(() => resolve(true)));
  });
}

/** Returns a plan whose ports were free when last checked. */
export async function planOnFreePorts(options: PlanOptions, earlier: Plan | null): Promise<Result<Plan, string>> {
  const avoided = await savedPorts(options.dir);

  // Since this lab was planned, another may have been saved with the same ports. An unsaved lab then chooses new ones.
  const clashesWithSavedLab = earlier !== null && avoided.includes(earlier.inboxPort);
  const needsNewPorts = clashesWithSavedLab && !existsSync(labFiles.plan(options.dir));
  const base = needsNewPorts ? { ...withoutPorts(earlier), formerInboxPort: undefined } : earlier;
  const secret = freshSecret();

  return planUntilFree(
    options.dir,
    base === null ? [] : portsOf(base),
    (taken) => makePlan(options, base, taken, secret, { offset: portOffset(), avoided }),
    portsOf,
  );
}

/**
 * Adds a member to the plan, on ports that were free when last checked. Only the new member's ports are checked,
 * because the running lab occupies the others.
 */
export async function memberOnFreePorts(plan: Plan): Promise<Result<{ plan: Plan; member: PlannedMember }, string>> {
  const avoided = await savedPorts(plan.dir);
  const portsOfMember = (member: PlannedMember): Ports =>
    portsOf({ ...plan, members: [member], influx: null }).filter(({ port }) => port !== plan.inboxPort);

  return planUntilFree(
    plan.dir,
    [],
    (taken) => addMember(plan, taken, { offset: portOffset(), avoided }),
    ({ member }) => portsOfMember(member),
  );
}

type Ports = readonly Port[];

/** Calls `planAround` with the ports that are known to be taken, until all those that its result wants are free. */
async function planUntilFree<T>(
  dir: string,
  savedPlanPorts: Ports,
  planAround: (taken: ReadonlyMap<number, string>) => Result<T, string>,
  wantedPorts: (plan: T) => Ports,
): Promise<Result<T, string>> {
  const taken = new Map(reservedPorts(dir));
  const checked = new Set(taken.keys());
  const system = thisSystem();

  const checkPorts = async (ports: Ports): Promise<void> => {
    for (const { port, udp } of ports) {
      if (checked.has(port)) continue;

      checked.add(port);
      const isFree = await isPortFree({ port, udp }, system);
      if (!isFree) taken.set(port, await portHolder({ port, udp }));
    }
  };

  await checkPorts(savedPlanPorts);
  for (;;) {
    const made = planAround(taken);
    if (!made.ok) return made;

    const takenBefore = taken.size;
    await checkPorts(wantedPorts(made.value));
    if (taken.size === takenBefore) return made;
  }
}
