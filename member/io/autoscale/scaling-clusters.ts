/** The configured clusters for autoscale nodes: `[[kubernetes]]`, `[[swarm]]` and `[[ec2]]`. */
import { readFileSync } from 'node:fs';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { MemberConfig } from '../../config/config.ts';
import type { AutoscalePort, ScalingSystem } from '../../pipeline/ports/node-ports.ts';
import { createEc2Client } from './ec2-client.ts';
import { createKubernetesClient } from './kubernetes-client.ts';
import type { ScalingClient } from './scaling-client.ts';
import { createSwarmClient } from './swarm-client.ts';
import type { HttpSender } from '../senders/http-sender.ts';
import { readTls, sslOptions } from '../senders/read-tls.ts';
import { systemClock } from '../clock/system-clock.ts';

export interface ScalingClusters {
  readonly port: AutoscalePort;
  /** The client for the enabled `[[kubernetes]]`, `[[swarm]]` or `[[ec2]]` element with this `id`. */
  client(system: ScalingSystem, id: string): Result<ScalingClient, string>;
}

export interface ScalingClustersOptions {
  readonly sender: HttpSender;
  readonly config: () => MemberConfig;
  /**
   * The process's environment variables. In a Kubernetes pod, they include the Kubernetes API's address. In tests, they
   * can include the address of a fake AWS server.
   */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** The name of each kind of cluster in messages, as in 1.5.4. */
const names: Readonly<Record<ScalingSystem, string>> = {
  kubernetes: 'kubernetes cluster',
  swarm: 'swarm cluster',
  ec2: 'ec2 region',
};

type ElementOf<S extends ScalingSystem> = MemberConfig[S][number];
type Make<S extends ScalingSystem> = (
  element: ElementOf<S>,
  options: ScalingClustersOptions,
) => Result<ScalingClient, string>;

export function createScalingClusters(options: ScalingClustersOptions): ScalingClusters {
  // Clients are cached by configuration element. A changed element is a new object, so it gets a new client.
  const clients = new WeakMap<object, ScalingClient>();
  const clientOf = <S extends ScalingSystem>(
    system: S,
    elements: readonly ElementOf<S>[],
    id: string,
    make: Make<S>,
  ): Result<ScalingClient, string> => {
    // If several configured clusters have the same ID, the last one is used, as in 1.5.4.
    const element = elements.filter((candidate) => candidate.id === id).at(-1);
    if (element === undefined) return err(`unknown ${names[system]} ${JSON.stringify(id)}, cannot get client`);
    if (!element.enabled) return err('service is not enabled');
    const held = clients.get(element);
    if (held !== undefined) return ok(held);
    const made = make(element, options);
    if (made.ok) clients.set(element, made.value);
    return made;
  };
  const client = (system: ScalingSystem, id: string): Result<ScalingClient, string> => {
    const { kubernetes, swarm, ec2 } = options.config();
    if (system === 'kubernetes') return clientOf(system, kubernetes, id, makeKubernetes);
    return system === 'swarm' ? clientOf(system, swarm, id, makeSwarm) : clientOf(system, ec2, id, makeEc2);
  };
  return {
    client,
    port: {
      cluster(system, id) {
        const found = client(system, id);
        if (!found.ok) return found;
        // The client is looked up on each use, so that configuration changes take effect immediately.
        const use = <T>(
          work: (current: ScalingClient) => Promise<Result<T, string>>,
          done: (outcome: Result<T, string>) => void,
        ): void => {
          const current = client(system, id);
          const working = current.ok ? work(current.value) : Promise.resolve(current);
          void working.catch((error: unknown) => err(String(error))).then(done);
        };
        return ok({
          replicas: (resource, done) => use((current) => current.replicas(resource), done),
          setReplicas: (resource, replicas, done) => use((current) => current.setReplicas(resource, replicas), done),
        });
      },
    },
  };
}

const makeKubernetes: Make<'kubernetes'> = (element, { sender, environment }) => {
  if (element['in-cluster']) return fromWithin(sender, environment);
  const tls = readTls({ ca: element['ca-path'], cert: '', key: '', isInsecure: false });
  if (!tls.ok) return err(`failed to create k8s client config: ${tls.error}`);
  return ok(createKubernetesClient({ servers: element['api-servers'], token: element.token, tls: tls.value, sender }));
};

const podSecrets = '/var/run/secrets/kubernetes.io/serviceaccount';

/** Creates a client for the cluster this member runs in, using the settings that Kubernetes provides to every pod. */
function fromWithin(
  sender: HttpSender,
  environment: ScalingClustersOptions['environment'],
): Result<ScalingClient, string> {
  try {
    const token = readFileSync(`${podSecrets}/token`, 'utf8');
    const ca = readFileSync(`${podSecrets}/ca.crt`, 'utf8');
    const host = environment['KUBERNETES_SERVICE_HOST'] ?? '';
    const servers = [`https://${host === '' ? 'kubernetes' : host}`];
    return ok(createKubernetesClient({ servers, token, tls: { isInsecure: false, ca }, sender }));
  } catch (error) {
    const cause = errorText(error);
    return err(`failed to create k8s client config: in-cluster is set, but this is not a pod: ${cause}`);
  }
}

const makeSwarm: Make<'swarm'> = (element, { sender }) => {
  const tls = readTls(sslOptions(element));
  if (!tls.ok) return err(`failed to create swarm client config: ${tls.error}`);
  return ok(createSwarmClient({ servers: element.servers, tls: tls.value, sender }));
};

const makeEc2: Make<'ec2'> = (element, { sender, environment }) =>
  ok(
    createEc2Client({
      region: element.region,
      accessKey: element['access-key'],
      secretKey: element['secret-key'],
      endpoint: environment['AWS_ENDPOINT_URL_AUTO_SCALING'] ?? environment['AWS_ENDPOINT_URL'] ?? '',
      sender,
      wallMs: systemClock.wallMs,
    }),
  );
