/** The hooks with which a view asks. It asks for as long as it is shown. */
import { skipToken, useQueries, useQuery, type UseQueryOptions } from '@tanstack/react-query';
import { useEffect, useMemo, useReducer } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { nothingYet, type Live } from './live.ts';
import { askAgain, queryClient, queryKeyOf, queryOf } from './query-client.ts';
import type { Question, Target } from './question.ts';

export interface Asked<T> extends Live<T> {
  readonly isReading: boolean;
  /** True if this is still the answer to the view's previous question. */
  readonly isPrevious: boolean;
  readonly again: () => Promise<void>;
}

/** If `question` is null, nothing is asked. With `keepsPrevious`, an answer stays until the next question has its own. */
export function useQuestion<T>(target: Target, question: Question<T> | null, { keepsPrevious = false } = {}): Asked<T> {
  const noQuestion = queryKeyOf(target, []);
  const query: UseQueryOptions<Live<T>> =
    question === null ? { queryKey: noQuestion, queryFn: skipToken, gcTime: 0 } : queryOf(target, question);
  const { data, isFetching, isPlaceholderData } = useQuery(
    {
      ...query,
      placeholderData: (previous, of) => (keepsPrevious && of?.queryKey[0] === noQuestion[0] ? previous : undefined),
    },
    queryClient,
  );

  return {
    ...(data ?? nothingYet),
    isReading: isFetching,
    isPrevious: isPlaceholderData,
    again: () => askAgain(target, question?.key ?? []),
  };
}

/** With more questions than this, the answers in the background are shown together, because each would cost a render. */
const manyQuestions = 100;
const togetherMs = 500;

/**
 * What `pick` takes from the answer to each question. The view renders, and the list is a new one, only when an item
 * has changed. `questions` and `pick` should stay the same between renders.
 */
export function useQuestions<T, Item>(
  target: Target,
  questions: readonly Question<T>[],
  pick: (live: Live<T>) => Item,
): readonly Item[] {
  const areTogether = questions.length > manyQuestions && questions.every(({ isBackground }) => isBackground);
  const queries = useMemo(
    () =>
      questions.map((question) => ({
        ...queryOf(target, question),
        select: pick as (live: Live<T>) => unknown,
        notifyOnChangeProps: areTogether ? [] : ['data' as const],
      })),
    [target, questions, pick, areTogether],
  );
  useRenderTogether(areTogether ? queries : null);

  const itemsOf = useShallow((results: readonly { readonly data: unknown }[]) =>
    // The cast is safe, because `pick` has selected the data.
    results.map(({ data }) => (data === undefined ? pick(nothingYet) : (data as Item))),
  );
  return itemsOf(useQueries({ queries }, queryClient));
}

function useRenderTogether(queries: readonly { readonly queryHash?: string }[] | null): void {
  const [, render] = useReducer((count: number) => count + 1, 0);

  useEffect(() => {
    if (queries === null) return undefined;

    const hashes = new Set(queries.map(({ queryHash }) => queryHash));
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = queryClient.getQueryCache().subscribe((event) => {
      if (event.type !== 'updated' || event.action.type !== 'success' || !hashes.has(event.query.queryHash)) return;

      timer ??= setTimeout(() => {
        timer = undefined;
        render();
      }, togetherMs);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [queries]);
}

export const wholeLive = <T>(live: Live<T>): Live<T> => live;
export const onlyValue = <T>({ value }: Live<T>): T | null => value;
