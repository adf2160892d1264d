/** What the user can do after a rollback has failed. */
import { Download, GitCompare } from 'lucide-react';
import type { ReactElement } from 'react';
import { oldFileName, type RolloutState } from '../../../electron/contract/connections.ts';
import { download } from '../../shared/files/download.ts';
import { goTo } from '../../shared/app/session.ts';
import { Button } from '../../ui/button.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';

export function NextSteps({ oldFiles }: Pick<RolloutState, 'oldFiles'>): ReactElement {
  const places = [...new Set(oldFiles.map(({ member }) => member))];
  return (
    <section aria-label="What to do next" className="grid justify-items-start gap-2">
      <h2 className="text-ink-3">What to do next</h2>
      <p>
        Save the old versions now, because the app does not keep them. Then fix the error below and restore them. In
        these files, each secret is replaced by “removed”, so put the secrets back before you restore.
      </p>
      {places.map((place) => (
        <div key={place} className="w-full">
          <h3 className="font-[550]">{place === null ? 'On any member' : `On ${place}`}</h3>
          <ul>
            {oldFiles
              .filter(({ member }) => member === place)
              .map((file) => (
                <OldFile key={`${file.kind} ${file.topic} ${file.id}`} {...file} />
              ))}
          </ul>
        </div>
      ))}
      <Button icon={GitCompare} onClick={() => goTo('differences')}>
        Compare the members
      </Button>
    </section>
  );
}

function OldFile(file: RolloutState['oldFiles'][number]): ReactElement {
  const { kind, id, text } = file;
  const name = oldFileName(file);
  return (
    <li className="flex min-h-7 items-center justify-between gap-2">
      <span className="min-w-0 break-words">
        <Named text={id} /> <span className="text-ink-3">{kind}</span>
      </span>
      {text === null ? (
        <span className="shrink-0 text-ink-2">added by this rollout; delete it</span>
      ) : (
        <Button
          icon={Download}
          className="h-6 text-xs"
          spokenName={`Save ${name}`}
          onClick={() => download(name, text)}
        >
          Save
        </Button>
      )}
    </li>
  );
}
