/** `GET /cluster/handler-checks`: whether a member's configuration lets a kind of handler send (http-api.md#alert-topics). */

export const handlerChecksPath = '/cluster/handler-checks';

/** For each kind of handler, the option with which it chooses an entry of its service's section. */
export const choosingOptions: Readonly<Record<string, string>> = {
  slack: 'workspace',
  discord: 'workspace',
  kafka: 'cluster',
  mqtt: 'broker-name',
  post: 'endpoint',
};

const linkInTemplate = /\{\{[^}]*(?<![\w)])\.Link\b/;

/** Names the first option that only members from 0.4.0 on know. */
export function newerOptionIn(kind: string, options: object | null): string | undefined {
  const newer = ['until-ok', ...(kind === 'post' ? ['body'] : kind === 'group' ? ['ok-wait', 'remind'] : [])];
  const found = Object.keys(options ?? {}).find((key) => newer.includes(key.toLowerCase()));
  const namesRecovered = kind === 'group' && /\{\{[^}]*\.Recovered\b/.test(JSON.stringify(options));
  const [linking] = Object.entries(options ?? {}).find(([, value]) => linkInTemplate.test(JSON.stringify(value))) ?? [];
  return found?.toLowerCase() ?? (namesRecovered ? 'message: .Recovered' : linking && `${linking}: .Link`);
}
