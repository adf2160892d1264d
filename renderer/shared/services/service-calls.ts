/** Sends a service's change to members, and its test message. Each result is an error message, or null for success. */
import type { LabMember } from '../../../electron/contract/state.ts';
import { testService } from '../../../member/api/routes/config.ts';
import type { ChangeRequest, ResponseTo } from '../../../member/api/routes/route.ts';
import { listHandlers, testHandler } from '../../../member/api/routes/topics.ts';
import { ownOf } from '../../../member/base/own-members.ts';
import { err } from '../../../member/base/result.ts';
import { sections } from '../../../member/config/schema.ts';
import type { MemberApi } from '../api/member-api.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { isEntry, listEntries, titleOf, type EntryName } from './entries.ts';
import { maskedAnswer, requestFor, type ServiceChange } from './service-change.ts';

type Member = Pick<LabMember, 'name' | 'api'>;
export type Outcomes = Readonly<Record<string, string | null>>;

/** All requests are made before the first is sent, so that a production cluster asks only once. */
export async function sendChanges(
  api: MemberApi,
  orders: readonly { readonly member: Member; readonly change: ServiceChange }[],
): Promise<Outcomes> {
  const entriesOf = ({ name }: Member) => api.read(name, listEntries);
  const prepared = await Promise.all(
    orders.map(async ({ member, change }) => {
      const held = await entriesOf(member);
      return { member, change, request: held.ok ? requestFor(change, held.value, member) : err(held.error.message) };
    }),
  );
  const send = async ({ member, change, request }: (typeof prepared)[number]): Promise<string | null> => {
    if (!request.ok) return request.error;
    const answer = await api.change(member.name, request.value);
    if (!answer.ok) return maskedAnswer(answer.error.message, change);
    if (change.kind !== 'remove') return null;
    // A member also reports success for an entry that it can't remove.
    const left = await entriesOf(member);
    if (!left.ok) return left.error.message;
    return left.value.some(isEntry(change))
      ? 'the entry is in its kapacitor.conf, and now has the values from there'
      : null;
  };
  return Object.fromEntries(
    await Promise.all(prepared.map(async (one) => [one.member.name, await send(one)] as const)),
  );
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
  const used = ownOf(byHandler, entry.section);
  if (used === undefined) {
    const options = testOptions(entry);
    const error = await post(testService(entry.section, options));
    if (error !== null || !endsTest(entry)) return error;
    const ofOk = await post(testService(entry.section, { ...options, level: 'OK' }));
    return ofOk === null ? null : `it has opened an incident, but its OK was not sent, so resolve it yourself: ${ofOk}`;
  }
  for (const topic of topics) {
    const listed = await api.read(member.name, listHandlers(topic));
    if (!listed.ok) return listed.error.message;
    const handler = listed.value.handlers.find(
      (one) => one.kind === used.kind && one.options?.[used.option] === entry.name,
    );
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
