/**
 * Decides who may use the API, based on the configuration (rule D27). When `[http] auth-enabled` is off, no credentials
 * are required.
 */
import { join } from 'node:path';
import { err, ok, type Result } from '../../base/result.ts';
import type { MemberConfig } from '../../config/config.ts';
import type { Logger } from '../log/log.ts';
import type { HttpSender } from '../outgoing/http-sender.ts';
import type { DurableStore } from '../store/lmdb-store.ts';
import { createAdmission, type Admission } from './admission.ts';
import { openMetaService } from './meta-service.ts';
import { openSubscriptionTokens, type SubscriptionTokens } from './subscription-tokens.ts';
import { UserAccounts } from './user-accounts.ts';
import { openUserFile } from './user-file.ts';
import type { UserSource } from './user-source.ts';
import { systemClock } from '../time/system-clock.ts';

export interface Admitting {
  readonly admit: Admission;
  readonly tokens: SubscriptionTokens;
}

interface Needs {
  readonly config: MemberConfig;
  readonly store: DurableStore;
  readonly sender: HttpSender;
  readonly logger: Logger;
}

export async function openAdmission(needs: Needs): Promise<Result<Admitting | undefined, string>> {
  const { http, auth } = needs.config;
  if (!http['auth-enabled']) return ok(undefined);
  const users = openUsers(needs);
  if (!users.ok) return users;
  const tokens = await openSubscriptionTokens(needs.store);
  if (!tokens.ok) return tokens;
  const admit = createAdmission({
    users: users.value,
    tokens: tokens.value,
    sharedSecret: http['shared-secret'],
    cacheExpirationMs: Number(auth['cache-expiration'] / 1_000_000n),
    bcryptCost: bcryptCost(needs.config),
    logger: needs.logger,
    wallMs: systemClock.wallMs,
    nowMs: systemClock.nowMs,
  });
  return ok({ admit, tokens: tokens.value });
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

/** Null if the users come from a meta service. */
export function userAccountsOf(config: MemberConfig): UserAccounts | null {
  return usesMetaService(config) ? null : fileAccountsOf(config);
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
  if (users.value.count() === 0) {
    logger.error(
      'nobody can use the API: [http] auth-enabled is on, and there are no users. Create one with this command',
      ['command', 'kapacitord user add NAME'],
      ['file', path],
    );
  }
  return users;
}
