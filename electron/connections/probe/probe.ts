/**
 * Tries a member with the client that all other requests use, and reports which step fails and why. The steps are name
 * lookup, route, port, TLS, login and Kapacitor's response. Sends only GET requests. Each step has its own timeout.
 */
import { pingPath } from '../../../member/api/paths.ts';
import { isProtectedModeText } from '../../../member/api/protected-mode.ts';
import { listTasks } from '../../../member/api/routes/tasks.ts';
import { checkJson } from '../../../member/api/client.ts';
import { parseJson } from '../../../member/base/files/text-checks.ts';
import { proxyOf } from '../../contract/connections.ts';
import type { ConnectionSecrets, ConnectionSettings, Detour, ProbeReport } from '../../contract/connections.ts';
import type { HttpAnswer } from '../../watch/http-call.ts';
import { accessTo } from '../access.ts';
import { explainFailure, type ProbeFailure } from './causes.ts';
import { keyFailure } from './client-key.ts';
import { ProbeSteps } from './probe-steps.ts';

export interface ProbeOptions {
  readonly url: string;
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
  readonly detour: Detour;
  readonly stepLimitMs?: number | undefined;
}

const listOneTask = listTasks({ limit: 1, fields: ['link'] });
const usualStepLimitMs = 2_300;

/** Probes one address. The report's `cause` is null if every step has succeeded. */
export async function probe(options: ProbeOptions): Promise<ProbeReport> {
  const { url, settings, secrets, detour, stepLimitMs = usualStepLimitMs } = options;
  const access = accessTo(url, settings, secrets, detour);
  const steps = new ProbeSteps(url, access, detour, stepLimitMs);
  const outcome = await greet(steps, options).finally(() => access.agent.destroy());

  const lacks = lacksSecret(options) && ({ lacksSecret: true } as const);
  if (!('step' in outcome)) return { url, at: Date.now(), steps: steps.report(), cause: null, ...outcome, ...lacks };

  // Only a failure of TLS, or a refusal after it, can be the key's fault.
  const mayBeKey = url.startsWith('https:') && ['tls', 'kapacitor'].includes(outcome.step);
  const failure = (mayBeKey ? keyFailure(settings.certificate, secrets.clientKey) : undefined) ?? outcome;
  const cause = explainFailure(failure, new URL(url), proxyOf(detour));

  const report = { url, at: Date.now(), steps: steps.report(failure), cause, version: null };
  return failure.code === 'protected' ? { ...report, isProtected: true } : { ...report, ...lacks };
}

function lacksSecret({ settings: { login }, secrets }: ProbeOptions): boolean {
  return login !== 'none' && typeof secrets[login] !== 'string';
}

/** Pings the member, which needs no login, and then lists its tasks to test the login. */
async function greet(steps: ProbeSteps, options: ProbeOptions): Promise<Pick<ProbeReport, 'version'> | ProbeFailure> {
  const ping = await steps.get(pingPath);
  if (!ping.ok) return ping.error;
  // A second wrong login would only count against the user. A proxy answers 5xx if it can't reach the member.
  if (ping.value.status === 401 || ping.value.status >= 500) return refusalOf(ping.value, options);

  const list = await steps.get(listOneTask.path);
  if (!list.ok) return list.error;

  // A reverse proxy may hide the version, or pass only some routes.
  const version = versionIn(ping.value) ?? versionIn(list.value);
  const isRefused = [401, 403].includes(list.value.status) || isRedirect(list.value);
  if (isRefused || (version === null && !isTaskList(list.value))) return refusalOf(list.value, options);

  const { login, user } = options.settings;
  if (login === 'none') steps.skip('login', 'not needed');
  else steps.pass('login', user ?? 'token');
  steps.pass('kapacitor', version ?? 'version hidden');
  return { version };
}

function versionIn({ headers }: HttpAnswer): string | null {
  const version = headers['x-kapacitor-version'];
  return typeof version === 'string' ? version : null;
}

const isRedirect = ({ status, headers }: HttpAnswer): boolean =>
  status >= 300 && status < 400 && headers.location !== undefined;

function isTaskList({ status, body }: HttpAnswer): boolean {
  const json = parseJson(body);
  return status === 200 && body.includes('"tasks"') && json.ok && checkJson(listOneTask, json.value).ok;
}

function refusalOf(answer: HttpAnswer, options: ProbeOptions): ProbeFailure {
  const { status, headers } = answer;
  const body = answer.body.slice(0, 10_000).trim();
  const text = `${status} ${body}`.trim().slice(0, 200);

  if (isRedirect(answer)) {
    // The query of a login page may hold a token.
    const target = URL.parse(headers.location ?? '', options.url);
    const place =
      target === null ? 'another address' : target.origin + target.pathname.replace(/\/kapacitor\/v1.*/, '');
    return { step: 'kapacitor', code: 'redirect', text: place };
  }
  if (isProtectedModeText(body)) return { step: 'login', code: 'protected', text: body };
  if (status >= 400 && /(?:SSL|client) certificate/i.test(body)) return { step: 'tls', code: 'BAD_CERTIFICATE', text };
  if (/HTTP request (?:was sent )?to (?:an )?HTTPS/i.test(body)) return { step: 'kapacitor', code: 'needs-tls', text };

  const refusedName =
    status === 403 ? /\b(?:host|origin) (\S{1,300}) is not [^;]{1,40}; add it to/.exec(body)?.[1] : undefined;
  if (refusedName !== undefined) return { step: 'kapacitor', code: 'refused-name', text: refusedName };

  const hasLogin = options.settings.login !== 'none' && !lacksSecret(options);
  if (status === 401) return { step: 'login', code: hasLogin ? '401' : 'no-login', text: body };

  const isFromMember = versionIn(answer) !== null || body.startsWith('{');
  if (status === 403 && isFromMember) return { step: 'login', code: hasLogin ? '403' : 'forbidden', text: body };
  return { step: 'kapacitor', code: String(status), text };
}
