/** Chooses the data that a rule's view replays. */
import { ChevronDown } from 'lucide-react';
import { useRef, type ReactElement, type Ref } from 'react';
import { chooseCsv, csvEndings, openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { fileName, idOfFile, useProject } from '../../../shared/project/use-project.ts';
import { Button } from '../../../ui/button.tsx';
import { FileField } from '../../../ui/file-button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { ranges, useDataChoice } from './data-choice.ts';
import type { ViewPaneState } from './use-view-pane.ts';
import { titleOf } from '../recordings/recorded.ts';

export function DataMenu({
  pane: { choice, subject },
  onRecordings,
  ref,
}: {
  readonly ref: Ref<HTMLButtonElement>;
  readonly pane: ViewPaneState;
  readonly onRecordings: () => void;
}): ReactElement {
  const { draft } = subject;
  const { kind, lengthMs, recording, test } = choice;

  // In a project, the data of the script's tests is offered too. A test `uses` its script first.
  const files = useProject()?.files ?? [];
  const script = files.find((file) => file.kind === 'task' && idOfFile(file.path) === draft.task);
  const tests = files.filter((file) => file.kind === 'test' && script !== undefined && file.uses[0] === script.path);

  const recent = ranges.map((range) => ({
    name: range.name,
    isChecked: kind === 'recent' && range.lengthMs === lengthMs,
    run: () => useDataChoice.setState({ kind: 'recent', lengthMs: range.lengthMs }),
  }));

  const samples = [
    { name: 'Pasted lines', isChecked: kind === 'lines', run: () => useDataChoice.setState({ kind: 'lines' }) },
    ...tests.map(({ path }) => ({
      id: path,
      name: fileName(path),
      isChecked: kind === 'test' && test?.path === path,
      run: () => useDataChoice.setState({ kind: 'test', test: { task: draft.task, path } }),
    })),
    { name: 'Recordings', isChecked: kind === 'recording', run: onRecordings },
  ];

  const backtest = {
    name: 'Backtest',
    detail: 'days of history',
    run: () => openBacktest({ subject: draft.task, unsaved: draft }),
  };

  const csvField = useRef<HTMLInputElement>(null);
  const csv = { name: 'CSV file', detail: 'backtest an export', run: () => csvField.current?.click() };

  const backtestFile = (file: File): Promise<void> => {
    backtest.run();
    return chooseCsv(file);
  };

  const names = {
    recent: recent.find(({ isChecked }) => isChecked)?.name,
    lines: 'Pasted lines',
    test: fileName(test?.path ?? ''),
    recording: titleOf(recording?.id ?? ''),
  };

  return (
    <>
      <FileField ref={csvField} label="CSV file to backtest" accept={csvEndings} onFile={backtestFile} />
      <ButtonMenu
        label="Data"
        width={240}
        groups={[recent, samples, [backtest, csv]]}
        trigger={
          <Button ref={ref} aria-label={`Data: ${names[kind]}`} className="max-w-44 shrink-0">
            <span className="truncate">{names[kind]}</span>
            <Icon of={ChevronDown} size={13} className="shrink-0" />
          </Button>
        }
      />
    </>
  );
}
