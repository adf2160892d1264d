/** Finds the step at which a script's points stop, and says why if the points prove it. */
import { namesIn } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import type { ViewStop, StepInput } from '../../../member/base/rules/rule-view.ts';
import { errorParts } from '../../../member/base/errors/error-words.ts';
import { formatRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { nearest } from '../../../member/base/text/nearest.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { ancestorsOf } from '../../../member/pipeline/graph/walk.ts';
import { expressionText } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { JoinNode } from '../../../member/pipeline/nodes/join/join.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { WhereNode } from '../../../member/pipeline/nodes/where.ts';
import { WindowNode } from '../../../member/pipeline/nodes/window.ts';
import type { LambdaNode } from '../../../member/tick/syntax/node.ts';
import { formatDuration } from '../../../member/tick/text/duration.ts';
import { countFlow } from '../alert-drill/alert-path.ts';
import type { PreviewNode } from '../preview/outcome.ts';
import { msOf } from './spells.ts';
import type { NodeTraffic } from './traffic.ts';

/** What the data has, beside the points that the script reads. */
export interface KnownNames {
  /** Such as `telegraf.autogen`. Empty if they are not known. */
  readonly places: readonly string[];
  /** All databases. Only set if the script's data is missing. */
  readonly databases?: readonly string[];
  readonly measurements: readonly string[];
  readonly fields: readonly string[];
}

interface Scene {
  readonly node: PipelineNode;
  readonly counted: PreviewNode | undefined;
  /** What each parent has passed on. */
  readonly inputs: readonly NodeTraffic[];
  readonly known: KnownNames;
  readonly dbrps: readonly Dbrp[];
}

type Explanation = Partial<Omit<ViewStop, 'node'>>;

const mostLines = 4;

/** The node that passes nothing on although all its parents do, on the way to this one. */
export function findStop(end: PipelineNode, counted: readonly PreviewNode[]): PipelineNode | undefined {
  const nodes = [end, ...ancestorsOf([end], ({ feeders }) => feeders)];
  const { endsAt } = countFlow({ alert: end, nodes }, counted);
  return endsAt;
}

/** Why a node fails for every point, in the words of someone who writes scripts. */
export function failureText({ counted, inputs, known }: Scene): string | undefined {
  const { cause: lastError = null, missing } = counted ?? {};
  if (lastError === null) return undefined;

  if (missing !== undefined) {
    const isValue = inputs.some(({ values }) => [...values.values()].some(({ texts }) => texts.has(missing)));
    if (isValue) return `"${missing}" in double quotes is a field or tag. For a string, write '${missing}'.`;
    return `No point has a field or tag ${missing}. ${hint(missing, [...columnsOf(inputs), ...known.fields])}`.trim();
  }

  const [left, right] = errorParts('mismatched-operands', lastError);
  if (left !== undefined && right !== undefined)
    return `It compares a value of type ${left} with one of type ${right}. Convert one of them, for example with ${left}().`;

  const [call, type = ''] = errorParts('wrong-field-type', lastError);
  return call === undefined ? lastError : `${call} can't work with a field of type ${type}.`;
}

export function explainStop(scene: Scene): ViewStop {
  return { node: scene.node.name, reason: '', remedy: '', inputs: [], ...explanationOf(scene) };
}

function explanationOf(scene: Scene): Explanation {
  const { node, inputs } = scene;
  const failure = failureText(scene);
  if (failure !== undefined) return { reason: failure };

  if (node instanceof FromNode) return explainSource(node, scene) ?? explainFilter(node.condition, inputs);
  if (node instanceof WhereNode) return explainFilter(node.condition, inputs);
  if (node instanceof WindowNode) return explainWindow(node, inputs);
  if (node instanceof QueryNode) return { reason: 'Its query returns no rows.' };
  return node instanceof JoinNode ? explainJoin(node, inputs) : {};
}

function explainSource(node: FromNode, { known, dbrps, inputs }: Scene): Explanation | undefined {
  const { measurement, database, retentionPolicy } = node;
  const read = dbrps.filter(({ db, rp }) => [db, ''].includes(database) && [rp, ''].includes(retentionPolicy));
  const textOf = (places: readonly Dbrp[]): string[] => places.map(({ db, rp }) => `${db}.${rp}`);
  if (read.length === 0 && dbrps.length > 0)
    return {
      reason: `It selects another database than ${textOf(dbrps).join(', ')}, which the task reads.`,
      isMisplaced: true,
    };

  const { databases = [] } = known;
  const missing = databases.length === 0 ? undefined : read.find(({ db }) => !databases.includes(db));
  if (missing !== undefined) {
    const meant = nearest(missing.db, databases);
    return {
      reason: `There is no database ${missing.db}.`,
      remedy: meant === null ? '' : `Did you mean ${meant}?`,
      inputs: [listing('The databases that exist', databases, 12)],
      isMisplaced: true,
    };
  }

  const isElsewhere =
    known.places.length > 0 && read.length > 0 && !textOf(read).some((place) => known.places.includes(place));
  if (isElsewhere)
    return {
      reason: `The task reads ${textOf(read).join(', ')}, but the data is in ${known.places.join(', ')}.`,
      isMisplaced: true,
    };

  if (measurement !== '' && known.measurements.length > 0 && !known.measurements.includes(measurement)) {
    const meant = nearest(measurement, known.measurements);
    return {
      reason: `No data has the measurement ${measurement}.`,
      remedy: meant === null ? '' : `Did you mean ${meant}?`,
      inputs: [listing('The measurements that exist', known.measurements, 12)],
    };
  }

  return inputs.every(({ timesMs }) => timesMs.size === 0) ? {} : undefined;
}

function explainFilter(condition: LambdaNode | undefined, inputs: readonly NodeTraffic[]): Explanation {
  if (condition?.expression === undefined) return {};

  const names = [...new Set(namesIn(condition))];
  const texts = partsOf(condition).flatMap((part) => (part.kind === 'string' ? [part.value] : []));
  const column = texts.find((text) => columnsOf(inputs).includes(text));
  if (column !== undefined && names.length === 0)
    return {
      reason: `'${column}' in single quotes is a string.`,
      remedy: `To refer to a field or tag, write "${column}".`,
    };

  const rejected = names.flatMap((name) => {
    const seen = inputs[0]?.values.get(name);
    if (seen === undefined) return [];
    if (seen.texts.size > 0) return [listing(`The values of ${name}`, [...seen.texts].sort(), 8)];

    const [lowest, highest] = [seen.lowest, seen.highest].map((value) => Number(value.toPrecision(4)));
    return [listing(`The values of ${name}`, [`between ${lowest} and ${highest}`], 1)];
  });
  return { reason: `${expressionText(condition.expression)} was never true.`, inputs: rejected };
}

function explainWindow({ periodNs, everyNs, isFilled }: WindowNode, [input]: readonly NodeTraffic[]): Explanation {
  const [firstMs] = [...(input?.timesMs ?? [])].sort((a, b) => a - b);
  const waitNs = isFilled ? periodNs : everyNs;
  if (firstMs === undefined || waitNs === 0n) return { reason: 'It is still collecting points.' };

  const reason = `It is still collecting: it passes its points on when one arrives after its end, at most ${formatDuration(waitNs)} after the first.`;
  return { reason, untilMs: firstMs + msOf(waitNs) };
}

function explainJoin(node: JoinNode, inputs: readonly NodeTraffic[]): Explanation {
  const tagsOf = ({ groups }: NodeTraffic): readonly string[] => Object.keys([...groups.values()][0] ?? {}).sort();
  const shared = tagsOf(inputs[0] ?? emptyTraffic).filter((tag) =>
    inputs.every((input) => tagsOf(input).includes(tag)),
  );
  const nameOf = (index: number): string => node.names[index] ?? `Side ${index + 1}`;

  const sides = inputs.map((input, index) => {
    const tags = tagsOf(input);
    const odd = tags.filter((tag) => !shared.includes(tag));
    const lines = Array.from(input.groups.values(), (own) =>
      [...shared, ...odd].map((tag) => `${tag}=${own[tag]}`).join(' '),
    );
    const grouping = tags.length === 0 ? 'not grouped' : `grouped by ${tags.join(' and ')}`;
    const title = `${nameOf(index)} is ${grouping}`;
    return { ...listing(title, tags.length === 0 ? [] : lines.sort(), mostLines - 1), odd };
  });

  if (node.dimensions.length > 0) return { inputs: sides };
  if (sides.some(({ odd }) => odd.length > 0)) {
    const on = shared.map((tag) => `'${tag}'`).join(', ');
    const remedy =
      shared.length === 0 ? 'Group both sides alike.' : `Group both sides alike, or add .on(${on}) to the join.`;
    return { reason: 'Its sides are grouped by different tags, so no point finds a partner.', remedy, inputs: sides };
  }

  const [first = emptyTraffic, ...others] = inputs;
  const sharesGroup = [...first.groups.keys()].some((key) => others.every(({ groups }) => groups.has(key)));
  if (!sharesGroup) return { reason: 'Its sides have no group in common, so no point finds a partner.', inputs: sides };

  const sharesTime = [...first.timesMs].some((ms) => others.every(({ timesMs }) => timesMs.has(ms)));
  if (sharesTime || node.toleranceNs > 0n) return { inputs: sides };

  const times = inputs.map(({ timesMs }, index) => {
    const newest = [...timesMs].sort((a, b) => b - a).slice(0, mostLines - 1);
    const lines = newest.map((ms) => formatRfc3339(BigInt(ms) * 1_000_000n));
    return { title: `The latest times of ${nameOf(index)}`, lines, odd: [], total: timesMs.size };
  });
  return {
    reason: 'The points of its sides never have the same time.',
    remedy: 'Add a .tolerance() to the join.',
    inputs: times,
  };
}

const emptyTraffic: NodeTraffic = { groups: new Map(), values: new Map(), timesMs: new Set() };

function listing(title: string, lines: readonly string[], most: number): StepInput {
  return { title, lines: lines.slice(0, most), odd: [], total: lines.length };
}

function columnsOf(inputs: readonly NodeTraffic[]): readonly string[] {
  return inputs.flatMap(({ values }) => [...values.keys()]);
}

function hint(wrong: string, known: readonly string[]): string {
  const others = [...new Set(known)].filter((name) => name !== wrong);
  const meant = nearest(wrong, others);
  if (meant !== null) return `Did you mean ${meant}?`;
  return others.length === 0 ? '' : `They have ${others.slice(0, 6).join(', ')}.`;
}
