/** Shows what an edited rule does, while the user is asked to confirm its save. It never holds the save up. */
import { Check, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import type { RolloutCheck } from '../../../electron/contract/connections.ts';
import { wallNow } from '../../ui/clock.ts';
import { Icon } from '../../ui/icon.tsx';
import type { TaskContent } from '../api/tasks.ts';
import { useLab } from '../app/lab-context.tsx';
import { useQuestion } from '../query/use-question.ts';
import { useAccess } from '../rule-view/use-access.ts';
import { tryEdit } from './edit-trial.ts';

type Line = Pick<RolloutCheck, 'result' | 'text'>;

const untried = (cause: string): Line => ({ result: 'unknown', text: `It was not tried on recent data: ${cause}` });

const causes = { off: 'replays are switched off for this connection.', 'no-influx': 'no InfluxDB is known.' };

export function EditEvidence({
  member,
  content,
}: {
  readonly member: string;
  readonly content: TaskContent;
}): ReactElement {
  const { bridge } = useLab();
  const access = useAccess();
  const { value, error } = useQuestion(
    bridge,
    typeof access === 'string'
      ? null
      : {
          key: ['edit-trial', member, content, access],
          read: () => tryEdit(bridge, member, content, { ...access, toMs: Math.floor(wallNow()) }),
          afterChange: 'never',
        },
    { keepsPrevious: true },
  );

  const tried: readonly Line[] | null = error === null ? value : [untried(error.message)];
  const lines = access === 'off' || access === 'no-influx' ? [untried(causes[access])] : tried;
  return (
    <div role="status" aria-label="What it does" className="grid shrink-0 content-start gap-1.5">
      {lines === null && <p className="text-ink-3">Trying it on recent data</p>}
      {lines?.length === 0 && <p className="text-ink-3">No enabled task uses this template.</p>}
      {lines?.map((line) => (
        <EvidenceLine key={line.text} of={line} />
      ))}
    </div>
  );
}

export function EvidenceLine({ of: { result, text } }: { readonly of: Line }): ReactElement {
  const isGood = result === 'good';
  return (
    <p className="flex gap-2">
      <Icon
        of={isGood ? Check : TriangleAlert}
        className={isGood ? 'mt-0.5 shrink-0 text-alive' : 'mt-0.5 shrink-0 text-suspect'}
      />
      <span className="min-w-0 break-words">{text}</span>
    </p>
  );
}
