/** Works out what the chart of a rule's view draws. This module has no side effects. */
import { levelRank } from '../../../../member/alerts/model/level.ts';
import type { RuleView, Spell, ViewGroup } from '../../../../member/base/rules/rule-view.ts';
import type { ChartThreshold } from '../../../shared/chart/threshold-line.tsx';
import type { ChartLane, ChartLine } from '../../../shared/chart/time-chart.tsx';
import { chartThresholds, lineOf, stateLane, versionLanes } from '../../../shared/rule-view/chart-parts.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { counted } from '../../../state/selectors/words.ts';

/** A spell is a stretch of time in which a group had one raised level. */
export type GroupSpells = Pick<ViewGroup, 'name' | 'spells'>;

interface ChartInput {
  readonly view: RuleView;
  readonly rows: readonly Claim[];
  /** The group whose line is highlighted, and whose levels are drawn below the plot. */
  readonly chosen: Claim | undefined;
  /** Its levels as the members have recorded them, and those of the other groups. Each is null without a record. */
  readonly recorded: readonly Spell[] | null;
  readonly recordedOthers: readonly GroupSpells[] | null;
  readonly isLive: boolean;
  readonly isEdited: boolean;
  /** False while the rule runs with a stand-in for its threshold. */
  readonly hasLevels: boolean;
}

interface ChartContent {
  readonly fromMs: number;
  readonly lines: readonly ChartLine[];
  readonly thresholds: readonly ChartThreshold[];
  readonly lanes: readonly ChartLane[];
}

const mostStateLanes = 8;
const mostSpellsInLane = 1_000;
const shortestChartMs = 60_000;

/** A number is drawn as a line for each group, and a state as a lane for each. */
export function chartContent(input: ChartInput): ChartContent {
  const { view, isLive, hasLevels } = input;
  const drawn = view.groups.filter(({ curve }) => curve !== undefined);

  // A live chart begins with its first point, because a young lab's data would be a sliver of the whole range.
  const firstMs = Math.min(view.toMs - shortestChartMs, ...drawn.map(firstPointMs));
  const fromMs = isLive ? Math.max(view.fromMs, firstMs) : view.fromMs;

  const thresholds = hasLevels ? chartThresholds(view) : [];
  const lanes = hasLevels ? levelLanes(input) : [];
  if (view.kind === 'value') return { fromMs, thresholds, lanes, lines: valueLines(drawn, input) };

  const states = drawn.slice(0, mostStateLanes).map((group) => stateLane(group));
  return { fromMs, thresholds, lanes: [...states, ...lanes], lines: [] };
}

function firstPointMs({ curve = [] }: ViewGroup): number {
  const [atMs = Infinity] = curve[0] ?? [];
  return atMs;
}

function valueLines(groups: readonly ViewGroup[], { rows, chosen, hasLevels, isEdited }: ChartInput): ChartLine[] {
  // A line gets a level's colour only if it shows why: the replay agrees with the members, and no other `field` than
  // the charted one decides the level.
  const explained = rows.filter((row) => row.verdict !== 'differs' && row.group?.field === null);
  const coloured = hasLevels && !isEdited ? explained : [];
  const levels = new Map(coloured.map(({ key, level }) => [key, level]));

  return groups.map((group) => {
    const calmTone = group.key === chosen?.key ? 'chosen' : undefined;
    return lineOf(group, levels.get(group.key) ?? calmTone);
  });
}

function levelLanes(input: ChartInput): readonly ChartLane[] {
  const { view, chosen, recorded, isEdited } = input;
  if (chosen === undefined) return [];

  const group = view.groups.find(({ key }) => key === chosen.key);

  // An edit gets a lane for each version, unless the replay differs from the members, and so would mislead.
  const differsFromMembers = chosen.cause !== undefined;
  if (isEdited && group !== undefined && !differsFromMembers) return versionLanes(group);

  const lane =
    recorded === null
      ? { label: 'Replay', spells: group?.spells ?? [], note: chosen.name }
      : { label: 'Raised', spells: recorded, isRecord: true, note: chosen.name };
  return [lane, ...othersLane(input)];
}

/** One lane with the incidents of all other groups, if they have had any. */
function othersLane({ view, chosen, recordedOthers }: ChartInput): readonly ChartLane[] {
  const others = recordedOthers ?? view.groups.filter(({ key }) => key !== chosen?.key);
  const raised = others.filter(({ spells }) => spells.length > 0);
  const [first] = raised;
  if (first === undefined) return [];

  // The worst level is drawn last, and so on top.
  const spells = raised.flatMap((group) => group.spells).sort((a, b) => levelRank(a.level) - levelRank(b.level));
  const note = raised.length === 1 ? first.name : counted(raised.length, 'group');
  return [{ label: 'Others', spells: spells.slice(-mostSpellsInLane), isRecord: recordedOthers !== null, note }];
}
