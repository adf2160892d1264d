/** `GET /cluster/handler-checks`: whether a member's configuration lets a kind of handler send (verdict.md#routes-for-the-app). */

export const handlerChecksPath = '/cluster/handler-checks';

/** For each kind of handler, the option with which it chooses an entry of its service's section. */
export const choosingOptions: Readonly<Record<string, string>> = {
  slack: 'workspace',
  discord: 'workspace',
  kafka: 'cluster',
  mqtt: 'broker-name',
  post: 'endpoint',
};
