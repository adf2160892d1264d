/** `setup` without `--test`: writes a cluster's folder and saves its connection, or brings both up to date. */
import fs from 'node:fs';
import { join } from 'node:path';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { readTextFile } from '../../../../member/base/files/text-file.ts';
import type { ConnectionRegistry } from '../../../connections/connection-registry.ts';
import { inList } from '../../../contract/verdict/problem.ts';
import { longWork, type Context } from '../../command.ts';
import { readGivenFile } from '../../arguments/given-file.ts';
import { refuse, type Output } from '../../output/output.ts';
import { ask } from '../../output/questions.ts';
import { expiryDay, renewCertificates } from './certificates.ts';
import { cancelled, type Interview } from './interview.ts';
import { loadFolder } from './load-folder.ts';
import { withServers } from './member-config.ts';
import { planCluster } from './new-cluster.ts';
import { belongsTo, nameIsTaken, openRegistry, saveConnection } from './own-connection.ts';
import { checkRepeatedFlags, confirmName, firstCertificates, newCaAdvice } from './second-thoughts.ts';
import {
  addPackages,
  createFolder,
  folderPaths,
  managedFiles,
  readFolder,
  updateFolder,
  type SavedFolder,
} from './setup-folder.ts';
import { hostOf, isLoopback } from './server-names.ts';
import { readTakeover, type Takeover } from './takeover.ts';

interface SetupOrder {
  /** The name of the connection, and of the folder. */
  readonly name: string;
  /** Undefined to keep the folder's. */
  readonly servers: readonly string[] | undefined;
  readonly from: string | undefined;
  readonly place: Place | undefined;
  readonly isConfirmed: boolean;
}

const packageAdvice =
  'the folder has no package for servers yet. Build it in a clone with npm run dist -- server-deb. Then copy it from release to this folder, and repeat setup';

/** Returns the exit code. */
export async function writeSetup(order: SetupOrder, context: Context): Promise<number> {
  const { home, output } = context;
  const folder = readFolder(order.name);
  if (!folder.ok) return refuse(folder.error, output);

  const registry = await openRegistry(order.name, home);
  if (!registry.ok) return refuse(registry.error, output);

  const job = { ...order, registry: registry.value };
  const done = folder.value === null ? await writeNew(job, context) : await bringUpToDate(job, folder.value, context);
  return done.ok ? 0 : refuse(done.error, output);
}

type SetupJob = SetupOrder & { readonly registry: ConnectionRegistry };

async function writeNew(job: SetupJob, context: Context): Promise<Result<void, string>> {
  const { name, servers, from, place, registry } = job;
  const { output, programs } = context;
  const { signal } = longWork(context);
  if (servers === undefined)
    return err(
      `there is no folder ${join(name, 'server')} here. For a new cluster, name its servers too, as in kapacitor-1 kapacitor-2 kapacitor-3`,
    );

  output.text(`The cluster ${name} gets ${counted(servers.length, 'server')}: ${servers.join(', ')}.`);
  const interview = openInterview(job, context);
  const named = await confirmName({ name, servers }, interview);
  if (!named.ok) return named;

  const former = registry.find(name);
  const certificates = await firstCertificates({ name, servers }, former, interview);
  if (!certificates.ok) return certificates;

  const takeover = from === undefined ? ok(null) : readOldConfig(from, output);
  if (!takeover.ok) return takeover;

  const planned = await planCluster({ name, servers, takeover: takeover.value, place }, interview);
  if (!planned.ok) return planned;
  if (signal.aborted) return err(cancelled);

  const { config, adminPassword } = planned.value;
  const load = loadFolder(planned.value.load, programs.resources);
  const files = {
    ...managedFiles(config, certificates.value, servers),
    ...Object.fromEntries(Object.entries(load.files).map(([path, text]) => [`server/load/${path}`, text])),
    'server/install.sh': readTextFile(fs, join(programs.resources, 'setup/install.sh')).text,
  };

  const created = await createFolder(name, { files, adminPassword }, programs);
  if (!created.ok) return created;
  for (const warning of [...created.value, ...certificates.value.warnings]) interview.warn(warning);

  const packages = await addPackages(name, programs);
  if (!packages.ok) return packages;
  if (packages.value === 'missing') interview.warn(packageAdvice);

  if (interview.ask !== null) output.text('');
  if (takeover.value !== null) reportTakeover(takeover.value, servers, output);

  const contents = [counted(load.ruleCount, 'rule'), counted(load.handlerCount, 'handler')];
  if (packages.value !== 'missing') contents.push('the package');
  output.text(`Wrote ${join(name, 'server')}, with ${inList(contents)}.`);

  const formerServers = former?.urls.map(hostOf) ?? [];
  const saved = await saveConnection(registry, { name, ca: certificates.value.ca, servers, formerServers });
  if (!saved.ok) return saved;

  output.text(`Saved the connection ${name}.`);
  output.event({ event: 'set-up', dir: name, servers, changed: true, hasPackage: packages.value !== 'missing' });
  return ok(undefined);
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function openInterview({ isConfirmed }: SetupOrder, { variables, output, interrupted }: Context): Interview {
  const cancellation = interrupted.then(() => null);
  const askUser: Interview['ask'] = (prompt, isSecret) => Promise.race([cancellation, ask(prompt, isSecret)]);

  return { variables, ask: process.stdin.isTTY && !isConfirmed ? askUser : null, warn: (text) => warn(text, output) };
}

function warn(message: string, output: Output): void {
  output.trouble(`warning: ${message}`);
  output.event({ event: 'warning', message });
}

function readOldConfig(file: string, output: Output): Result<Takeover, string> {
  const text = readGivenFile(file);
  const takeover = text.ok ? readTakeover(text.value) : text;
  if (!takeover.ok) return err(`${file}: ${takeover.error}`);

  for (const warning of takeover.value.warnings) warn(`${file}: ${warning}`, output);
  return takeover;
}

function reportTakeover(takeover: Takeover, servers: readonly string[], output: Output): void {
  const { influxes, blocks, omitted, neededFiles } = takeover;
  const localOptions = servers.every(isLoopback) ? [] : takeover.localOptions;
  const taken = [...new Set([...influxes.map(() => 'influxdb'), ...blocks.map(({ section }) => section)])];
  output.event({ event: 'taken-over', taken, omitted, neededFiles, localOptions });

  const lists = {
    'Took over': taken.map((section) => `[${section}]`),
    'Left out': omitted.map((section) => `[${section}]`),
    'Every server needs these files': neededFiles,
    'Every server needs its own service for these loopback addresses': localOptions,
  };
  for (const [title, items] of Object.entries(lists)) {
    if (items.length > 0) output.text(`${title}: ${items.join(', ')}`);
  }
}

/** Changes only what follows the servers' names and the calendar. It asks nothing, and reads none of the variables. */
async function bringUpToDate(job: SetupJob, folder: SavedFolder, context: Context): Promise<Result<void, string>> {
  const { name, servers = folder.servers, registry } = job;
  const { output, programs } = context;

  const former = registry.find(name);
  if (former !== undefined && !belongsTo(former, folder)) return err(nameIsTaken(name));

  const flags = checkRepeatedFlags(job, openInterview(job, context));
  if (!flags.ok) return flags;

  const config = withServers(folder.config, { before: folder.servers, now: servers });
  if (!config.ok) return err(`${join(name, folderPaths.config)}: ${config.error}`);

  const certificates = await renewCertificates(folder.pems, servers, Date.now());
  if (!certificates.ok) return err(`${name}: ${certificates.error}`);

  const { ca, cert, warnings } = certificates.value;
  const formerCa = former?.ca ?? folder.pems.ca;
  for (const warning of warnings) warn(warning, output);
  if (formerCa !== ca) warn(newCaAdvice, output);

  // The connection comes first, because only the folder's old list says which servers have gone.
  const saved = await saveConnection(registry, { name, ca, servers, formerServers: folder.servers });
  if (!saved.ok) return saved;

  const changedFiles = await updateFolder(name, managedFiles(config.value, certificates.value, servers));
  if (!changedFiles.ok) return changedFiles;

  const packages = await addPackages(name, programs);
  if (!packages.ok) return packages;
  if (packages.value === 'missing') warn(packageAdvice, output);

  const isRenewed = cert !== folder.pems.cert;
  output.text(`Kept the settings, rules and handlers in ${join(name, 'server')}. To change them, edit those files.`);
  output.text(
    `${isRenewed ? 'Renewed' : 'Kept'} the certificate for ${servers.join(', ')}. It is valid until ${expiryDay(cert)}.`,
  );
  if (packages.value === 'added') output.text('Added the package.');
  if (saved.value) output.text(`Saved the connection ${name}.`);

  const changed = changedFiles.value.length > 0 || packages.value === 'added' || saved.value;
  output.event({ event: 'set-up', dir: name, servers, changed, hasPackage: packages.value !== 'missing' });
  return ok(undefined);
}
