/**
 * `kapacitor-lab import`: copies tasks, templates, handlers and alert services from a running Kapacitor into a lab, a remote member or a whole cluster.
 */
import { ping } from '../../../member/api/routes/server.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { ApiClient } from '../../../member/api/client.ts';
import { agentFor, loginHeaders } from '../../connections/access.ts';
import { proxyDetour } from '../../connections/proxy-detour.ts';
import { pagesText, readSharing } from '../../deploy/server/script-sharing.ts';
import { connectControl } from '../../host/control/control-client.ts';
import { copyDefinitions, type CopyTarget } from '../../deploy/write/copy.ts';
import { withFluxTasks } from '../../deploy/server/flux-tasks.ts';
import { readDefinitions, type Definitions } from '../../deploy/server/definitions.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { withoutSecrets } from '../../deploy/secrets.ts';
import { leftBehind, readServices, usedIn } from '../../connections/alert-services.ts';
import { fromAnyMember } from '../../connections/read-connection.ts';
import { checkTerminalRules } from '../../connections/terminal-rules.ts';
import { readInfluxSections } from '../../connections/used-influx.ts';
import { carriedText, carryAlerts, fetchInlineTasks } from '../../deploy/write/import-alerts.ts';
import { namedCluster, type NamedCluster } from '../arguments/cluster-argument.ts';
import { resolveOneOfTwo, withLogin } from '../targets/cluster-target.ts';
import { command, longWork, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { clusterHelp, inLab, skipVerifyFlag } from '../arguments/common-options.ts';
import { printList, printCopySummary, type SummaryItem } from './copy-summary.ts';
import { importServices, type ImportedServices } from './import-services.ts';
import { findLabDir } from '../targets/lab-client.ts';
import { flag, orNull, valued, type Variables } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';
import { askToConfirm, openCluster } from '../targets/whole-cluster.ts';

const syntax = defineSyntax({
  name: 'import',
  words: '--from CLUSTER',
  text: 'Copy tasks, templates, topic handlers and alert services from a running Kapacitor into a lab.',
  more: [
    clusterHelp,
    'An address may have a login, as in http://user:password@host:9092.',
    'If --to lacks a login, it gets KAPACITOR_PASSWORD, and an address also KAPACITOR_USERNAME. --from never gets them.',
    'From then on, the lab sends all its alerts to its own inbox, whatever their handlers say.',
    'Lists what could not be copied and why, and then exits with status 1.',
    'Names the configuration that it leaves behind and, with --to, the secrets that you must enter again.',
    'With --to, it also carries the open alerts across, so that they do not page again.',
    'Before it copies, it says how often each alert will page.',
    'One address in --to means that member alone. Several addresses, a saved connection or --all-members mean every member of the cluster.',
  ],
  options: {
    from: valued(
      'from',
      'CLUSTER',
      'the cluster to copy from; it is only read',
      (text, name) => namedCluster(name, [text]),
      null,
    ),
    to: orNull('to', 'CLUSTER', 'copy into this member or cluster instead of a lab; its new tasks stay disabled'),
    fillsAll: flag('all-members', 'also fill the other members of the one that --to names'),
    skipsUnreachable: flag('skip-unreachable', 'fill a cluster without the members that do not answer'),
    replaces: flag('replace', 'replace existing definitions with the same name'),
    isConfirmed: flag('yes', 'ask nothing, not even for a production cluster'),
    skipVerify: skipVerifyFlag,
    ...inLab,
  },
  mostWords: 0,
  read(_words, { from, to, dir, skipVerify, fillsAll }, variables) {
    if (from === null) return err('import needs a cluster, as in kapacitor-lab import --from http://localhost:9092');
    if (to !== null && dir !== null)
      return err('import takes --dir DIR (into that lab) or --to ADDRESS (into that member), not both');
    if (to === null && fillsAll) return err('--all-members needs --to, with the address of one member');

    const target = to === null ? ok(null) : parseTarget(to, { skipVerify, fillsAll }, variables);
    return target.ok ? ok({ from, to: target.value }) : target;
  },
});

type ImportOrder = OrderOf<typeof syntax>;
export const importCommand = command({ ...syntax, run: runImport });

type Targets = readonly [CopyTarget, ...CopyTarget[]];

/** The command, with the source's member that has answered, and the members to fill. Null stands for a lab. */
type Import = Omit<ImportOrder, 'from' | 'to'> & { readonly from: ApiClient; readonly to: Targets | null };

/** Copies the source's definitions into a lab, a member or a cluster. Returns the exit code: 0 if that now has them all. */
export async function runImport(order: ImportOrder, context: Context): Promise<number> {
  const { to } = order;
  if (to === null) return importInto(null, order, context);
  if (to instanceof ApiClient) return importIntoMember(to, order, context);
  return importIntoCluster(to, order, context);
}

async function importIntoMember(api: ApiClient, order: ImportOrder, context: Context): Promise<number> {
  const { output, variables } = context;
  const productionName = await checkTerminalRules(api, variables);
  if (!productionName.ok) return refuse(productionName.error, output);

  const hasAgreed = await confirmImport(productionName.value, order, context);
  if (!hasAgreed) return refuse('nothing was copied', output);

  return importInto([{ name: api.shown, api }], order, context);
}

async function importIntoCluster(to: NamedCluster, order: ImportOrder, context: Context): Promise<number> {
  const { home, output, variables } = context;
  const target = await resolveOneOfTwo({ ...order, cluster: to }, variables, home);
  if (!target.ok) return refuse(target.error, output);

  const cluster = await openCluster(target.value, { ...order, changes: true }, context);
  if (!cluster.ok) return refuse(cluster.error, output);

  try {
    const { reached, away, isCluster, productionName } = cluster.value;
    const [first, ...others] = reached;
    if (first === undefined || (others.length > 0 && !isCluster))
      return refuse('the servers in --to are not one cluster, so each would page; join them first', output);

    const hasAgreed = await confirmImport(productionName, order, context);
    if (!hasAgreed) return refuse('nothing was copied', output);

    const code = await importInto([first, ...others], order, context);
    for (const { problem } of away) output.trouble(`import again once every member is back. ${problem}`);
    return away.length === 0 ? code : 1;
  } finally {
    cluster.value.close();
  }
}

/** Returns whether the import may go on. Only a production cluster needs the user's confirmation. */
async function confirmImport(
  productionName: string | null,
  { isConfirmed }: ImportOrder,
  { interrupted }: Context,
): Promise<boolean> {
  if (productionName === null || isConfirmed) return true;

  const hasAgreed = await Promise.race([askToConfirm(productionName, 'import'), interrupted]);
  return hasAgreed === true;
}

/** Reads the definitions from the first member of the source that answers, and imports them. */
async function importInto(to: Import['to'], order: ImportOrder, context: Context): Promise<number> {
  const { home, output } = context;
  const source = await resolveOneOfTwo({ ...order, cluster: order.from }, {}, home);
  if (!source.ok) return refuse(source.error, output);

  const { signal, onProgress } = longWork(context);
  const code = await fromAnyMember(source.value.settings, source.value.secrets, async (from) => {
    const basic = await readDefinitions(from, signal, onProgress);
    const definitions = await withFluxTasks(basic, from);
    if (!definitions.ok) return definitions;

    const exitCode = await importAll(definitions.value, { ...order, from, to }, context, signal);
    return ok(exitCode);
  });
  return code.ok ? code.value : refuse(`${code.error}; nothing was copied`, output);
}

async function importAll(
  definitions: Definitions,
  order: Import,
  context: Context,
  signal: AbortSignal,
): Promise<number> {
  const { output } = context;
  const { from, to } = order;
  const isLab = to === null;
  const { templates, tasks, handlers, unreadable } = definitions;
  const services = await readServices(from, !isLab);

  if ([templates, tasks, handlers, unreadable, usedIn(services)].every(({ length }) => length === 0)) {
    const left = leftBehind(services);
    output.event({ event: 'imported', items: 0, failed: 0, secretsRemoved: [], secretsToEnter: [], leftBehind: left });
    output.text(`${from.shown} has no templates, tasks or topic handlers.`);
    printList('Configuration that was left behind', left, output);
    return 0;
  }

  const targets = isLab ? await prepareLab(order, context) : await printPages(from, to, output);
  if (!targets.ok) return refuse(targets.error, output);

  // Secrets are stripped when importing into a lab. They are kept when importing into a remote member, because that
  // member is meant to replace the source Kapacitor.
  const clean = isLab ? withoutSecrets(definitions) : { definitions, removed: [] };

  const items: SummaryItem[] = [];
  const onItem = (item: SummaryItem): void => {
    items.push(item);
    output.event({ event: 'import', ...item });
    output.progress(`Copied ${items.length} definitions`);
  };

  // When a task is defined, it looks up its endpoints and the services with `global = true`.
  const configured = await importServices(services, targets.value, isLab);
  configured.items.forEach(onItem);
  const secretsRemoved = isLab ? [...clean.removed, ...configured.secrets] : [];
  const secretsToEnter = isLab ? [] : configured.secrets;

  const copied = await copyDefinitions(clean.definitions, {
    targets: targets.value,
    replaces: order.replaces,
    isLab,
    signal,
    onItem,
  });
  if (items.length > 0) {
    printCopySummary(items, secretsRemoved, output);
    printConfiguration({ ...configured, secrets: secretsToEnter }, targets.value, output);
  }
  if (!copied.ok) {
    const next = items.length === 0 ? 'nothing was copied' : 'run the same command again to copy the rest';
    return refuse(`${copied.error}; ${next}`, output);
  }

  const failures = items.filter(({ outcome }) => outcome === 'failed');
  const missing = new Set(failures.flatMap(({ kind, id }) => (kind === 'task' ? [id] : [])));
  const present = tasks.filter(({ id }) => !missing.has(id));
  const next = await prepareTakeover(order, present, output);
  if (!next.ok) return refuse(next.error, output);

  const summary = { items: items.length, failed: failures.length, secretsRemoved, secretsToEnter };
  output.event({ event: 'imported', ...summary, leftBehind: configured.leftBehind });
  if (next.value !== '') output.block(next.value);
  return failures.length === 0 ? 0 : 1;
}

/** Says how often each alert will page, and returns the targets. */
async function printPages(from: ApiClient, to: Targets, output: Output): Promise<Result<Targets, string>> {
  const inline = await fetchInlineTasks(from);
  if (!inline.ok) return err(`${inline.error}; nothing was copied`);

  const reached = await to[0].api.send(ping);
  if (!reached.ok && reached.error.code === 'unreachable') return err(`${reached.error.message}; nothing was copied`);

  const sharing = await readSharing(to);
  if (!sharing.ok) return err(`${sharing.error}; nothing was copied`);

  output.event({ event: 'pages', inline: inline.value, ...sharing.value });
  output.block(`${pagesText(sharing.value, inline.value)}\n`);
  return ok(to);
}

/** Redirects all of a running lab's alerts to its inbox from now on, and returns the lab's members. */
async function prepareLab(order: Import, context: Context): Promise<Result<Targets, string>> {
  const dir = await findLabDir(order, context);
  const advice = 'start it with kapacitor-lab up, then import again';
  if (dir === null)
    return err('no lab is chosen; start one with kapacitor-lab up, or name one with --lab, then import again');

  const client = await connectControl(dir);
  if (client === null) return err(`no lab is running in ${dir}; ${advice}`);

  const influx = await readInfluxSections(order.from);
  if (!influx.ok) {
    client.close();
    return err(`${influx.error}; nothing was copied`);
  }

  const answer = await client.bridge.request('lab.prepareImport', { from: order.from.shown, influx: influx.value });
  client.close();
  if (!answer.ok) return err(answer.error.message);

  const { members } = answer.value;
  const targets: CopyTarget[] = [];
  for (const { name, api } of members) {
    const reached = retryingClient(api);
    if (!reached.ok) return err(`${name}: ${reached.error}`);
    targets.push({ name, api: reached.value });
  }

  const [first, ...others] = targets;
  return first === undefined ? err('this lab has no members') : ok([first, ...others]);
}

function printConfiguration({ secrets, leftBehind: left }: ImportedServices, targets: Targets, output: Output): void {
  printList('Configuration that was left behind', left, output);
  printList("Kapacitor doesn't give out these secrets. Enter them again before you enable the tasks", secrets, output);
  if (secrets.length === 0) return;

  for (const { api } of targets)
    output.text(`Use Chronograf, or send {"set":{"OPTION":"…"}} to ${api.shown}/kapacitor/v1/config/SECTION/NAME.`);
}

/** Carries the open alerts to each member. Returns what follows for the user. */
async function prepareTakeover(
  { from, to }: Import,
  copied: Definitions['tasks'],
  output: Output,
): Promise<Result<string, string>> {
  if (to === null) return ok('\nFrom now on all alerts from this lab go to its inbox, whatever their handlers say.');
  if (copied.length === 0) return ok('');

  const texts = new Set<string>();
  const commands: string[] = [];
  const ids = copied.map(({ id }) => id);

  for (const { api } of to) {
    output.progress(`Carrying the open alerts to ${api.shown}`);
    const carried = await carryAlerts(from, api, ids);
    if (!carried.ok) return err(`the open alerts were not carried: ${carried.error}; run the same command again`);

    output.event({ event: 'carried', ...carried.value, member: api.shown });
    texts.add(carriedText(carried.value));

    const running = new Set(carried.value.running);
    const waiting = copied.filter(({ id, status }) => status === 'enabled' && !running.has(id)).map(({ id }) => id);
    if (waiting.length > 0) commands.push(`\n  kapacitor -url ${api.shown} enable ${waiting.join(' ')}`);
  }

  const carriedSummary = [...texts].join('\n');
  if (commands.length === 0) return ok(carriedSummary);

  const start = `\n\nThe copied tasks are disabled, so that nobody gets an alert twice. Stop ${from.shown}, then start them:`;
  return ok(carriedSummary + start + commands.join(''));
}

/** Parses `--to` into a client for one member, or into a cluster whose members are yet to be found. */
function parseTarget(
  text: string,
  { skipVerify, fillsAll }: Readonly<Record<'skipVerify' | 'fillsAll', boolean>>,
  variables: Variables,
): Result<ApiClient | NamedCluster, string> {
  const named = namedCluster('--to', [text]);
  if (!named.ok) return named;

  const [address, other] = 'addresses' in named.value ? named.value.addresses : [];
  if (address === undefined || other !== undefined || fillsAll) return named;

  const { url, user, password } = withLogin(address, variables);
  const headers = loginHeaders({ login: user === null ? 'none' : 'password', user }, { password });
  const detour = proxyDetour(url);
  if (!detour.ok) return detour;

  const agent = agentFor(url, { ca: null, certificate: null, skipVerify }, detour.value);
  return retryingClient(url, { agent, headers });
}
