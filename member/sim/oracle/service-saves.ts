/** Draws and plays changes of alert services that each reach one member of a cluster with `share-services` (rule D48). */
import { sortedJson } from '../../base/values/sorted-json.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import type { ConfigPath } from '../../config/overrides/config-overrides.ts';
import type { MemberConfig } from '../../config/schema.ts';
import { Dice } from '../dice.ts';
import type { TaskCluster } from '../task-cluster.ts';
import { storm, type Plan } from './plan.ts';

/** A single section, and one with elements. No handler uses them, so the reference need not know them. */
const services = ['pagerduty2', 'slack'] as const;
type Service = (typeof services)[number];

/** `key` saves a new secret, and `edit` another option. Both add the workspace if the member lacks it. */
export interface ServiceSave {
  readonly at: number;
  readonly member: number;
  readonly service: Service;
  readonly kind: 'key' | 'edit' | 'remove';
}

export interface ServiceRequest extends ServiceSave {
  /** The member's key when it was asked, and the key that the request leaves. Empty if there is none. */
  readonly before: string;
  readonly after: string;
  /** The key that the member had just before it applied the request. It may have come while the request was queued. */
  replaced: string;
  isAccepted: boolean;
}

export interface ServicesOutcome {
  readonly requests: readonly ServiceRequest[];
  /** Each member's settings at the end. */
  readonly settings: readonly string[];
  /** The first member's keys at the end. */
  readonly keys: Readonly<Record<Service, string>>;
}

export function drawServiceSaves({ seed, members, faults }: Plan): readonly ServiceSave[] {
  const dice = new Dice(seed + 47 * 2 ** 24);
  const duringFaults = faults.flatMap(({ from, to }) => [from - 1, dice.between(from, to - 1), to - 1]);
  const atAnyTime = Array.from({ length: 6 }, () => dice.between(storm.from, storm.to));
  const seconds = new Set([...duringFaults, ...atAnyTime].filter((at) => at >= storm.from && at <= storm.to));

  return [...seconds].flatMap((at) => {
    const service = dice.pick(services);
    const asked = new Set([dice.pick(members)]);
    if (dice.chance(0.3)) asked.add(dice.pick(members));
    return Array.from(asked, (member) => ({
      at,
      member,
      service,
      kind: dice.pick(['key', 'key', 'edit', 'remove'] as const),
    }));
  });
}

export class ServiceSaver {
  readonly #requests: ServiceRequest[] = [];
  readonly #cluster: TaskCluster;

  constructor(cluster: TaskCluster) {
    this.#cluster = cluster;
  }

  /** A member that is down or frozen refuses the connection. */
  ask(save: ServiceSave): void {
    const cluster = this.#cluster;
    if (!cluster.isReady(save.member) || cluster.process(save.member).state !== 'running') return;
    // What is saved on a machine before it joins stays its own.
    if (cluster.member(save.member).clusterView().members.length === 1) return;

    const config = cluster.config(save.member);
    const before = readKeys(config.state().current)[save.service];
    const value = `http://${save.kind}/${save.at}.${save.member}`;
    const after = { key: value, edit: before, remove: '' }[save.kind];
    const request = { ...save, before, after, replaced: before, isAccepted: false };
    this.#requests.push(request);

    const { path, body } = buildRequest(save, value, config.state().overrides.has('slack/ops'));
    const adoptedCount = config.adopted.length;
    cluster.world.track(config.shared.update(path, body), (result) => {
      request.isAccepted = result.ok;

      const keys = config.adopted.slice(adoptedCount).map((adopted) => readKeys(adopted)[save.service]);
      // Another change may also have left no key while a removal was queued. The request's own comes last.
      const applied = keys.findLastIndex((key, index) => key === after && keys[index - 1] !== after);
      request.replaced = keys[applied - 1] ?? before;
    });
  }

  outcome(members: readonly number[]): ServicesOutcome {
    const configs = members.map((member) => this.#cluster.config(member).state().current);
    const settings = configs.map((config) => sortedJson(services.map((service) => config[service])));
    return { requests: this.#requests, settings, keys: readKeys(this.#cluster.config(0).state().current) };
  }
}

function readKeys({ pagerduty2, slack }: MemberConfig): ServicesOutcome['keys'] {
  const workspace = slack.find((element) => element.workspace === 'ops');
  return { pagerduty2: pagerduty2['routing-key'], slack: workspace?.url ?? '' };
}

function buildRequest(
  { service: section, kind }: ServiceSave,
  value: string,
  hasWorkspace: boolean,
): { readonly path: ConfigPath; readonly body: WireValue } {
  if (section === 'pagerduty2') {
    const bodies = {
      key: { set: { 'routing-key': value } },
      edit: { set: { url: value } },
      remove: { delete: ['routing-key'] },
    };
    return { path: { section, element: '' }, body: bodies[kind] };
  }

  const list = { section, element: undefined };
  if (kind === 'remove') return { path: list, body: { remove: ['ops'] } };

  const options = { [kind === 'key' ? 'url' : 'channel']: value };
  if (hasWorkspace) return { path: { section, element: 'ops' }, body: { set: options } };
  return { path: list, body: { add: { workspace: 'ops', ...options } } };
}
