/** Sends a service's change to members, and its test message. Each result is an error message, or null for success. */
import type { LabMember } from '../../../electron/contract/state.ts';
import { saveReaches, type EffectiveConfig } from '../../../member/api/effective-config.ts';
import { getEffectiveConfig, testService } from '../../../member/api/routes/config.ts';
import type { ChangeRequest, ResponseTo } from '../../../member/api/routes/route.ts';
import { testHandler } from '../../../member/api/routes/topics.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { err, type Result } from '../../../member/base/errors/result.ts';
import { sections } from '../../../member/config/schema.ts';
import type { ApiChange, MemberApi } from '../api/member-api.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { readHandlers } from '../api/topics.ts';
import { isEntry, listEntries, titleOf, type Entry, type EntryName } from './entries.ts';
import { asAddition, maskedAnswer, requestFor, type ServiceChange } from './service-change.ts';

type Member = Pick<LabMember, 'name' | 'api'>;
export type Outcomes = Readonly<Record<string, string | null>>;

interface Order {
  readonly member: Member;
  readonly change: ServiceChange;
}

/** What a member has before the change. */
interface MemberServices {
  readonly entries: Result<readonly Entry[], { readonly message: string }>;
  /** Undefined if the member doesn't say what it shares. It then gets a request of its own. */
  readonly effective: EffectiveConfig | undefined;
}

/**
 * Members that share the service get one request between them. A member that lacks an edited entry gets a copy from
 * `model`, or from another member. All requests are sent together, so that a production cluster asks only once.
 */
export async function sendChanges(api: MemberApi, orders: readonly Order[], model?: Member): Promise<Outcomes> {
  const targets = await Promise.all(
    orders.map(async (order) => ({ ...order, ...(await readMemberServices(api, order.member)) })),
  );
  const models = model === undefined ? targets : [await readMemberServices(api, model), ...targets];
  const sent: { readonly effective: EffectiveConfig | undefined; readonly outcome: Promise<string | null> }[] = [];

  const save = (target: Order & MemberServices): Promise<string | null> => {
    const { section, values } = target.change;
    const shared = sent.find(({ effective }) => saveReaches(effective, target.effective, section, Object.keys(values)));
    if (shared !== undefined) return shared.outcome;

    const request = prepareRequest(target, models);
    if (!request.ok) return Promise.resolve(request.error);

    const outcome = sendRequest(api, target, request.value);
    sent.push({ effective: target.effective, outcome });
    return outcome;
  };

  const outcomes = targets.map(async (target) => {
    const error = (await save(target)) ?? (await checkRemoval(api, target));
    return [target.member.name, error] as const;
  });
  return Object.fromEntries(await Promise.all(outcomes));
}

async function readMemberServices(api: MemberApi, { name }: Member): Promise<MemberServices> {
  const [entries, effective] = await Promise.all([api.read(name, listEntries), api.read(name, getEffectiveConfig)]);
  return { entries, effective: effective.ok ? effective.value : undefined };
}

function prepareRequest(
  { member, change, entries }: Order & MemberServices,
  models: readonly MemberServices[],
): Result<ApiChange, string> {
  if (!entries.ok) return err(entries.error.message);

  const isMissing = change.kind === 'edit' && sections[change.section].repeats && !entries.value.some(isEntry(change));
  const model = models.flatMap((other) => (other.entries.ok ? other.entries.value : [])).find(isEntry(change));
  if (!isMissing || model === undefined) return requestFor(change, entries.value, member);

  const intended = models.flatMap(({ effective }) => effective?.['intended-differences'] ?? []);
  const addition = asAddition(change, model, intended);
  return addition.ok ? requestFor(addition.value, entries.value, member) : addition;
}

async function sendRequest(api: MemberApi, { member, change }: Order, request: ApiChange): Promise<string | null> {
  const answer = await api.change(member.name, request);
  return answer.ok ? null : maskedAnswer(answer.error.message, change);
}

/** A member also reports success for an entry that it can't remove. */
async function checkRemoval(api: MemberApi, { member, change }: Order): Promise<string | null> {
  if (change.kind !== 'remove') return null;

  const left = await api.read(member.name, listEntries);
  if (!left.ok) return left.error.message;
  return left.value.some(isEntry(change))
    ? 'the entry is in its kapacitor.conf, and now has the values from there'
    : null;
}

/** The service test of these sections ignores the entry or needs a topic, so a handler that uses the entry is tested. */
const byHandler = {
  httppost: { kind: 'post', option: 'endpoint' },
  kafka: { kind: 'kafka', option: 'cluster' },
  mqtt: { kind: 'mqtt', option: 'broker-name' },
};

/** An original can't test a handler, so it can't test the entries that need one. */
export function canTest({ survey }: LabMember, { section }: EntryName): boolean {
  return survey?.isOriginal !== true || !Object.hasOwn(byHandler, section);
}

/** PagerDuty keeps a test's incident open, and its service tests take the level that resolves it. */
export function endsTest({ section }: EntryName): boolean {
  return section === 'pagerduty' || section === 'pagerduty2';
}

/** The requests of a test, for the one question before it. Empty if it takes a handler, which is only found later. */
export function testRequests(entry: EntryName): readonly ChangeRequest<TestResult>[] {
  if (Object.hasOwn(byHandler, entry.section)) return [];

  const options = testOptions(entry);
  const raise = testService(entry.section, options);
  return endsTest(entry) ? [raise, testService(entry.section, { ...options, level: 'OK' })] : [raise];
}

export async function sendTest(
  api: MemberApi,
  member: Member,
  entry: EntryName | ServiceChange,
  topics: readonly string[],
): Promise<string | null> {
  const post = async (request: ChangeRequest<TestResult>): Promise<string | null> => {
    const answer = await api.change(member.name, { ...request, command: postCommand(member, request) });
    const error = answer.ok ? testError(answer.value) : answer.error.message;
    return error && maskedAnswer(error, entry);
  };
  const [raise, end] = testRequests(entry);
  if (raise !== undefined) {
    const error = await post(raise);
    if (error !== null || end === undefined) return error;
    const ofOk = await post(end);
    return ofOk === null ? null : `it has opened an incident, but its OK was not sent, so resolve it yourself: ${ofOk}`;
  }

  const used = ownOf(byHandler, entry.section);
  for (const topic of topics) {
    const listed = await readHandlers(api, member.name, topic);
    if (!listed.ok) return listed.error.message;
    const handler = listed.value.find((one) => one.kind === used?.kind && one.options?.[used.option] === entry.name);
    if (handler !== undefined) return post(testHandler({ topic, handler: handler.id }));
  }
  return `no handler names ${titleOf(entry)} yet, so there is nowhere to send it`;
}

type TestResult = ResponseTo<typeof testService> | ResponseTo<typeof testHandler>;

function testError(result: TestResult | null): string | null {
  if (result === null) return 'the member gave no result';
  if ('error' in result) return result.error;
  return result.success ? null : result.message;
}

function testOptions({ section, name }: EntryName): object {
  if (section === 'influxdb') return { cluster: name };
  // Otherwise the test takes the channel of the default workspace.
  if (section === 'slack') return { workspace: name, channel: '' };
  const { elementKey } = sections[section];
  return elementKey === null ? {} : { [elementKey]: name };
}
