/** One service of a connection: whether it works, its options, and who uses it. */
import { Ellipsis, Lock, Trash2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { sections } from '../../../../member/config/schema.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { openClusterMenu, useSession } from '../../../shared/app/session.ts';
import { ChangeDialog } from '../../../shared/services/change-dialog.tsx';
import { isEntry, valueOf } from '../../../shared/services/entries.ts';
import { firstToChange, type ComparedOption, type Service } from '../../../shared/services/member-values.ts';
import { canTest } from '../../../shared/services/service-calls.ts';
import type { ServiceChange } from '../../../shared/services/service-change.ts';
import type { ServiceDrafts } from '../../../shared/services/service-drafts.ts';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { TextField } from '../../../ui/fields.tsx';
import { FoldButton } from '../../../ui/fold.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { ActionBar } from '../../../ui/panels.tsx';
import { useRefusal } from '../../../ui/refusals.ts';
import { optionGrid, OptionRow } from './option-row.tsx';
import { ServiceStatus } from './service-status.tsx';
import { TestButton, type TestResult } from './test-button.tsx';
import type { ServiceUses } from './use-service-uses.ts';
import { UsedBy } from './used-by.tsx';

interface ServicePageProps {
  readonly service: Service;
  readonly services: readonly Service[];
  /** The members whose values are shown. */
  readonly members: readonly LabMember[];
  readonly isForOne: boolean;
  readonly uses: ServiceUses;
  readonly filter: string;
  readonly drafts: ServiceDrafts;
  readonly onDrafts: (drafts: ServiceDrafts) => void;
  readonly chosen: ComparedOption | undefined;
  readonly onChoose: (key: string) => void;
  readonly test: TestResult | undefined;
  readonly onTest: (result: TestResult) => void;
  readonly onSaved: (change: ServiceChange) => void;
}

export function ServicePage(props: ServicePageProps): ReactElement {
  const { service, services, members, isForOne, uses, drafts, onDrafts, test, onTest, onSaved } = props;
  const { section, title, state, holders } = service;
  const canEdit = useCanConfigure();
  const canChange = useCanChange();
  const [review, setReview] = useState<{ readonly change: ServiceChange; readonly first: LabMember } | null>(null);
  // The entry that this page has added is not in the way of its correction.
  const [before] = useState(services);

  const { elementKey } = sections[section];
  const name = state === 'new' ? (drafts[elementKey ?? ''] ?? '') : service.name;
  const isTaken =
    state === 'new' &&
    name !== '' &&
    before.some((other) => other.state !== 'new' && isEntry({ section, name })(other));
  const isEdited = canEdit && Object.keys(drafts).length > 0;
  const values = valuesOf(service, drafts);
  const isReady = values !== null && !isTaken && (state !== 'new' || name !== '');
  const testers = members.filter(
    (one) => holders.includes(one.name) && one.process === 'running' && canTest(one, service),
  );
  const influxes = services.filter((other) => other.section === 'influxdb' && other.state === 'in use');

  const open = (kind: ServiceChange['kind'], given: ServiceChange['values']): void => {
    const wanted = firstToChange(service, given);
    const first = members.find((one) => one.name === wanted) ?? members.find(({ process }) => process === 'running');
    if (first !== undefined) setReview({ change: { kind, section, name, values: given }, first });
  };
  const close = (isDone: boolean): void => {
    if (isDone && review !== null) onSaved(review.change);
    setReview(null);
  };

  return (
    <section aria-label={title} className="flex min-w-0 flex-1 flex-col">
      <div className="min-h-0 flex-1 overflow-y-auto">
        <div className="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-1.5 px-6 pt-3.5 pb-4">
          <h2 className="truncate text-md leading-7 font-semibold">{title}</h2>
          <span className="flex gap-1.5">
            {canChange && state === 'in use' && (
              <TestButton service={service} members={testers} whyOff={whyNoTest(isEdited, testers)} onResult={onTest} />
            )}
            {canEdit && state !== 'new' && elementKey !== null && (
              <ButtonMenu
                label={`Actions for ${title}`}
                groups={[[{ name: 'Remove', icon: Trash2, run: () => open('remove', {}) }]]}
                trigger={<Button look="ghost" bare icon={Ellipsis} aria-label={`Actions for ${title}`} />}
              />
            )}
          </span>
          <ServiceStatus service={service} uses={uses} test={test} />
        </div>
        {state === 'new' && elementKey !== null && (
          <div className={optionGrid}>
            <span className="mono py-1">{elementKey}</span>
            <TextField
              label={elementKey}
              isMono
              className="relative [&>label]:sr-only"
              value={name}
              onChange={(text) => onDrafts({ ...drafts, [elementKey]: text })}
              error={isTaken ? 'This name is in use.' : null}
              hint="Handlers and scripts choose the entry by this name."
            />
          </div>
        )}
        <Options {...props} canEdit={canEdit} />
        {state !== 'new' && (
          <UsedBy service={service} uses={uses} isOnlyInflux={influxes.length === 1 && influxes[0] === service} />
        )}
      </div>
      {!canEdit && <WhyNoChanges />}
      {isEdited && (
        <ActionBar
          actions={
            <>
              <Button look="ghost" onClick={() => onDrafts({})}>
                Discard
              </Button>
              <Button
                look="primary"
                isOff={!isReady}
                onClick={() => open(state === 'new' ? 'add' : 'edit', values ?? {})}
              >
                {state === 'new' ? 'Review' : `Review ${counted(Object.keys(drafts).length, 'change')}`}
              </Button>
            </>
          }
        >
          {members.length > 1 ? 'You can test it on one member first.' : 'You can test it once it is saved.'}
        </ActionBar>
      )}
      {review !== null && <ChangeDialog {...review} isForOne={isForOne} onClose={close} />}
    </section>
  );
}

export function useCanConfigure(): boolean {
  const refusal = useRefusal('configure');
  return useCanChange() && refusal === undefined;
}

function whyNoTest(isEdited: boolean, testers: readonly LabMember[]): string | undefined {
  if (isEdited) return 'A test uses what the member has. Save or discard your changes first.';
  return testers.length === 0 ? 'No member can send a test through this entry.' : undefined;
}

/** Null if some draft is invalid. */
function valuesOf({ options }: Service, drafts: ServiceDrafts): ServiceChange['values'] | null {
  const values: Record<string, unknown> = {};
  for (const { key, field, versions } of options) {
    const draft = drafts[key];
    if (draft === undefined) continue;

    const read = draft === null ? ok(null) : valueOf(field, draft, versions[0].value);
    if (!read.ok) return null;
    values[key] = read.value;
  }
  return values;
}

/** Whether the option is shown without unfolding. A service that is being set up also shows its login. */
export function isProminent({ state }: Service, { key, field, isDefault, overriddenOn }: ComparedOption): boolean {
  const isForSetUp = state !== 'in use' && field.secret;
  return key === 'enabled' || field.needed || !isDefault || overriddenOn.length > 0 || isForSetUp;
}

function Options({
  service,
  filter,
  drafts,
  onDrafts,
  chosen,
  onChoose,
  canEdit,
}: ServicePageProps & { readonly canEdit: boolean }): ReactElement {
  const { options } = service;
  const found =
    filter === '' || service.title.toLowerCase().includes(filter)
      ? []
      : options.filter(({ key }) => key.includes(filter));
  const shown = found.length > 0 ? found : options.filter((option) => isProminent(service, option));
  const folded = options.filter((option) => !shown.includes(option));
  const [isOpen, setOpen] = useState(folded.some(({ key }) => key in drafts));

  const row = (option: ComparedOption): ReactElement => (
    <OptionRow
      key={option.key}
      option={option}
      draft={canEdit ? drafts[option.key] : undefined}
      canEdit={canEdit}
      isChosen={option === chosen}
      onChoose={() => onChoose(option.key)}
      onDraft={(draft) => onDrafts({ ...drafts, [option.key]: draft })}
    />
  );

  const rest = counted(folded.length, 'more option');
  return (
    <div role="group" aria-label="Options">
      {shown.map(row)}
      {folded.length > 0 && (
        <FoldButton isOpen={isOpen} onChange={setOpen} className="h-[39px] border-t border-line-1 px-6">
          {found.length > 0 ? rest : `${rest}, at ${folded.length === 1 ? 'its default' : 'their defaults'}`}
        </FoldButton>
      )}
      {isOpen && folded.map(row)}
    </div>
  );
}

function WhyNoChanges(): ReactElement {
  const cluster = useSession((state) => state.cluster);
  const refusal = useRefusal('configure');
  const allow = <Button onClick={openClusterMenu}>Allow changes…</Button>;

  return (
    <ActionBar actions={refusal === undefined && allow}>
      <span className="flex items-center gap-2">
        <Icon of={Lock} size={14} className="text-ink-3" />
        {refusal ?? `${cluster} is read-only, so you can’t edit or test services.`}
      </span>
    </ActionBar>
  );
}
