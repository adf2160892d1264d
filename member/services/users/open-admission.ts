/**
 * Decides who may use the API, based on the configuration (rule D27). When `[http] auth-enabled` is off, no credentials
 * are required, and the API server keeps other computers out.
 */
import { join } from 'node:path';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { MemberConfig } from '../../config/config.ts';
import type { Logger } from '../../io/log/log.ts';
import type { HttpSender } from '../../io/senders/http-sender.ts';
import type { EnduringStore } from '../../io/store/enduring-store.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import { createAdmission, type Admission } from './admission.ts';
import { openMetaService } from './meta-service.ts';
import { SharedLogins, type LoginsMember } from './shared-logins.ts';
import { openSubscriptionTokens, type SubscriptionTokens } from '../../io/logins/subscription-tokens.ts';
import { UserAccounts } from './user-accounts.ts';
import { noteJoinAhead, UserCopy, type UserPeers } from './user-copy.ts';
import { openUserFile } from './user-file.ts';
import type { UserSource } from './user-source.ts';
import { systemClock } from '../../io/clock/system-clock.ts';

/** Everything that decides who may use a running member. */
export interface Access {
  /** Undefined if no credentials are required. */
  readonly admit: Admission | undefined;
  readonly tokens: SubscriptionTokens | undefined;
  /** Null if the users come from a meta service. */
  readonly accounts: UserAccounts | null;
  readonly logins: SharedLogins;
  readonly copy: UserCopy;
  /** Whether a proxy may name the page's visitors, who then need not be users. */
  readonly hasSignOn: boolean;
}

interface Needs {
  readonly config: MemberConfig;
  readonly store: DurableStore;
  readonly sender: HttpSender;
  readonly logger: Logger;
}

/** What can fail is opened before the member starts. Call the result once it has. */
export async function openAdmission(
  needs: Needs,
): Promise<Result<(member: LoginsMember & { readonly setups: UserPeers }, store: EnduringStore) => Access, string>> {
  const { config, logger } = needs;
  const { http, auth } = config;
  const users = http['auth-enabled'] ? openUsers(needs) : ok('anybody' as const);
  if (!users.ok) return users;
  const tokens = http['auth-enabled'] ? await openSubscriptionTokens(needs.store) : ok(undefined);
  if (!tokens.ok) return tokens;
  const noted = http['auth-enabled'] ? await noteJoinAhead(needs.store) : ok(undefined);
  if (!noted.ok) return noted;
  const intended = config.cluster['intended-differences'];
  return ok((member, store) => {
    const { wallMs, nowMs } = systemClock;
    const accounts: UserAccounts | null = usesMetaService(config)
      ? null
      : new UserAccounts(usersFile(config), bcryptCost(config), (name) => logins.removedMs(name));
    const logins: SharedLogins = new SharedLogins({
      member,
      store,
      users: users.value,
      intended,
      accounts,
      wallMs,
      logger,
    });
    const admit =
      tokens.value &&
      createAdmission({
        users: logins.source(),
        tokens: tokens.value,
        sharedSecret: http['shared-secret'],
        cacheExpirationMs: Number(auth['cache-expiration'] / 1_000_000n),
        bcryptCost: bcryptCost(config),
        logger,
        wallMs,
        nowMs,
      });
    const copy = new UserCopy({ peers: member.setups, store, logins, accounts, intended, logger });
    return { admit, tokens: tokens.value, accounts, logins, copy, hasSignOn: http['page-proxy-header'] !== '' };
  });
}

/**
 * The path of the file that lists the users. The file is not used if the users come from an InfluxDB Enterprise meta
 * service.
 */
function usersFile({ auth, data_dir: dataDir }: MemberConfig): string {
  return auth['users-file'] === '' ? join(dataDir, 'users.json') : auth['users-file'];
}

/** The configured bcrypt cost. Zero selects the default, as in 1.5.4. */
function bcryptCost({ auth }: MemberConfig): number {
  return auth['bcrypt-cost'] === 0 ? 10 : auth['bcrypt-cost'];
}

function usesMetaService({ auth }: MemberConfig): boolean {
  return auth.enabled && auth['meta-addr'] !== '';
}

export function fileAccountsOf(config: MemberConfig): UserAccounts {
  return new UserAccounts(usersFile(config), bcryptCost(config));
}

function openUsers({ config, sender, logger }: Needs): Result<UserSource | 'anybody', string> {
  const { auth } = config;
  if (auth['accept-any-user']) {
    logger.error('every name with any password may use the API', ['option', '[auth] accept-any-user']);
    return ok('anybody');
  }
  if (usesMetaService(config)) {
    const { 'meta-ca': ca, 'meta-cert': cert, 'meta-key': key, 'meta-insecure-skip-verify': isInsecure } = auth;
    const tls = { ca, cert, key, isInsecure };
    const { 'meta-addr': address, 'meta-use-tls': usesTls } = auth;
    return openMetaService(
      {
        address,
        usesTls,
        tls,
        username: auth['meta-username'],
        password: auth['meta-password'],
        sharedSecret: auth['meta-internal-shared-secret'],
      },
      sender,
    );
  }
  const path = usersFile(config);
  const users = openUserFile(path, logger);
  if (!users.ok) return err(`[auth] users-file: ${users.error}`);
  if (users.value.list().users.length === 0) {
    logger.error(
      'nobody can use the API: [http] auth-enabled is on, and there are no users. Create one with this command',
      ['command', 'kapacitord user add NAME'],
      ['file', path],
    );
  }
  return users;
}
