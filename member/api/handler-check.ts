/**
 * `GET /cluster/handler-checks`: whether a member's configuration lets a kind of handler send
 * (verdict.md#routes-for-the-app).
 *
 * `entry` is the handler's endpoint, workspace, cluster or broker, or empty for the default. In the answer, `problem`
 * is null, or the reason why it can't send. `gaps` says which settings a handler may need and the service lacks, as in
 * `{"to": "is empty"}`. It is null if a lab's inbox takes the alerts. `globals` lists the kinds of handlers that the
 * configuration adds to every alert.
 */

export const handlerChecksPath = '/cluster/handler-checks';

/** For each kind of handler, the option with which it chooses an entry of its service's section. */
export const choosingOptions: Readonly<Record<string, string>> = {
  slack: 'workspace',
  discord: 'workspace',
  kafka: 'cluster',
  mqtt: 'broker-name',
  post: 'endpoint',
};
