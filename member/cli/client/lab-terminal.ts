/**
 * Lets the commands of the vendor's guide work as typed in a lab's terminal. There, `kapacitor-2:9091` means a member of
 * that lab. Production uses the same names, so they never reach DNS.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { errorText } from '../../base/errors/error-text.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { failed } from './failure.ts';
import { numberOf, objectOf, objectsOf, textOf, type JsonObject } from './shape.ts';

type Variables = Readonly<Record<string, string | undefined>>;

const services = { '9090': 'gossip', '9091': 'rpc', '9092': 'api' };

/**
 * Maps `host:port`. Other names stay, and so does any name that is sent `through` a member outside the lab.
 * @throws Failure if the lab has no such member or port.
 */
export function labAddress(address: string, { KAPACITOR_LAB_DIR: dir }: Variables, through?: string): string {
  const [, name, port = ''] = /^(kapacitor-\d+)(?::(\d*))?$/.exec(address.toLowerCase()) ?? [];
  if (dir === undefined || name === undefined) return address;
  const members = membersOf(dir);
  const at = (member: JsonObject, service: string): string => `127.0.0.1:${numberOf(member, service)}`;
  const caller = through?.replace('localhost:', '127.0.0.1:');
  if (caller !== undefined && members.every((one) => at(one, 'api') !== caller)) return address;
  const member = members.find((one) => one['name'] === name);
  if (member === undefined)
    throw failed(`this lab has no ${name}; it has ${members.map((one) => textOf(one, 'name')).join(', ')}`);
  const service = ownOf(services, port) ?? Object.values(services).find((one) => member[one] === Number(port));
  if (service === undefined) throw failed(`${name} has its RPC service on port 9091, and its API on port 9092`);
  return at(member, service);
}

/** If `config` is the file of a lab's member, asks the lab to start it, and returns the exit code. Otherwise null. */
export function startInLab(config: string | undefined, { KAPACITOR_LAB_DIR: dir }: Variables): number | null {
  if (dir === undefined || config === undefined || !existsSync(config)) return null;
  const isConfig = (file: string): boolean => existsSync(file) && realpathSync(file) === realpathSync(config);
  const names = membersOf(dir).map((member) => textOf(member, 'name'));
  const name = names.find((one) => /^[a-z0-9-]+$/.test(one) && isConfig(join(dir, one, 'kapacitor.conf')));
  if (name === undefined) return null;
  // On Windows the launcher is a batch file, which needs a shell. Node warns if a shell is given a list of words.
  const { status, error } = spawnSync(`kapacitor-lab fault start ${name}`, { stdio: 'inherit', shell: true });
  if (error !== undefined) throw failed(`the lab was not asked to start ${name}: ${errorText(error)}`);
  return status ?? 1;
}

/** The names of the lab's members, by their RPC address. Empty outside a lab's terminal. */
export function labNames({ KAPACITOR_LAB_DIR: dir }: Variables): ReadonlyMap<string, string> {
  const members = dir !== undefined && existsSync(join(dir, 'plan.json')) ? membersOf(dir) : [];
  return new Map(members.map((member) => [`127.0.0.1:${numberOf(member, 'rpc')}`, textOf(member, 'name')]));
}

function membersOf(dir: string): readonly JsonObject[] {
  try {
    return objectsOf(objectOf(JSON.parse(readFileSync(join(dir, 'plan.json'), 'utf8')))['members']);
  } catch (error) {
    throw failed(`the plan of this terminal's lab can't be read: ${errorText(error)}`);
  }
}
