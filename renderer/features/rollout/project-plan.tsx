/** What a project adds to the review: the choices of `apply`, and what its plan says besides the changes. */
import type { ReactElement } from 'react';
import type { ProjectReview } from '../../../electron/contract/connections.ts';
import { CheckField, SelectField } from '../../ui/fields.tsx';
import type { Source } from './use-rollout.ts';

interface ChoicesProps {
  readonly source: Source;
  readonly project: ProjectReview;
  readonly onChange: (source: Source) => void;
}

export function ProjectChoices({ source, project, onChange }: ChoicesProps): ReactElement | null {
  const { environment = '', ...rest } = source;
  // Deploying one rule deletes nothing.
  const canPrune = source.task === undefined;
  if (!canPrune && project.environments.length === 0) return null;

  return (
    <div className="flex shrink-0 flex-wrap items-end gap-x-3 border-b border-line-1 px-5 py-2">
      {project.environments.length > 0 && (
        <SelectField
          label="Environment"
          className="w-28"
          value={environment}
          options={[{ value: '', name: 'None' }, ...project.environments.map((name) => ({ value: name, name }))]}
          onChange={(value) => onChange(value === '' ? rest : { ...rest, environment: value })}
        />
      )}
      {canPrune && (
        <div className="pb-0.5 text-xs">
          <CheckField
            label="Prune what has no file"
            isOn={source.prunes === true}
            onChange={(prunes) => onChange({ ...source, prunes })}
          />
        </div>
      )}
    </div>
  );
}

export function ProjectRemarks({
  project: { left, remarks, warnings },
}: Pick<ChoicesProps, 'project'>): ReactElement | null {
  if (left.length + remarks.length === 0) return null;
  return (
    <ul
      aria-label="About the project"
      tabIndex={0}
      className="grid max-h-28 shrink-0 gap-1 overflow-y-auto border-b border-line-1 px-5 py-2.5 text-xs"
    >
      {[...left, ...remarks].map((text) => (
        <li key={text} className={left.includes(text) || warnings.includes(text) ? 'text-suspect' : 'text-ink-2'}>
          {text}
        </li>
      ))}
    </ul>
  );
}
