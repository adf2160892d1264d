/**
 * A field whose text can't be read keeps its last valid value, such as the 2 of `2k`. Its form must not save that, so
 * the field reports itself here.
 */
import { createContext, useCallback, useContext, useId, useLayoutEffect, useState } from 'react';

/** A null label takes the field's report back. */
type Report = (id: string, label: string | null) => void;

export const UnreadFieldsContext = createContext<Report | null>(null);

export interface UnreadFields {
  /** Why the form can't be saved. Null if all its fields can be read. */
  readonly problem: string | null;
  /** The value for `UnreadFieldsContext`. */
  readonly report: Report;
}

export function useUnreadFields(): UnreadFields {
  const [labels, setLabels] = useState<ReadonlyMap<string, string>>(new Map());

  const report = useCallback<Report>((id, label) => {
    setLabels((known) => {
      const next = new Map(known);
      if (label === null) next.delete(id);
      else next.set(id, label);
      return next;
    });
  }, []);

  const [first] = labels.values();
  return { problem: first === undefined ? null : `Correct “${first}”.`, report };
}

export function useReportUnread(label: string, isUnread: boolean): void {
  const report = useContext(UnreadFieldsContext);
  const id = useId();

  useLayoutEffect(() => {
    if (!isUnread) return undefined;

    report?.(id, label);
    return () => report?.(id, null);
  }, [report, id, label, isUnread]);
}
