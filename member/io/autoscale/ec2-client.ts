/** Reads and sets the capacity of AWS Auto Scaling groups using two Query API actions. The API returns XML. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { HttpSender } from '../senders/http-sender.ts';
import { timeoutMs, type ScalingClient } from './scaling-client.ts';
import { signAws } from './sign-aws.ts';

export interface Ec2Options {
  readonly region: string;
  readonly accessKey: string;
  readonly secretKey: string;
  /** The API endpoint. If it is empty, the real AWS endpoint is used. */
  readonly endpoint: string;
  readonly sender: HttpSender;
  /** The current time in milliseconds since 1970, for signing requests. A signature is valid only for a few minutes. */
  readonly wallMs: () => number;
}

export function createEc2Client(options: Ec2Options): ScalingClient {
  return {
    async replicas({ name: group }) {
      const answer = await act(options, {
        Action: 'DescribeAutoScalingGroups',
        'AutoScalingGroupNames.member.1': group,
      });
      const capacity = answer.ok ? readCapacity(answer.value) : err(`failed to create GET request for ${answer.error}`);
      return capacity.ok
        ? capacity
        : err(`failed to get ec2 autoscaleGroup for ${JSON.stringify(group)}: ${capacity.error}`);
    },
    // The `ec2Autoscale` node has its own cooldowns, so the Auto Scaling group's cooldowns are ignored, as in 1.5.4.
    async setReplicas({ name: group }, capacity) {
      const answer = await act(options, {
        Action: 'SetDesiredCapacity',
        AutoScalingGroupName: group,
        DesiredCapacity: String(capacity),
        HonorCooldown: 'false',
      });
      return answer.ok ? ok(undefined) : err(`Failed to set desired capacity ${answer.error}`);
    },
    async test() {
      const answer = await act(options, { Action: 'DescribeAutoScalingGroups', MaxRecords: '1' });
      return answer.ok ? ok(undefined) : answer;
    },
  };
}

/** Returns the response body if the status is 200, otherwise the error code and message. */
async function act(options: Ec2Options, parameters: Readonly<Record<string, string>>): Promise<Result<string, string>> {
  const { region, accessKey, secretKey, sender, wallMs } = options;
  if (accessKey === '' || secretKey === '') return err('EmptyStaticCreds: static credentials are empty');
  const endpoint = options.endpoint === '' ? endpointOf(region) : options.endpoint;
  if (!URL.canParse(endpoint)) return err(`RequestError: ${JSON.stringify(endpoint)} is not a URL`);
  const url = new URL(endpoint);
  const body = new URLSearchParams({ ...parameters, Version: '2011-01-01' }).toString();
  const headers = signAws(
    { method: 'POST', url, headers: { 'Content-Type': 'application/x-www-form-urlencoded; charset=utf-8' }, body },
    { region, service: 'autoscaling', accessKey, secretKey, wallMs: wallMs() },
  );
  const outcome = await sender.exchange({ method: 'POST', url: url.href, headers, body, timeoutMs });
  if (outcome.kind === 'failed') return err(`RequestError: send request failed: ${outcome.reason}`);
  if (outcome.status === 200) return ok(outcome.body);
  const code = element(outcome.body, 'Code') ?? 'UnknownError';
  return err(`${code}: ${element(outcome.body, 'Message') ?? `status code: ${outcome.status}`}`);
}

function endpointOf(region: string): string {
  return `https://autoscaling.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}/`;
}

/**
 * Returns an error if the group does not exist. Kapacitor 1.5.4 instead assumes a capacity of 0 and then fails to
 * change it.
 */
function readCapacity(xml: string): Result<number, string> {
  const capacity = element(xml, 'DesiredCapacity');
  return capacity !== undefined && /^\d+$/.test(capacity) ? ok(Number(capacity)) : err('there is no such group');
}

/**
 * The text of the first XML element with this name. The first is enough, because each response describes only one Auto
 * Scaling group.
 */
function element(xml: string, name: string): string | undefined {
  const text = new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1];
  return text?.replaceAll(/&(lt|gt|quot|apos|amp);/g, (_match, entity: string) => entities[entity] ?? '');
}

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' };
