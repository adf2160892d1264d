/** Traps of grouping, which make several series share what each should have for itself. */
import type { PipelineNode } from '../graph/node.ts';
import { ancestorsOf } from '../graph/walk.ts';
import type { AlertNode } from '../nodes/alert/alert.ts';
import { DefaultNode } from '../nodes/default.ts';
import { FromNode } from '../nodes/from.ts';
import { GroupByNode } from '../nodes/group-by.ts';
import { QueryNode } from '../nodes/query/query.ts';
import { SideloadNode } from '../nodes/sideload/sideload.ts';
import { warning, type Checked, type Finding } from './finding.ts';
import { hasKnownGroups } from './shapes.ts';
import { usedTags } from './text-traps.ts';

/** A star that comes from a task's vars has its warning in that file. */
export function* quotedStars({ definition, text, spanOf }: Checked): Generator<Finding> {
  const written = [...text.spansOf("'*'"), ...text.spansOf("'''*'''")];
  for (const node of definition.nodes) {
    const groups = node instanceof FromNode || node instanceof GroupByNode || node instanceof QueryNode;
    if (!groups || !node.dimensions.some((one) => one.type === 'string' && one.value === '*')) continue;
    const call = spanOf(node);
    const args = (node instanceof GroupByNode ? text.callsAt(call.from)[0] : text.property(call, 'groupBy'))?.args;
    const own = written.find(({ from }) => args !== undefined && from >= args.from && from < args.to);
    const star = own ?? written[0];
    if (star === undefined) continue;
    yield warning(
      'quoted-star',
      star,
      "In quotes, '*' is the name of one tag, which no point has. So all series share one group.",
      own && { title: 'Use * without quotes', edits: [{ from: own.from, to: own.to, insert: '*' }] },
    );
  }
}

/** An alert node keeps one level for each group, whatever the IDs of the group's points are. */
export function* ungroupedIdTags(node: AlertNode, { inputOf, options, text, spanOf }: Checked): Generator<Finding> {
  const { groups, pinned, isClosed } = inputOf(node);
  // `missing-tag` reports the tags that the points no longer have. A template's grouping may have no value yet.
  if (isClosed || groups.includes('*') || options.isTemplate === true || !hasKnownGroups(node)) return;
  const tags = [...new Set(usedTags(node.messageId))].filter((tag) => !groups.includes(tag) && !isSetAbove(node, tag));
  const span = text.property(spanOf(node), 'id')?.name ?? spanOf(node);
  for (const tag of tags) {
    const cause = `the points are not grouped by it. Add it to groupBy().`;
    // An alert for a whole batch has only the tags of its group.
    if (node.wants === 'batch')
      yield warning('missing-tag', span, `The id shows no value for the tag "${tag}", because ${cause}`);
    // Without recoveries and changes of state, each point is judged by itself.
    else if (!pinned.includes(tag) && (!node.hasNoRecoveries || node.isStateChangesOnly)) {
      const effect = 'share one level, and an OK can go to the wrong ID';
      const finding = warning(
        'ungrouped-id',
        span,
        `The ID names the tag "${tag}", but ${cause} If a group has several values of it, they ${effect}.`,
      );
      // A tag such as the rack may follow from one that is grouped, such as the host.
      yield groups.length === 0 ? finding : { ...finding, severity: 'note' };
    }
  }
}

function isSetAbove(node: PipelineNode, tag: string): boolean {
  return [...ancestorsOf([node])].some(
    (one) => (one instanceof DefaultNode || one instanceof SideloadNode) && one.tags.has(tag),
  );
}
