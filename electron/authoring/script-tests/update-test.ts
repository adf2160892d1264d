/** Edits a test's file, so that it expects what has happened. Entries that were right stay as they are written. */
import { isAlias, isMap, isNode, isSeq, parseDocument, visit, YAMLMap, YAMLSeq, type Document } from 'yaml';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { readScriptTest, type TestAlert } from './script-test.ts';
import type { PointsResult } from './test-points.ts';

type Differing = Omit<TestAlert, 'level'> & { readonly level: string };
type Differences = Readonly<Record<'missing' | 'unexpected', readonly Differing[]>>;

/** Gives an environment its own copy of the expectations, unless it has one. Its updates then change only that. */
export function withOwnExpectations(
  content: string,
  key: 'alerts' | 'points' | 'handlers',
  environment: string,
): string {
  return edited(content, key, environment, (document, path) => {
    if (path.length > 1) return;
    const shared = document.get(key, true) ?? new YAMLSeq();
    if (!isMap(document.get('environments'))) document.delete('environments');
    document.setIn(['environments', environment, key], isNode(shared) ? shared.clone() : shared);
  });
}

/** For a project's test. The `index` of an unexpected message is its place in the new list. */
export function withSentMessages(content: string, { missing, unexpected }: Differences, environment = ''): string {
  return edited(content, 'handlers', environment, (document, path) => {
    const given: unknown = document.getIn(path);
    const handlers = isMap(given) && given.items.length > 0 ? given : new YAMLMap();
    if (handlers !== given) document.setIn(path, handlers);
    for (const name of new Set([...missing, ...unexpected].map(({ handler }) => handler))) {
      const before: unknown = handlers.get(name);
      const list = isSeq(before) ? before : new YAMLSeq();
      const wrong = missing.flatMap(({ handler, index = -1 }) => (handler === name ? [index] : []));
      const removed = takeOut(list, wrong);
      for (const { handler, time, level, id, message, request = [], index } of unexpected) {
        if (handler !== name) continue;
        const asked = request.length === 0 ? {} : { request: request.length === 1 ? request[0] : request };
        const item = document.createNode({ time, level, id, message, ...asked }, { flow: true });
        list.items.splice(index ?? list.items.length, 0, withComments(item, removed));
      }
      list.flow = list.items.length === 0;
      if (list !== before) handlers.set(name, list);
    }
  });
}

/** For a script's test. */
export function withExpectedAlerts(content: string, { missing, unexpected }: Differences, environment = ''): string {
  const test = readScriptTest(content, environment);
  if (!test.ok) return content;
  const { alerts } = test.value;
  const wrong: number[] = [];
  for (const { time, level, id, message } of missing) {
    const isIt = (one: TestAlert, at: number): boolean =>
      !wrong.includes(at) && one.time === time && one.level === level && one.id === id && one.message === message;
    wrong.push(alerts.findIndex(isIt));
  }
  return edited(content, 'alerts', environment, (document, path) => {
    const given: unknown = document.getIn(path);
    const list = isSeq(given) ? given : new YAMLSeq();
    if (list !== given) document.setIn(path, list);
    const flow = list !== given || list.items.some((item) => isMap(item) && item.flow === true);
    const removed = takeOut(list, wrong);
    const times = alerts.filter((_, at) => !wrong.includes(at)).map(({ time }) => parseRfc3339(time) ?? 0n);
    for (const { time, level, id, message } of unexpected) {
      const timeNs = parseRfc3339(time) ?? 0n;
      const at = times.findLastIndex((other) => other <= timeNs) + 1;
      times.splice(at, 0, timeNs);
      list.items.splice(at, 0, withComments(document.createNode({ time, level, id, message }, { flow }), removed));
    }
    list.flow = list.items.length === 0;
  });
}

/** For a script's test that expects points. */
export function withExpectedPoints(content: string, { missing, unexpected }: PointsResult, environment = ''): string {
  const test = readScriptTest(content, environment);
  if (!test.ok) return content;
  const wrong = missing.map(({ index }) => index);
  const kept = (test.value.points ?? []).filter((_, at) => !wrong.includes(at));
  const times = kept.map(({ time }) => parseRfc3339(time) ?? 0n);
  return edited(content, 'points', environment, (document, path) => {
    const given: unknown = document.getIn(path);
    const list = isSeq(given) ? given : new YAMLSeq();
    if (list !== given) document.setIn(path, list);
    const removed = takeOut(list, wrong);
    for (const { tags, fields, ...point } of unexpected) {
      const timeNs = parseRfc3339(point.time) ?? 0n;
      const at = times.findLastIndex((other) => other <= timeNs) + 1;
      const item = { ...point, ...(Object.keys(tags).length > 0 && { tags }), fields };
      times.splice(at, 0, timeNs);
      list.items.splice(at, 0, withComments(document.createNode(item, { flow: true }), removed));
    }
    list.flow = list.items.length === 0;
  });
}

function edited(
  content: string,
  key: string,
  environment: string,
  edit: (document: Document, path: readonly string[]) => void,
): string {
  const document = parseDocument(content);
  writeOutAliases(document, key);
  writeOutAliases(document, 'environments');
  const own = ['environments', document.get('env') ?? environment, key].map(String);
  edit(document, document.hasIn(own) ? own : [key]);
  const written = document.toString({ lineWidth: 0 });
  return content.includes('\r\n') ? written.replace(/\r?\n/g, '\r\n') : written;
}

/** Otherwise an edit of one list would change another, or remove an anchor that is still used. */
function writeOutAliases(document: Document, key: string): void {
  const part = document.get(key, true);
  const isInPart = (path: readonly unknown[]): boolean => path.includes(part);
  const anchors = new Set<string | undefined>();
  visit(document, {
    Node(_key, node, path) {
      const isInside = isInPart([...path, node]);
      if (!isAlias(node)) return void (isInside && anchors.add(node.anchor));
      const source = isInside || anchors.has(node.source) ? node.resolve(document) : undefined;
      if (source === undefined) return undefined;
      const copy = source.clone() as typeof source;
      visit(copy, { Value: (_at, inner) => void delete inner.anchor });
      return copy;
    },
  });
}

/** Returns the entries that it has removed. */
function takeOut(list: YAMLSeq, indexes: readonly number[]): unknown[] {
  const removed = list.items.filter((_, at) => indexes.includes(at));
  list.items = list.items.filter((_, at) => !indexes.includes(at));
  return removed;
}

/** A new entry takes over the comments of a removed one with its level. */
function withComments(item: unknown, removed: unknown[]): unknown {
  const levelOf = (one: unknown): unknown => (isMap(one) ? one.get('level') : undefined);
  const at = removed.findIndex((one) => levelOf(one) === levelOf(item));
  const [old] = at < 0 ? [] : removed.splice(at, 1);
  if (!isNode(old) || !isNode(item)) return item;
  return Object.assign(item, { comment: old.comment, commentBefore: old.commentBefore });
}
