/** Reads and patches the `scale` resource in `extensions/v1beta1` of the Kubernetes API, as Kapacitor 1.5.4 does. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { ScaledResource } from '../../pipeline/ports/node-ports.ts';
import { jsonObject } from '../documents/json-object.ts';
import type { OutgoingOutcome } from '../senders/http-sender.ts';
import { askInTurn, below, textBelow, type ScalingClient, type ServersOptions } from './scaling-client.ts';

interface Scale {
  readonly replicas: number;
  readonly name: string;
  /** The resource's path. Newer servers omit it. */
  readonly selfLink: string;
}

const namespaces = '/apis/extensions/v1beta1/namespaces';

export function createKubernetesClient(
  options: Omit<ServersOptions, 'headers'> & { readonly token: string },
): ScalingClient {
  const ask = askInTurn({ ...options, headers: { Authorization: `Bearer ${options.token}` } });

  const scaleOf = async (resource: ScaledResource): Promise<Result<Scale, string>> => {
    const answer = accepted(await ask({ method: 'GET', path: pathOf(resource) }));
    const scale = answer.ok ? readScale(answer.value) : answer;
    return scale.ok ? scale : err(`failed to get scale ${named(resource)}: ${scale.error}`);
  };
  return {
    async replicas(resource) {
      const scale = await scaleOf(resource);
      return scale.ok ? ok(scale.value.replicas) : scale;
    },
    async setReplicas(resource, replicas) {
      const scale = await scaleOf(resource);
      if (!scale.ok) return scale;
      const { name, selfLink } = scale.value;
      const patched = accepted(
        await ask({
          method: 'PATCH',
          path: selfLink.startsWith('/') ? selfLink : pathOf(resource),
          headers: { 'Content-Type': 'application/json-patch+json' },
          body: JSON.stringify([{ op: 'replace', path: '/spec/replicas', value: replicas }]),
        }),
      );
      if (patched.ok) return ok(undefined);
      return err(`failed to update scale ${named({ ...resource, name: name || resource.name })}: ${patched.error}`);
    },
    async test() {
      const answer = accepted(await ask({ method: 'GET', path: '/api' }));
      return answer.ok ? ok(undefined) : err(`failed to query server versions: ${answer.error}`);
    },
  };
}

function pathOf({ namespace, kind, name }: ScaledResource): string {
  return [namespaces, ...[namespace, kind, name].map(encodeURIComponent), 'scale'].join('/');
}

function named({ namespace, kind, name }: ScaledResource): string {
  return `${namespace}/${kind}/${name}`;
}

/**
 * Returns the response body if the HTTP status is 200. Otherwise the body should be a Kubernetes `Status` object, and
 * its message is returned as the error.
 */
function accepted(outcome: OutgoingOutcome): Result<string, string> {
  if (outcome.kind === 'failed') return err(`k8s client request failed: ${outcome.reason}`);
  if (outcome.status === 200) return ok(outcome.body);
  const status = jsonObject(outcome.body);
  if (!status.ok) return err(`failed to understand k8s server response: Code: ${outcome.status}: ${status.error}`);
  return err(textBelow(status.value, 'message') || `Code: ${outcome.status}`);
}

/** Parses a `scale` resource. A missing replica count means zero, because the API omits zeros. */
function readScale(body: string): Result<Scale, string> {
  const scale = jsonObject(body);
  if (!scale.ok) return err(`failed to decode k8s server response into a scale: Code: 200: ${scale.error}`);
  const replicas = below(scale.value, 'spec', 'replicas') ?? 0;
  if (typeof replicas !== 'number')
    return err('failed to decode k8s server response into a scale: spec.replicas must be a number');
  return ok({
    replicas,
    name: textBelow(scale.value, 'metadata', 'name'),
    selfLink: textBelow(scale.value, 'metadata', 'selfLink'),
  });
}
