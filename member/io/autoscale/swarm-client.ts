/** Scales Docker Swarm services through the Engine API, with the same API version as 1.5.4. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import { jsonObject } from '../documents/json-object.ts';
import type { OutgoingOutcome } from '../senders/http-sender.ts';
import { askInTurn, below, textBelow, type ScalingClient, type ServersOptions } from './scaling-client.ts';

interface Service {
  readonly id: string;
  /** The service's version when it was read. The server rejects an update if the version has changed since. */
  readonly version: number;
  /**
   * The service's complete specification. All of it is kept, because an update must send the whole specification back.
   */
  readonly spec: Record<string, unknown>;
  readonly mode: Record<string, unknown>;
  readonly replicated: Record<string, unknown>;
  readonly replicas: number;
}

export function createSwarmClient(options: Omit<ServersOptions, 'headers'>): ScalingClient {
  const ask = askInTurn({ ...options, headers: {} });

  const serviceOf = async (name: string): Promise<Result<Service, string>> => {
    const path = `/v1.30/services/${encodeURIComponent(name)}`;
    const answer = accepted(
      await ask({ method: 'GET', path }),
      `failed create GET request for ${JSON.stringify(path)}`,
    );
    const service = answer.ok ? readService(answer.value) : answer;
    return service.ok ? service : err(`failed to get swarm service for ${JSON.stringify(name)}: ${service.error}`);
  };
  return {
    async replicas({ name }) {
      const service = await serviceOf(name);
      return service.ok ? ok(service.value.replicas) : service;
    },
    async setReplicas({ name }, replicas) {
      const found = await serviceOf(name);
      if (!found.ok) return found;
      const { id, version, spec, mode, replicated } = found.value;
      const updated = accepted(
        await ask({
          method: 'POST',
          path: `/v1.30/services/${encodeURIComponent(id)}/update?version=${version}`,
          headers: { 'Content-Type': 'application/json' },
          body: JSON.stringify({ ...spec, Mode: { ...mode, Replicated: { ...replicated, Replicas: replicas } } }),
        }),
        `update service request failed for ${JSON.stringify(id)}`,
      );
      return updated.ok ? ok(undefined) : updated;
    },
    async test() {
      const answer = accepted(await ask({ method: 'GET', path: '/info' }), 'failed create GET request for "/info"');
      if (!answer.ok) return err(`failed to query server version: ${answer.error}`);
      const info = jsonObject(answer.value);
      const version = info.ok ? textBelow(info.value, 'ServerVersion') : '';
      return version === '' ? err('got empty version from server') : ok(undefined);
    },
  };
}

function accepted(outcome: OutgoingOutcome, attempt: string): Result<string, string> {
  if (outcome.kind === 'failed') return err(`${attempt}: swarm client request failed: ${outcome.reason}`);
  if (outcome.status === 200) return ok(outcome.body);
  const refusal = jsonObject(outcome.body);
  if (!refusal.ok) return err(`failed to understand swarm server response: Code: ${outcome.status}: ${refusal.error}`);
  const message = textBelow(refusal.value, 'message');
  return err(message || `failed to understand swarm server error response: Code: ${outcome.status}`);
}

/**
 * Parses a service. Returns an error if the service is not in replicated mode. Such a service would crash Kapacitor
 * 1.5.4.
 */
function readService(body: string): Result<Service, string> {
  const service = jsonObject(body);
  if (!service.ok) return err(`failed to decode swarm server response into a service: Code: 200: ${service.error}`);
  const version = below(service.value, 'Version', 'Index');
  const spec = below(service.value, 'Spec');
  const mode = below(spec, 'Mode');
  const replicated = below(mode, 'Replicated');
  const replicas = below(replicated, 'Replicas');
  if (!isObject(spec) || !isObject(mode) || !isObject(replicated) || typeof replicas !== 'number')
    return err('the service is not replicated: Spec.Mode.Replicated.Replicas must be a number');
  if (typeof version !== 'number') return err('failed to decode swarm server response: Version.Index must be a number');
  return ok({ id: textBelow(service.value, 'ID'), version, spec, mode, replicated, replicas });
}
