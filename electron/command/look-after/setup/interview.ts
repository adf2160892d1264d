/** The questions of `setup`. A variable answers each, and a terminal asks for the rest. No error repeats an answer. */
import { unescape } from 'node:querystring';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { givenInflux } from '../../../deploy/server/influx-access.ts';
import type { Variables } from '../../arguments/options.ts';
import { isLoopback } from './server-names.ts';

export interface Interview {
  readonly variables: Variables;
  /** Null if nobody can be asked. It resolves to null if the user interrupts. */
  readonly ask: ((prompt: string, isSecret: boolean) => Promise<string | null>) | null;
  readonly warn: (text: string) => void;
}

interface Question<T> {
  readonly prompt: string;
  /** The environment variable that answers it, even with an empty string. */
  readonly variable?: string;
  readonly isSecret?: true;
  /** The error continues a sentence about the answer, as in "must be a URL". */
  readonly parse: (text: string) => Result<T, string>;
}

export const cancelled = 'cancelled, so nothing was written';
const mostAttempts = 3;

export async function answerTo<T>(
  question: Question<T>,
  { variables, ask, warn }: Interview,
): Promise<Result<T, string>> {
  const { prompt, variable = '', isSecret = false, parse } = question;
  const given = variables[variable];
  if (given !== undefined || ask === null) {
    const parsed = parse(given ?? '');
    return parsed.ok ? parsed : err(`${variable} ${parsed.error}`);
  }

  for (let attempt = 1; ; attempt++) {
    const typed = await ask(`${prompt}: `, isSecret);
    if (typed === null) return err(cancelled);

    const parsed = parse(typed);
    if (parsed.ok) return parsed;
    if (attempt === mostAttempts) return err(`the answer ${parsed.error}`);
    warn(`the answer ${parsed.error}`);
  }
}

/** Asks a question whose answer is no, unless the user types yes. Without a terminal, it is no. */
export function askYesOrNo(question: string, interview: Interview): Promise<Result<boolean, string>> {
  const parse = (text: string): Result<boolean, string> => ok(/^y(es)?$/i.test(text.trim()));
  return answerTo({ prompt: `${question} (yes or no)`, parse }, interview);
}

/** An address for the members' use, and the login that was written into it. */
export interface InfluxAddress {
  readonly url: string;
  readonly username: string;
  readonly password: string;
}

export function askInfluxAddress(
  allowsLoopback: boolean,
  interview: Interview,
): Promise<Result<InfluxAddress, string>> {
  const parse = (text: string): Result<InfluxAddress, string> => {
    const address = givenInflux(text.trim(), {});
    if (!address.ok || address.value === undefined) return err('must be a URL such as http://influxdb:8086');
    if (isLoopback(address.value) && !allowsLoopback)
      return err(
        'must be the address at which the servers reach InfluxDB, because to each server, a loopback address means itself',
      );

    const { origin, pathname, search, username, password } = new URL(address.value);
    if (search !== '') return err('must have no question mark; give the login separately');

    const url = origin + pathname.replace(/\/$/, '');
    return ok({ url, username: unescape(username), password: unescape(password) });
  };

  return answerTo({ prompt: "InfluxDB's address", variable: 'INFLUX_URL', parse }, interview);
}

/** The user's name is empty for an InfluxDB without logins. */
export async function askInfluxLogin(
  address: InfluxAddress,
  interview: Interview,
): Promise<Result<InfluxAddress, string>> {
  const userQuestion = { prompt: "InfluxDB's admin", variable: 'INFLUX_USERNAME', parse: trimmed };
  const user = address.username === '' ? await answerTo(userQuestion, interview) : ok(address.username);
  if (!user.ok) return user;
  if (user.value === '' || address.password !== '') return ok({ ...address, username: user.value });

  const prompt = `Password of ${user.value}`;
  const password = await answerTo({ prompt, variable: 'INFLUX_PASSWORD', isSecret: true, parse: ok }, interview);
  return password.ok ? ok({ ...address, username: user.value, password: password.value }) : password;
}

/** Each is empty if the user has left it out. */
export interface ReceiverKeys {
  readonly pagerDutyKey: string;
  readonly slackWebhook: string;
}

export async function askReceivers(interview: Interview): Promise<Result<ReceiverKeys, string>> {
  const key = await answerTo(
    { prompt: 'PagerDuty routing key', variable: 'PAGERDUTY_KEY', isSecret: true, parse: routingKey },
    interview,
  );
  if (!key.ok) return key;

  const webhook = await answerTo(
    { prompt: 'Slack webhook', variable: 'SLACK_WEBHOOK', isSecret: true, parse: optionalUrl },
    interview,
  );
  return webhook.ok ? ok({ pagerDutyKey: key.value, slackWebhook: webhook.value }) : webhook;
}

export function askHeartbeatUrl(interview: Interview): Promise<Result<string, string>> {
  const prompt = "URL of the dead man's switch";
  return answerTo({ prompt, variable: 'HEARTBEAT_URL', isSecret: true, parse: optionalUrl }, interview);
}

export async function askAdminPassword(interview: Interview): Promise<Result<string, string>> {
  const variable = 'KAPACITOR_PASSWORD';
  const prompt = "New password for the cluster's admin";

  const password = await answerTo({ prompt, variable, isSecret: true, parse: newPassword }, interview);
  if (!password.ok) return password;

  const parse = (text: string) => (text === password.value ? password : err('must be the same password again'));
  return answerTo({ prompt: 'Again', variable, isSecret: true, parse }, interview);
}

const trimmed = (text: string): Result<string, string> => ok(text.trim());

function routingKey(text: string): Result<string, string> {
  const key = text.trim();
  return /\s|:\/\//.test(key) ? err('must be the key alone, as PagerDuty shows it under Integration Key') : ok(key);
}

/** Braces are escaped, because a handler would take them for a template. */
function optionalUrl(text: string): Result<string, string> {
  const url = text.trim();
  if (url === '') return ok('');
  if (!/^https?:\/\/\S+$/i.test(url) || !URL.canParse(url))
    return err('must be a URL that begins with https:// or http://');

  return ok(url.replaceAll('{', '%7B').replaceAll('}', '%7D'));
}

/** bcrypt ignores any further bytes. */
const longestPasswordBytes = 72;

function newPassword(text: string): Result<string, string> {
  if (text === '') return err("must be a new password for the cluster's admin, and not empty");
  if (/\p{Cc}/u.test(text)) return err('must have no line break or other control character');
  return Buffer.byteLength(text) > longestPasswordBytes
    ? err(`must have at most ${longestPasswordBytes} bytes`)
    : ok(text);
}
