/** The sources of *Try*. Comparing versions on a recording, and a backtest, need the whole screen. */
import { ArrowLeft } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { create } from 'zustand';
import { Button } from '../../ui/button.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { useIsLab } from '../app/lab-context.tsx';
import { goTo, openScripts } from '../app/session.ts';
import { ScreenHeader } from '../screen/screen-header.tsx';

export type View = 'chart' | 'points' | 'events';

export interface TryChoice {
  readonly kind: 'recent' | 'lines' | 'recording' | 'test';
  readonly text: string;
  readonly recording: { readonly member: string; readonly id: string } | null;
  /** The test that the user has asked to see, and the task that it tests. */
  readonly test: { readonly task: string; readonly path: string } | null;
  readonly view: View;
  /** The height of the chart or list. Null until the user has changed it. */
  readonly height: number | null;
}

/**
 * The input data and view that the user has chosen. All scripts share this choice, so another script can be tried on
 * the same pasted lines.
 */
export const useTryChoice = create<TryChoice>(() => ({
  kind: 'recent',
  text: '',
  recording: null,
  test: null,
  view: 'chart',
  height: null,
}));

type Source = TryChoice['kind'] | 'backtest';

interface SourcesProps {
  readonly value: Source;
  readonly isBatch?: boolean;
  readonly hasTest?: boolean;
  readonly onChange: (source: Source) => void;
}

/** Recent data is offered only for a lab, because a remote cluster does not record what its members receive. */
export function trySources(isLab: boolean, isBatch: boolean, hasTest: boolean) {
  return [
    ...(isLab ? [{ value: 'recent', label: isBatch ? 'Lab data' : 'Last 5 min' } as const] : []),
    { value: 'lines', label: 'Pasted lines' },
    { value: 'recording', label: 'Recording' },
    { value: 'backtest', label: 'Backtest', title: 'Days of history from InfluxDB' },
    ...(hasTest ? [{ value: 'test', label: 'Test' } as const] : []),
  ] as const;
}

export function TrySources({ value, isBatch = false, hasTest = false, onChange }: SourcesProps): ReactElement {
  return (
    <Segmented<Source>
      label="Test data"
      value={value}
      segments={trySources(useIsLab(), isBatch, hasTest)}
      onChange={onChange}
    />
  );
}

/** The header of *Try* while it fills the screen. */
export function TryHeader({
  source,
  actions,
}: {
  readonly source: Source;
  readonly actions?: ReactNode;
}): ReactElement {
  const choose = (kind: Source): void => {
    if (kind === 'backtest') return goTo('tasks', 'backtest');
    useTryChoice.setState({ kind });
    if (kind === 'recording') goTo('tasks', 'recordings');
    else openScripts();
  };
  return (
    <ScreenHeader
      title="Try"
      lead={<Button look="ghost" bare icon={ArrowLeft} aria-label="Back to the script" onClick={openScripts} />}
      choice={<TrySources value={source} onChange={choose} />}
      actions={actions}
    />
  );
}
