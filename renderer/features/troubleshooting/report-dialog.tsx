import { Save } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { HostError } from '../../../electron/contract/requests.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { download } from '../../shared/files/download.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';

/** Lets the user read the whole troubleshooting report before it is saved. */
export function ReportDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const { bridge } = useLab();
  // The host saves its latest report, so no other one may be made while the user reads this one.
  const report = useQuestion(bridge, hostCall('trouble.report', null, { afterChange: 'never' }));
  const text = report.value?.text ?? null;
  const [file, setFile] = useState<string | null>(null);
  const [saveError, setError] = useState<HostError | null>(null);
  const error = saveError ?? (report.isReading ? null : report.error);
  const save = async (): Promise<void> => {
    if (window.desktop !== undefined) return download('kapacitor-lab-report.txt', text ?? '');
    const answer = await bridge.request('trouble.save', null);
    if (answer.ok) setFile(answer.value.file);
    else setError(answer.error);
  };
  const again = async (): Promise<void> => {
    setError(null);
    await (text === null ? report.again() : save());
  };
  return (
    <Dialog
      label="Report"
      isOpen
      onClose={onClose}
      width={860}
      foot={
        <>
          <span role="status" aria-label="Saved report" className="flex min-w-0 items-center gap-1 text-xs text-ink-2">
            {file === null ? (
              `Reports are ${window.desktop === undefined ? "saved in the lab's folder and " : ''}never sent anywhere.`
            ) : (
              <>
                <span className="mono truncate">{file}</span>
                <CopyButton label="Copy report path" text={file} />
              </>
            )}
          </span>
          <span className="ml-auto" />
          {text !== null && <CopyButton label="Copy report" text={text} />}
          <Button onClick={onClose}>Close</Button>
          <Button look="primary" icon={Save} isOff={text === null || file !== null} onClick={save}>
            Save report
          </Button>
        </>
      }
    >
      {error !== null && <ErrorPanel title="Could not create the report." original={error.message} onRetry={again} />}
      {report.isReading && <LoadingPanel what="Collecting information and removing secrets" />}
      {text !== null && (
        <pre
          tabIndex={0}
          aria-label="Report text"
          role="region"
          className="mono min-h-0 overflow-auto border-t border-line-1 bg-sunken px-[22px] py-3 text-xs whitespace-pre-wrap text-ink-2"
        >
          {text}
        </pre>
      )}
    </Dialog>
  );
}
