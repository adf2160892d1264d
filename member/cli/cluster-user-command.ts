/** `kapacitorctl user` changes a user on every member, and says which members have confirmed (rule D27). */
import { randomUUID } from 'node:crypto';
import { basePath, clusterPath } from '../api/paths.ts';
import type { ClusterBody } from '../api/routes/cluster.ts';
import { option } from '../base/commands/command-help.ts';
import { grouped } from '../base/values/grouped.ts';
import { permissionWords, type User } from '../services/users/permissions.ts';
import { refuse, type Call, type Connection, type Reply } from './client/connection.ts';
import type { Command, CommandContext } from './client/context.ts';
import { badArguments, exit, failed, Failure } from './client/failure.ts';
import { flagsOf, parseFlags } from './client/flags.ts';
import { fitted, table } from './client/format.ts';
import { objectsOf, textOf, type JsonObject, type Lenient } from './client/shape.ts';
import { warn } from './client/warn.ts';
import { readPassword, readPermissions, warnOfEverything, warnOfShort } from './user-input.ts';

const actions = ['list', 'add', 'password', 'permissions', 'remove', 'logout'];
const options = [
  option('permissions', 'LIST', 'for add and permissions: what the user may do; see kapacitord help user'),
];
const timeoutMs = 20_000;
const seeList = 'check the spelling with: kapacitorctl user list';

export const clusterUserCommand: Command = {
  words: 'list | add NAME | password NAME | permissions NAME | remove NAME | logout NAME',
  text: 'Lists, adds, changes or removes a user on all members.',
  more: [
    'user list               Shows who may do what on which members, and the names that were removed.',
    'user add NAME           Prompts for the password, or reads it from standard input. ' +
      'If only some members have the user, they get this password and these permissions too.',
    "user password NAME      Sets a new password, and ends the user's logins to the on-call page.",
    'user permissions NAME   Replaces the permissions with those of -permissions.',
    'user remove NAME        Also reaches a member that is away or is restored from a backup, once it has contact.',
    "user logout NAME        Only ends the user's logins to the on-call page.",
    '',
    'It calls the API of each member with your login, and fails with the names of those that have not confirmed.',
  ],
  options,
  choices: actions,
  async run(context, args) {
    const { words, text } = parseFlags(args, flagsOf(options), { interleaved: true });
    const [action = '', name = '', ...surplus] = words;
    const list = text.get('permissions');
    if (!actions.includes(action))
      throw badArguments(`unknown subcommand ${JSON.stringify(action)}: it must be one of ${actions.join(', ')}`);
    if ((action === 'list') !== (name === '') || surplus.length > 0)
      throw badArguments(`user ${action} takes ${action === 'list' ? 'no' : 'one'} name`);
    if (list === undefined && action === 'permissions') throw badArguments('user permissions needs -permissions');
    if (list !== undefined && action !== 'add' && action !== 'permissions')
      throw badArguments('-permissions can only be used with user add and user permissions');
    const granted = { type: 'normal', permissions: wordsOf(readPermissions(list, exit.badArguments)) };
    const job = {
      context,
      name,
      path: `${basePath}/users/${encodeURIComponent(name)}`,
      members: await membersOf(context),
    };
    if (action === 'list') return listUsers(job);
    if (action === 'remove') return remove(job);
    if (action === 'logout') return logOut(job);
    if (action === 'permissions') return change(job, `Changed the permissions of ${name}`, granted);
    if (action === 'add') return add(job, granted, list);
    const secret = await newPassword(name);
    return change(job, `Changed the password of ${name}`, secret).then(() => warnOfShort(secret.password));
  },
};

interface Member {
  readonly id: string;
  readonly api: string;
  readonly isCalled: boolean;
  readonly connection: Connection;
}

interface Job {
  readonly context: CommandContext;
  readonly name: string;
  /** The user's path in the API. */
  readonly path: string;
  readonly members: readonly Member[];
}

async function membersOf({ connection }: CommandContext): Promise<readonly Member[]> {
  const view: Lenient<ClusterBody> = await connection.json('GET', clusterPath);
  return objectsOf(view['members']).map((member) => {
    const [id, api] = [textOf(member, 'id'), textOf(member, 'api')];
    const isCalled = id === view['member-id'];
    return { id, api, isCalled, connection: isCalled ? connection : connection.at(api) };
  });
}

async function listUsers({ context, members }: Job): Promise<void> {
  const entries: { readonly name: string; readonly granted: string; readonly member: Member }[] = [];
  const problems = await onEach(members, async (member) => {
    const reply = await call(member, {
      method: 'GET',
      path: `${basePath}/users`,
      query: { view: 'full', limit: '-1' },
    });
    const { users, removed = [] } = member.connection.objectIn(reply, 'GET /users');
    for (const user of objectsOf(users)) entries.push({ name: textOf(user, 'name'), granted: grantedTo(user), member });
    for (const name of [removed].flat()) entries.push({ name: String(name), granted: '(removed)', member });
  });
  const rows = [...grouped(entries, ({ name, granted }) => `${name}\n${granted}`)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, own]) => [
      ...key.split('\n'),
      own.length === members.length ? 'all' : namesOf(own.map(({ member }) => member)),
    ]);
  if (problems.size < members.length)
    context.out(table({ Name: fitted({ gap: 2 }), Permissions: fitted({ gap: 2 }), Members: fitted() }, rows));
  if (problems.size > 0) throw failed(`these members have not listed their users: ${reasonsOf(problems)}`);
}

function grantedTo({ granted }: JsonObject): string {
  if (!Array.isArray(granted)) return '(unknown)';
  return granted.map(String).sort().join() || '(none)';
}

async function add(job: Job, granted: object, list: string | undefined): Promise<void> {
  const { name, path, members } = job;
  const holders = new Set<Member>();
  const problems = await onEach(members, async (member) => {
    const reply = await call(member, { method: 'GET', path }, 404);
    if (reply.status !== 404) holders.add(member);
  });
  const reached = members.filter((member) => !problems.has(member));
  if (reached.length === 0) return report(job, '', problems, '');
  if (reached.every((member) => holders.has(member))) {
    const where =
      problems.size === 0 ? 'all members' : `${namesOf(reached)}, and ${namesOf([...problems.keys()])} did not answer`;
    throw failed(`the user ${name} already exists on ${where}; see: kapacitorctl user password`);
  }
  const json = { name, ...granted, ...(await newPassword(name)) };
  const later = await onEach(reached, (member) =>
    call(
      member,
      holders.has(member) ? { method: 'PATCH', path, json } : { method: 'POST', path: `${basePath}/users`, json },
    ),
  );
  if (later.size < reached.length) {
    warnOfEverything(name, list);
    warnOfShort(json.password);
  }
  const replaced = [...holders].filter((member) => !later.has(member));
  if (replaced.length > 0)
    job.context.out(`Replaced the password and the permissions of ${name} on ${namesOf(replaced)}.\n`);
  return report(job, `Added ${name}`, new Map([...problems, ...later]), 'Repeat the command when they can.');
}

async function change(job: Job, done: string, json: object): Promise<void> {
  let lacking = 0;
  const problems = await onEach(job.members, async (member) => {
    const reply = await call(member, { method: 'PATCH', path: job.path, json }, 404);
    if (reply.status === 404) lacking++;
    refuse(reply);
  });
  if (lacking === job.members.length)
    throw failed(`no member has a user ${job.name}, so nothing was changed; ${seeList}`);
  report(job, done, problems, 'They keep what they had, so repeat the command.');
}

async function remove(job: Job): Promise<void> {
  const { name, path } = job;
  const { problems, answers } = await spread(job, { method: 'DELETE', path, query: { members: 'all' } });
  const isShared = answers.some((answer) => 'confirmed' in answer);
  const remedy = isShared ? `They remove ${name} as soon as they have contact.` : 'Repeat the command when they can.';
  if (answers.some((answer) => (answer['was-user'] ?? answer['was-known']) !== false))
    return report(job, `Removed ${name}`, problems, remedy);
  const isRepeated = answers.some((answer) => answer['was-known'] === true);
  const through = hasSignOn(answers) ? ', also from the single sign-on,' : '';
  report(
    job,
    `Found no user ${name}. This exact name ${isRepeated ? 'was already' : 'is now'} refused${through}`,
    problems,
    remedy,
  );
  if (hasSignOn(answers)) warn("the members can't check that name. Compare it with user= in their audit lines");
  else if (!isRepeated) throw failed(`no member has a user ${name}, so nobody has lost access; ${seeList}`);
}

async function logOut(job: Job): Promise<void> {
  const { name, path } = job;
  const { problems, answers } = await spread(job, { method: 'POST', path: `${path}/logout` });
  const signOn = `a login through the single sign-on goes on. End it there, or run: kapacitorctl user remove ${name}`;
  if (hasSignOn(answers)) warn(signOn);
  // It is no failure, because a script may log somebody out after removing them.
  if (problems.size === 0 && answers.every((answer) => answer['was-user'] === false))
    return warn(`no member has a user ${name}, so no present user was logged out; ${seeList}`);
  report(job, `Logged ${name} out`, problems, 'They follow as soon as they have contact.');
}

const hasSignOn = (answers: readonly JsonObject[]): boolean => answers.some((answer) => answer['has-sign-on'] === true);

/**
 * For a change that the members pass on themselves. Only those that haven't confirmed it to the called member are
 * called too, so admins can even remove their own login.
 */
async function spread({ members }: Job, request: Call) {
  const answers: ReturnType<Connection['objectIn']>[] = [];
  const ask = async (member: Member): Promise<void> =>
    void answers.push(member.connection.objectIn(await call(member, request), `${request.method} ${request.path}`));
  const isConfirmed = ({ id }: Member): boolean => answers.some(({ confirmed }) => [confirmed].flat().includes(id));
  await Promise.all(members.filter(({ isCalled }) => isCalled).map(ask));
  const problems = await onEach(
    members.filter((member) => !member.isCalled && !isConfirmed(member)),
    ask,
  );
  return { answers, problems: new Map([...problems].filter(([member]) => !isConfirmed(member))) };
}

/** @throws Failure unless the status means success, or is `expected`. */
async function call({ connection }: Member, request: Call, expected?: number): Promise<Reply> {
  const reply = await connection.call({ ...request, timeoutMs });
  if (reply.status !== expected) refuse(reply);
  return reply;
}

/** Returns the reason for each member on which the work has failed. */
async function onEach(
  members: readonly Member[],
  work: (member: Member) => Promise<unknown>,
): Promise<ReadonlyMap<Member, string>> {
  const problems = new Map<Member, string>();
  await Promise.all(
    members.map((member) =>
      work(member).catch((error: unknown) => {
        if (!(error instanceof Failure)) throw error;
        problems.set(member, error.message);
      }),
    ),
  );
  return problems;
}

/** @throws Failure if a member has not confirmed. */
function report({ context, members }: Job, done: string, problems: ReadonlyMap<Member, string>, remedy: string): void {
  const confirmed = members.filter((member) => !problems.has(member));
  if (confirmed.length > 0) context.out(`${done} on ${namesOf(confirmed)}.\n`);
  if (problems.size === 0) return;
  throw failed(`these members have not confirmed: ${reasonsOf(problems)}.${confirmed.length > 0 ? ` ${remedy}` : ''}`);
}

function reasonsOf(problems: ReadonlyMap<Member, string>): string {
  return Array.from(problems, ([{ api }, reason]) => `${api} (${reason})`)
    .sort()
    .join(', ');
}

function namesOf(members: readonly Member[]): string {
  return members
    .map(({ api }) => api)
    .sort()
    .join(', ');
}

/** The ID lets the members notice if one of them has missed this password. */
async function newPassword(name: string): Promise<{ readonly password: string; readonly 'password-id': string }> {
  const password = await readPassword(name);
  // `PATCH` takes an empty password for one that is to stay.
  if (password === '') throw failed('the password must not be empty');
  return { password, 'password-id': randomUUID() };
}

function wordsOf(permissions: User['permissions']): readonly string[] {
  return Object.entries(permissions).flatMap(([scope, names]) =>
    Object.entries(permissionWords).flatMap(([word, own]) =>
      names.includes(own) ? [scope === '' ? word : `${word}:${scope}`] : [],
    ),
  );
}
