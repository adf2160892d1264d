/** `kapacitord user` changes the users file of one member, which need not be running. */
import type { OperationError } from '../api/operation-error.ts';
import type { Result } from '../base/errors/result.ts';
import { readConfig } from '../daemon/config-file.ts';
import { fileAccountsOf } from '../services/users/open-admission.ts';
import { Failure } from './client/failure.ts';
import type { ParsedFlags } from './client/flags.ts';
import { warn } from './client/warn.ts';
import { readPassword, readPermissions, shownPermissions, warnOfEverything, warnOfShort } from './user-input.ts';

/** @throws Failure with a one-line reason if the change is not possible. */
export async function changeUsers(
  { text, words }: ParsedFlags,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  const { config } = granted(readConfig({ flags: text, environment }));
  const permissions = text.get('permissions');
  const [action = '', name = '', ...surplus] = words;
  if (!['add', 'password', 'remove', 'list'].includes(action))
    throw new Failure(1, `user: the subcommand must be add, password, remove or list, not ${JSON.stringify(action)}`);
  if (surplus.length > 0 || (action === 'list') !== (name === ''))
    throw new Failure(1, `user ${action} takes ${action === 'list' ? 'no name' : 'one name'}`);
  if (permissions !== undefined && action !== 'add')
    throw new Failure(1, 'user: -permissions can only be used with user add');
  const accounts = fileAccountsOf(config);
  const users = granted(accounts.all());
  if (action === 'list') {
    for (const user of users) process.stdout.write(`${user.name}  ${shownPermissions(user)}\n`);
    return;
  }
  // Names are checked before the user is asked for a password.
  if (action === 'add') {
    const problem = accounts.nameProblem(name);
    if (problem !== null) throw new Failure(1, problem);
    const user = { name, permissions: readPermissions(permissions, 1) };
    const password = await readPassword(name);
    granted(await accounts.add(user, password));
    warnOfEverything(name, permissions);
    warnOfShort(password);
    process.stdout.write(`${name} may use the API: ${shownPermissions(user)}\n`);
    return;
  }
  // A script that removes a user on each member in turn must not fail because the removal has arrived before it.
  if (action !== 'remove' || accounts.removedMs(name) === 0) granted(accounts.find(name));
  if (action === 'remove') {
    granted(await accounts.remove(name));
    const wasUser = users.some((user) => user.name === name);
    process.stdout.write(
      wasUser
        ? `Removed ${name}. This changes no other member; kapacitorctl user remove does.\n`
        : `${name} had been removed before.\n`,
    );
    if (config.http['page-proxy-header'] !== '' && accounts.removedMs(name) === 0)
      warn(`the single sign-on can still let ${name} in. To refuse the name, run kapacitorctl user remove`);
    return;
  }
  const password = await readPassword(name);
  granted(await accounts.change(name, { password }));
  warnOfShort(password);
  process.stdout.write(`Changed the password of ${name}.\n`);
}

function granted<T>(result: Result<T, string | OperationError>): T {
  if (result.ok) return result.value;
  throw new Failure(1, typeof result.error === 'string' ? result.error : result.error.message);
}
