/** Explains one option of a connection, with each member's value. */
import { Undo2 } from 'lucide-react';
import { Fragment, type ReactElement } from 'react';
import { wanted } from '../../../../member/config/value.ts';
import { useAreOriginals } from '../../../shared/app/lab-context.tsx';
import { shortValue, type ComparedOption } from '../../../shared/services/member-values.ts';
import { inWords, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { factList, InspectorPane, OptionHead, Part, TradeOff } from '../inspector-parts.tsx';
import { allowedText, defaultText } from '../option-words.ts';

interface RunningInspectorProps {
  readonly option: ComparedOption | undefined;
  readonly isInFile: boolean;
  /** Null if the user can't restore the file's value here. */
  readonly onRestore: (() => void) | null;
}

export function RunningInspector({ option, isInFile, onRestore }: RunningInspectorProps): ReactElement {
  if (option === undefined)
    return (
      <InspectorPane width="w-72">
        <Part>
          <p className="pr-8 text-ink-2">Choose an option to see what it does, and each member’s value.</p>
        </Part>
      </InspectorPane>
    );

  const { field, versions } = option;
  const allowed = allowedText(field);
  return (
    <InspectorPane width="w-72">
      <OptionHead place={option} />
      {versions.length > 1 && <MemberValues option={option} />}
      <Part>
        <dl className={factList}>
          {versions.length === 1 && versions[0].members.length > 0 && (
            <>
              <dt>Running</dt>
              <dd>{agreementText(option)}</dd>
            </>
          )}
          <dt>Default</dt>
          <dd className="mono">{defaultText(field)}</dd>
          {allowed !== wanted[field.kind] && (
            <>
              <dt>Allowed</dt>
              <dd>{allowed}</dd>
            </>
          )}
          <dt>Takes effect</dt>
          <dd>{isInFile ? 'after a restart' : 'at once'}</dd>
        </dl>
      </Part>
      <TradeOff field={field} />
      {!isInFile && versions[0].members.length > 0 && <Source option={option} onRestore={onRestore} />}
    </InspectorPane>
  );
}

function agreementText({ versions: [{ text, members }], isHidden }: ComparedOption): string {
  const where = members.length > 2 ? `all ${inWords(members.length)} members` : listed(members);
  if (!isHidden) return `${shortValue(text)} on ${where}`;
  return members.length === 1 ? `set on ${where}` : `set on ${where}. Secrets can’t be compared here.`;
}

function MemberValues({ option }: { readonly option: ComparedOption }): ReactElement {
  const rows = option.versions.flatMap(({ text, members }, index) =>
    members.map((member) => ({ member, text, isOdd: index > 0 && !option.isIntended })),
  );

  return (
    <Part>
      <dl className={classes(factList, 'grid-cols-[fit-content(60%)_1fr]!')}>
        {rows
          .toSorted((a, b) => a.member.localeCompare(b.member))
          .map(({ member, text, isOdd }) => (
            <Fragment key={member}>
              <dt className="pr-4 break-words">{member}</dt>
              <dd className={classes('mono', isOdd && 'text-suspect')}>{shortValue(text)}</dd>
            </Fragment>
          ))}
      </dl>
    </Part>
  );
}

function Source({
  option: { overriddenOn, isSourceKnown },
  onRestore,
}: Pick<RunningInspectorProps, 'onRestore'> & { readonly option: ComparedOption }): ReactElement | null {
  const areOriginals = useAreOriginals();
  if (overriddenOn.length === 0 && isSourceKnown) return null;

  const server = areOriginals ? 'InfluxData’s Kapacitor' : 'An older member';
  return (
    <Part>
      <p className="text-xs text-ink-2">
        {overriddenOn.length > 0
          ? `On ${listed(overriddenOn)}, this was set through the API, and overrides kapacitor.conf.`
          : `${server} doesn’t say whether a value comes from its file or from the API.`}
      </p>
      {onRestore !== null && (
        <Button icon={Undo2} className="mt-2.5" onClick={onRestore}>
          Use the file’s value
        </Button>
      )}
    </Part>
  );
}
