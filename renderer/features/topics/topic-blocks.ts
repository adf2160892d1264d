/** Joins each topic with its handlers, their backlogs and its open alerts. This module has no side effects. */
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import type { Firing } from '../../../member/api/firing-account.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { isFailingLine, type Delivery } from '../../shared/alerts/delivery-summary.tsx';
import { kindTitle } from '../../shared/alerts/receiver-words.ts';
import type { BacklogRow } from '../../shared/api/backlogs.ts';
import type { HandlerProblem } from '../../shared/verdict/handler-problems.ts';
import type { TopicRow } from './use-topic-data.ts';

export interface HandlerLine extends Delivery {
  readonly handler: HandlerSpec;
  /** Only the ID is known of a handler that is just `reported` in a backlog. */
  readonly origin: 'topic' | 'script' | 'reported';
}

export interface TopicBlock extends TopicRow {
  /** Failing ones come first. */
  readonly lines: readonly HandlerLine[];
  readonly firing: readonly Pick<Firing, 'level'>[];
}

interface BlockFacts {
  readonly backlogs: readonly BacklogRow[];
  readonly troubles: readonly HandlerProblem[];
  readonly alerts: readonly Pick<Firing, 'topic' | 'level'>[];
}

const mostUnfolded = 5;

/** Topics with a failing handler come first. The others keep their order, so that an alert moves no row. */
export function topicBlocks(rows: readonly TopicRow[], facts: BlockFacts): readonly TopicBlock[] {
  const backlogs = grouped(facts.backlogs, ({ topic }) => topic);
  const troubles = grouped(facts.troubles, ({ topic }) => topic);
  const alerts = grouped(facts.alerts, ({ topic }) => topic);

  const blocks = rows.map((row) => ({
    ...row,
    lines: listLines(row, backlogs.get(row.topic) ?? [], troubles.get(row.topic) ?? []),
    firing: alerts.get(row.topic) ?? [],
  }));
  return blocks.sort((a, b) => Number(b.lines.some(isFailingLine)) - Number(a.lines.some(isFailingLine)));
}

function listLines(
  { topic, state, inline }: TopicRow,
  backlogs: readonly BacklogRow[],
  troubles: readonly HandlerProblem[],
): readonly HandlerLine[] {
  const toLine = (handler: HandlerSpec, origin: HandlerLine['origin']): HandlerLine => ({
    handler,
    origin,
    backlog: backlogs.find((backlog) => backlog.handler === handler.id),
    trouble: troubles.find((trouble) => trouble.handler === handler.id),
  });

  const lines = [
    ...inline.map((handler) => toLine(handler, 'script')),
    ...(state.handlers ?? []).map((handler) => toLine(handler, 'topic')),
  ];
  for (const { handler: id } of backlogs) {
    const isListed = lines.some(({ handler }) => handler.id === id);
    if (!isListed) lines.push(toLine({ id, topic, kind: '', options: null, match: '' }, 'reported'));
  }

  return lines.sort((a, b) => Number(isFailingLine(b)) - Number(isFailingLine(a)));
}

/** The lines of a folded topic. Only healthy handlers fold, and never the chosen one. */
export function unfoldedLines(lines: readonly HandlerLine[], chosenId: string | null): readonly HandlerLine[] {
  return lines.filter(
    (line, index) =>
      index < mostUnfolded || isFailingLine(line) || line.backlog !== undefined || line.handler.id === chosenId,
  );
}

/** Keeps a whole topic if its name has the text, and otherwise the handlers that have it. */
export function searchBlocks(blocks: readonly TopicBlock[], text: string): readonly TopicBlock[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return blocks;

  const hasText = (...parts: readonly string[]): boolean => parts.some((part) => part.toLowerCase().includes(wanted));
  return blocks.flatMap((block) => {
    if (hasText(block.topic, block.name)) return block;

    const lines = block.lines.filter(({ handler: { id, kind, match, options } }) =>
      hasText(id, kind, kindTitle(kind), match, JSON.stringify(options)),
    );
    return lines.length === 0 ? [] : { ...block, lines };
  });
}
