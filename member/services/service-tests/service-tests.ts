/**
 * Runs the service tests: sends requests to external systems, and sends test messages to alert services. Testing a
 * disabled service returns an error.
 */
import { errorParts } from '../../base/errors/error-words.ts';
import type { MemberConfig } from '../../config/config.ts';
import { alertServices } from '../../handlers/registry.ts';
import type { ScalingSystem } from '../../pipeline/ports/node-ports.ts';
import type { TestDefaults } from './service-test-options.ts';
import { plainObject } from '../../base/values/wire-value.ts';
import type { AlertHandlers } from '../handlers/alert-handlers.ts';
import type { InfluxClusters } from '../../io/senders/outgoing-ports.ts';
import type { ScalingClusters } from '../../io/autoscale/scaling-clusters.ts';

export interface ServiceTestApi {
  config(): MemberConfig;
  /** Tests a known service with validated options. Returns null on success, otherwise the error message. */
  run(service: string, options: TestDefaults): Promise<string | null>;
}

const timeoutMs = 10_000;

export interface TestedServices {
  readonly clusters: InfluxClusters;
  readonly scaling: ScalingClusters;
  readonly handlers: Pick<AlertHandlers, 'test' | 'testedSettings'>;
  /** Gets the result of a test message. `settings` identifies the handlers that send in the same way. */
  readonly onTested: (test: { readonly service: string; readonly settings: string }, error: string | null) => void;
}

export function createServiceTests(config: () => MemberConfig, services: TestedServices): ServiceTestApi {
  const { clusters, scaling } = services;
  return {
    config,
    async run(service, options) {
      switch (service) {
        case 'influxdb':
          return testInflux(text(options, 'cluster'), clusters);
        case 'kubernetes':
        case 'swarm':
        case 'ec2':
          return testScaling(service, text(options, 'id'), scaling);
        case 'scraper':
          // This test does nothing, as in 1.5.4.
          return null;
        default:
          return testAlertService(service, options, services);
      }
    },
  };
}

async function testAlertService(
  name: string,
  options: TestDefaults,
  { handlers, onTested }: TestedServices,
): Promise<string | null> {
  const service = alertServices.get(name);
  if (service === undefined) return unavailable('discoverer', options['id']);

  // The configuration may change while the test runs.
  const settings = handlers.testedSettings(service.kind, service, plainObject(options));
  const error = await handlers.test(service, plainObject(options));

  if (settings !== null) onTested({ service: name, settings }, error);
  return error;
}

/**
 * Tests the connection to InfluxDB. `cluster` is the name of an `[[influxdb]]` entry. An empty name is rejected, as in
 * 1.5.4.
 */
async function testInflux(cluster: string, clusters: InfluxClusters): Promise<string | null> {
  const client = clusters.client(cluster);
  if (cluster === '' || !client.ok) return unavailable('cluster', cluster);
  const answer = await client.value.ping(timeoutMs);
  return answer.ok ? null : answer.error;
}

/** Tests the connection to a Kubernetes, Swarm or EC2 cluster. The error messages match those of Kapacitor 1.5.4. */
async function testScaling(system: ScalingSystem, id: string, scaling: ScalingClusters): Promise<string | null> {
  const client = scaling.client(system, id);
  if (client.ok) {
    const tested = await client.value.test();
    return tested.ok ? null : tested.error;
  }
  if (system === 'ec2') return unavailable('discoverer', id);
  return errorParts('unknown-scaling-cluster', client.error)[0] ?? `failed to get client: ${client.error}`;
}

function unavailable(kind: string, name: unknown): string {
  return `${kind} ${JSON.stringify(name)} is not enabled or does not exist`;
}

function text(options: TestDefaults, name: string): string {
  const value = options[name];
  return typeof value === 'string' ? value : '';
}
