/**
 * Runs the service tests: sends requests to external systems, and sends test messages to alert services. Testing a
 * disabled service returns an error.
 */
import type { MemberConfig } from '../../config/config.ts';
import { alertServices } from '../../handlers/registry.ts';
import type { ScalingSystem } from '../../pipeline/node-ports.ts';
import type { TestDefaults } from './routes/service-test-options.ts';
import type { ServiceTestApi } from './routes/service-tests.ts';
import { plainObject } from '../../base/wire-value.ts';
import type { AlertHandlers } from '../handlers/alert-handlers.ts';
import type { InfluxClusters } from '../outgoing/outgoing-ports.ts';
import type { ScalingClusters } from '../autoscale/scaling-clusters.ts';

const timeoutMs = 10_000;

export interface TestedServices {
  readonly clusters: InfluxClusters;
  readonly scaling: ScalingClusters;
  readonly handlers: Pick<AlertHandlers, 'test'>;
}

interface Outcome {
  readonly success: boolean;
  readonly message: string;
}

export function createServiceTests(config: () => MemberConfig, services: TestedServices): ServiceTestApi {
  const { clusters, scaling, handlers } = services;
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
          return { success: true, message: '' };
        default: {
          const tested = alertServices.get(service);
          if (tested === undefined)
            return {
              success: false,
              message: `discoverer ${JSON.stringify(options['id'])} is not enabled or does not exist`,
            };
          const error = await handlers.test(tested, plainObject(options));
          return { success: error === null, message: error ?? '' };
        }
      }
    },
  };
}

/**
 * Tests the connection to InfluxDB. `cluster` is the name of an `[[influxdb]]` entry. An empty name is rejected, as in
 * 1.5.4.
 */
async function testInflux(cluster: string, clusters: InfluxClusters): Promise<Outcome> {
  const client = clusters.client(cluster);
  if (cluster === '' || !client.ok)
    return { success: false, message: `cluster ${JSON.stringify(cluster)} is not enabled or does not exist` };
  const answer = await client.value.ping(timeoutMs);
  return answer.ok ? { success: true, message: '' } : { success: false, message: answer.error };
}

/** Tests the connection to a Kubernetes, Swarm or EC2 cluster. The error messages match those of Kapacitor 1.5.4. */
async function testScaling(system: ScalingSystem, id: string, scaling: ScalingClusters): Promise<Outcome> {
  const client = scaling.client(system, id);
  if (!client.ok) {
    const refusal = client.error.endsWith(notKnown)
      ? client.error.slice(0, -notKnown.length)
      : `failed to get client: ${client.error}`;
    const message = system === 'ec2' ? `discoverer ${JSON.stringify(id)} is not enabled or does not exist` : refusal;
    return { success: false, message };
  }
  const tested = await client.value.test();
  return { success: tested.ok, message: tested.ok ? '' : tested.error };
}

const notKnown = ', cannot get client';

function text(options: TestDefaults, name: string): string {
  const value = options[name];
  return typeof value === 'string' ? value : '';
}
