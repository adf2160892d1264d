/** How a member logs in to Kafka. */
import { choiceOf, hiddenUntilSet, int, secret, text, type ValuesOf } from '../../base/config/config-fields.ts';
import { declined } from '../../base/rules/declined.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { KafkaLogin } from '../ports.ts';

const mechanisms: ReadonlyMap<string, KafkaLogin['mechanism']> = new Map([
  ['PLAIN', 'plain'],
  ['SCRAM-SHA-256', 'scram-sha-256'],
  ['SCRAM-SHA-512', 'scram-sha-512'],
]);

/** A file may name these, so that the member still starts and sends its other alerts. */
const refusals: ReadonlyMap<string, string> = new Map([
  ['GSSAPI', declined.kerberos],
  ['OAUTHBEARER', declined.oauth],
]);
const supported = choiceOf('', ...mechanisms.keys());

export const saslFields = {
  'sasl-username': text('The user for the brokers. Empty means no login.', '', hiddenUntilSet),
  'sasl-password': secret('The password of that user.', '', hiddenUntilSet),
  'sasl-mechanism': text('How to log in. Empty means `PLAIN`, which needs `use-ssl` to hide the password.', '', {
    ...hiddenUntilSet,
    ...supported,
    check: (name) => (refusals.has(name) ? null : (supported.check?.(name) ?? null)),
  }),
  'sasl-version': int('Has no effect here. The member asks the broker for its version.', 0, hiddenUntilSet),
} as const;

/** Null means no login. */
export function loginOf(cluster: ValuesOf<typeof saslFields>): Result<KafkaLogin | null, string> {
  const { 'sasl-username': username, 'sasl-password': password, 'sasl-mechanism': name } = cluster;
  const refusal = refusals.get(name);
  if (refusal !== undefined) return err(refusal);
  return ok(username === '' && name === '' ? null : { mechanism: mechanisms.get(name) ?? 'plain', username, password });
}
