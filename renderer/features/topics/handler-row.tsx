/** One handler in the table of topics: where it sends, which events, and whether they get there. */
import { ChevronRight, FileCode } from 'lucide-react';
import type { ReactElement } from 'react';
import { isUntilOk } from '../../../member/handlers/until-ok.ts';
import { DeliverySummary, isFailingLine } from '../../shared/alerts/delivery-summary.tsx';
import { receiverWords } from '../../shared/alerts/receiver-words.ts';
import { useDrafts } from '../../shared/app/drafts.ts';
import { useCanChange, useHasOriginalApi } from '../../shared/app/lab-context.tsx';
import { openTask } from '../../shared/app/session.ts';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useRefusal } from '../../ui/refusals.ts';
import { matchWords, type MatchWords } from './match-words.ts';
import type { HandlerLine } from './topic-blocks.ts';
import { draftName } from './use-editing.ts';

/** In a narrow table, a row's cells are stacked. */
export function handlerColumns(hasDelivery: boolean): string {
  return classes(
    'grid gap-x-4 px-3',
    hasDelivery ? '@2xl:grid-cols-[minmax(0,7fr)_minmax(0,6fr)_minmax(0,6fr)]' : '@2xl:grid-cols-2',
  );
}

/** A stacked cell has no heading, so it is left out if it would only say "All" or "Nothing waiting". */
const stackedCell = (hasNews: boolean): string => (hasNews ? '@max-2xl:pl-[22px]' : '@max-2xl:sr-only');

interface HandlerRowProps {
  readonly line: HandlerLine;
  readonly isChosen: boolean;
  readonly isDeliveryKnown: boolean;
  readonly onOpen: () => void;
  readonly onDelete: () => void;
}

export function HandlerTableRow({ line, isChosen, isDeliveryKnown, onOpen, onDelete }: HandlerRowProps): ReactElement {
  const { handler, origin } = line;
  const hasDelivery = !useHasOriginalApi();
  const refusal = useRefusal('change');
  const canEdit = useCanChange() && refusal === undefined && origin === 'topic';
  const isEdited = useDrafts().has(draftName(handler.topic, handler.id));

  const { title, target } = receiverWords(handler);
  const match = matchWords(handler.match);
  const isIdImplied = origin === 'script' || (match.kind === 'rule' && handler.id === `rule-${match.task}`);
  const isFailing = isFailingLine(line);
  const usualFill = isFailing ? 'bg-dead-soft' : 'hover:bg-hover';

  return (
    <div
      role="row"
      className={classes(
        'group relative col-2 rounded-md py-2 text-xs leading-5 text-ink-2',
        handlerColumns(hasDelivery),
        isChosen ? 'bg-focus-soft' : usualFill,
      )}
    >
      <div role="cell" aria-colindex={2} className="flex gap-2">
        <button
          type="button"
          data-row
          aria-label={handler.id}
          aria-description={`${title} ${target}, for ${handler.topic}`}
          aria-current={isChosen || undefined}
          tabIndex={isChosen ? 0 : -1}
          onClick={onOpen}
          onKeyDown={({ key }) => (key === 'Delete' || key === 'Backspace') && canEdit && onDelete()}
          className="absolute inset-0 scroll-mt-10 rounded-md -outline-offset-2"
        />
        <Icon of={handlerIcon(handler.kind)} size={14} className="mt-[3px]" />
        <p className="min-w-0">
          <span className="mr-1 text-sm text-ink-1">
            <b className="font-[550]">{title}</b> {target}
          </span>{' '}
          {!isIdImplied && <span className="inline-block">{handler.id}</span>}{' '}
          {isEdited && <Chip tone="focus">edited</Chip>}
        </p>
      </div>
      <div role="cell" aria-colindex={3} className={stackedCell(handler.match !== '' || isFailing)}>
        {origin !== 'reported' && <Match words={match} />}
        {isUntilOk(handler) && ', until they recover'}
        {!hasDelivery && isFailing && <DeliverySummary line={line} isKnown={false} />}
      </div>
      {hasDelivery && (
        <div role="cell" aria-colindex={4} className={stackedCell(isFailing || line.backlog !== undefined)}>
          <DeliverySummary line={line} isKnown={isDeliveryKnown} />
        </div>
      )}
      {!isFailing && line.backlog === undefined && (
        <span
          aria-hidden="true"
          className={classes(
            'pointer-events-none absolute top-2 right-3 flex items-center gap-2 font-medium text-ink-1',
            'invisible group-hover:visible group-has-focus-visible:visible @max-4xl:hidden',
          )}
        >
          {canEdit ? 'Edit or test' : 'Show'}
          <Icon of={ChevronRight} size={14} className="text-ink-2" />
        </span>
      )}
    </div>
  );
}

function Match({ words }: { readonly words: MatchWords }): ReactElement {
  if (words.kind !== 'rule') return <span className={classes(words.kind === 'code' && 'font-mono')}>{words.text}</span>;

  return (
    <>
      Only the rule{' '}
      <button
        type="button"
        tabIndex={-1}
        onClick={() => openTask(words.task)}
        className="relative ml-0.5 rounded-sm bg-grey-soft px-1.5 font-medium whitespace-normal text-ink-1 hover:bg-press"
      >
        <Icon of={FileCode} size={12} className="mr-1.5 inline align-[-2px]" />
        <Named text={words.task} />
      </button>
    </>
  );
}
