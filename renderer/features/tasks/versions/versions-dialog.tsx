/** Lists a rule's versions, shows the difference between any two, and restores one. */
import { useState, type ReactElement } from 'react';
import { hasHiddenParts } from '../../../../member/api/hidden.ts';
import type { TaskVersion } from '../../../../member/api/routes/task-past.ts';
import { keptVersions, saverText } from '../../../../member/base/rules/kept-versions.ts';
import type { ListedTask, ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { ChangeDiff } from '../../../shared/change-review/change-diff.tsx';
import { languageOf } from '../../../shared/text/definition-language.ts';
import { dayAndTime } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { CheckField, SelectField } from '../../../ui/fields.tsx';
import { ErrorPanel } from '../../../ui/panels.tsx';
import { hasOtherSecrets, restoredContent, versionText } from './restoration.ts';
import { useVersions } from './use-versions.ts';

interface VersionsDialogProps {
  readonly task: ListedTask;
  readonly templates: readonly ListedTemplate[];
  /** True if the page has changes that are not saved. */
  readonly isEdited: boolean;
  readonly onRestore: (content: TaskContent) => void;
  readonly onClose: () => void;
}

export function VersionsDialog({ task, templates, isEdited, onRestore, onClose }: VersionsDialogProps): ReactElement {
  const { value, error, again } = useVersions(task);
  const canChange = useCanChange();
  const [wanted, choose] = useState<number | null>(null);
  const [oldSecretsOf, setOldSecretsOf] = useState<number | null>(null);
  const { versions = [], isFromApp = false } = value ?? {};

  const chosen = versions.find(({ number }) => number === wanted) ?? versions[1] ?? versions[0];
  const usesOldSecrets = chosen?.number === oldSecretsOf;

  // Somebody may have changed an original's task since the app has saved it.
  const isPresent = chosen === versions[0] && !isFromApp;
  const isOffered = chosen !== undefined && canChange && !isPresent && !hasHiddenParts(chosen);
  const content = isOffered ? restoredContent(chosen, task, templates, usesOldSecrets) : null;
  const obstacle = isEdited ? 'Save or discard your changes first.' : content?.ok === false && content.error;
  const losesTemplate = content?.ok === true && content.value.templateId !== chosen?.['template-id'];

  const foot = (
    <span className="flex w-full flex-wrap items-center justify-end gap-2">
      {isOffered && hasOtherSecrets(chosen, task) && (
        <span className="mr-auto">
          <CheckField
            label="Restore its old secrets too"
            isOn={usesOldSecrets}
            onChange={(isOn) => setOldSecretsOf(isOn ? chosen.number : null)}
          />
        </span>
      )}
      <Button look="ghost" onClick={onClose}>
        Close
      </Button>
      {isOffered && (
        <Button
          look="primary"
          needs="change"
          isOff={obstacle !== false}
          onClick={() => (content?.ok === true ? onRestore(content.value) : undefined)}
        >
          Restore version {chosen.number}
        </Button>
      )}
    </span>
  );

  return (
    <Dialog label={`Versions of ${task.id}`} isOpen onClose={onClose} width={920} foot={foot}>
      <div className="flex min-h-0 flex-col gap-2 px-[22px] pb-4">
        {value === null && error !== null && (
          <ErrorPanel title="The versions could not be read." original={error.message} onRetry={() => void again()} />
        )}
        {value === null && error === null && <p className="text-ink-2">Reading the versions…</p>}
        {value !== null && <p className="text-xs text-ink-2">{sourceText(versions.length, isFromApp)}</p>}
        {chosen !== undefined && (
          <div className={classes('flex min-h-0 gap-4', versions.length > 1 && 'h-[420px]')}>
            <VersionList {...{ versions, chosen, isFromApp }} onChoose={choose} />
            <Comparison versions={versions} chosen={chosen} />
          </div>
        )}
        {isOffered && obstacle !== false && (
          <p role="status" className="text-xs text-suspect">
            {obstacle}
          </p>
        )}
        {losesTemplate && (
          <p className="text-xs text-ink-2">Its template has changed since, so the rule gets a script of its own.</p>
        )}
      </div>
    </Dialog>
  );
}

function sourceText(count: number, isFromApp: boolean): string {
  const ofApp =
    count === 0 ? 'The app has not saved this rule yet.' : 'These are the app’s own saves, without their secrets.';
  if (isFromApp) return `InfluxData’s Kapacitor keeps no versions. ${ofApp}`;
  if (count === 0) return 'These members keep no versions. Members of Kapacitor Lab 1.0.0 and later do.';
  return `The members keep the last ${keptVersions} versions. A restore is saved as a new one.`;
}

interface VersionProps {
  readonly versions: readonly TaskVersion[];
  readonly chosen: TaskVersion;
}

function VersionList({
  versions,
  chosen,
  isFromApp,
  onChoose,
}: VersionProps & { readonly isFromApp: boolean; readonly onChoose: (number: number) => void }): ReactElement {
  return (
    <ul aria-label="Versions" className="w-[30%] shrink-0 overflow-y-auto">
      {versions.map((version, index) => (
        <li key={version.number}>
          <button
            type="button"
            aria-current={version === chosen}
            onClick={() => onChoose(version.number)}
            className={classes(
              'w-full rounded-sm px-2.5 py-1.5 text-start -outline-offset-2',
              version === chosen ? 'bg-press' : 'hover:bg-hover',
            )}
          >
            <b className="block font-[550]">
              Version {version.number}
              {index === 0 && !isFromApp && ', in use'}
            </b>{' '}
            <span className="block text-xs wrap-anywhere text-ink-2">
              {version.time === '' ? 'Saved' : dayAndTime(Date.parse(version.time), wallNow())} by {saverText(version)}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** The older of the two versions is always on the left. */
function Comparison({ versions, chosen }: VersionProps): ReactElement {
  const [wanted, setWanted] = useState('');
  const others = versions.filter((version) => version !== chosen);
  const other = others.find(({ number }) => String(number) === wanted) ?? others[0];
  if (other === undefined)
    return <p className="flex-1 py-1.5 text-ink-2">This rule has not been changed since it was first saved.</p>;

  const [older, newer] = other.number < chosen.number ? [other, chosen] : [chosen, other];
  const before = versionText(older);
  const after = versionText(newer);

  return (
    <div className="grid min-w-0 flex-1 grid-cols-1 content-start gap-3 overflow-y-auto p-0.5 pr-2.5">
      <SelectField
        label="Compare with"
        className="w-44"
        value={String(other.number)}
        options={others.map(({ number }) => ({ value: String(number), name: `Version ${number}` }))}
        onChange={setWanted}
      />
      {before === after ? (
        <p className="text-ink-2">
          Versions {older.number} and {newer.number} are the same, apart from any secrets in their vars.
        </p>
      ) : (
        <ChangeDiff
          title={`From version ${older.number} to version ${newer.number}`}
          {...{ before, after }}
          language={languageOf.task}
        />
      )}
    </div>
  );
}
