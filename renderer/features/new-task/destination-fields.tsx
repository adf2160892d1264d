/** The third step of a rule: where its alerts go. */
import { Eye, EyeOff, Split } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { JsonValue } from '../../../member/base/store.ts';
import { listOf } from '../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { useHasService } from '../../shared/api/known-services.ts';
import { useIsLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { changeNewTask } from '../../shared/rules/new-task.ts';
import { fieldsOf, masked, textOf, valueOf } from '../../shared/services/entries.ts';
import type { ServiceInput } from '../../shared/services/use-service-input.tsx';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { SelectField, TextField } from '../../ui/fields.tsx';
import { useRefusal } from '../../ui/refusals.ts';
import { destinationFields, type DestinationField } from './destination.ts';
import { StepNote } from './rule-step.tsx';
import { NamesField } from './typed-field.tsx';
import type { RuleDestination } from './use-destination.ts';

const titleOf = (kind: string): string => handlerKind(kind)?.form.title ?? kind;

export function DestinationFields({
  of,
  topic,
}: {
  readonly of: RuleDestination;
  readonly topic: string;
}): ReactElement {
  const { chosen, others, service, savedOptions } = of;
  const [isLab, hasService, members] = [useIsLab(), useHasService(), useMemberNames()];
  const kinds = Object.keys(destinationFields).filter((kind) => kind === 'post' || hasService(kind));
  const options = [...new Set(['', ...(isLab ? ['inbox'] : []), ...kinds, chosen.kind])].map((value) => ({
    value,
    name:
      { '': others?.length === 0 ? 'Nobody' : 'The topic’s handlers', inbox: 'The lab’s inbox' }[value] ??
      titleOf(value),
  }));
  const setOption = (key: string, value: JsonValue): void => {
    const { [key]: _, ...rest } = chosen.options;
    changeNewTask({ destination: { ...chosen, options: textOf(value) === '' ? rest : { ...rest, [key]: value } } });
  };
  const targets = (others ?? []).map(
    ({ id, kind, options: own, match }) =>
      `${id} (${handlerKind(kind)?.form.about(own ?? {}) ?? kind}${match === '' ? '' : ', if they match'})`,
  );
  return (
    <>
      <SelectField
        label="Send to"
        value={chosen.kind}
        options={options}
        onChange={(kind) => changeNewTask({ destination: { kind, options: {} } })}
      />
      {destinationFields[chosen.kind]?.map((field) => {
        const { key, label, placeholder } = field;
        const [value, id] = [chosen.options[key], `${chosen.kind} ${key}`];
        const onChange = (next: JsonValue): void => setOption(key, next);
        if (field.of === 'service') return <ServiceField key={id} field={field} service={service} />;
        if (field.isList === true)
          return <NamesField key={id} {...{ label, placeholder, onChange }} value={listOf(value).map(textOf)} />;
        const className = classes(field.isWide === true && 'col-span-2');
        // A saved address may hold a key.
        const text = textOf(value !== undefined && value === savedOptions?.[key] ? masked(value) : value);
        return <TextField key={id} {...{ label, placeholder, onChange, className }} value={text} />;
      })}
      {service.lacking.length > 0 && service.lacking.length < members.length && (
        <p className="col-span-full text-xs text-suspect">
          {titleOf(chosen.kind)} is not set up on {listed(service.lacking)}. Fill it in to save it on all members.
        </p>
      )}
      {targets.length > 0 && (
        <StepNote icon={Split}>
          {topic} {chosen.kind === '' ? 'passes' : 'also passes'} its alerts to {listed(targets)}.
        </StepNote>
      )}
    </>
  );
}

function ServiceField({
  field: { key, label, placeholder, isWide },
  service: { need, drafts, setDrafts },
}: {
  readonly field: DestinationField;
  readonly service: ServiceInput;
}): ReactElement {
  const [isShown, setShown] = useState(false);
  const refusal = useRefusal('configure');
  const [option, held, draft] = [need && fieldsOf(need.change.section)[key], need?.held[key], drafts?.[key]];
  const read = option !== undefined && typeof draft === 'string' ? valueOf(option, draft, held) : null;
  const isSecret = option?.secret ?? true;
  const saved = isSecret ? '' : textOf(masked(held));
  const change = (text: string): void => {
    const next = { ...drafts, [key]: text === saved ? undefined : text };
    setDrafts(Object.values(next).some((one) => one !== undefined) ? next : undefined);
    changeNewTask({});
  };
  return (
    <div title={refusal} className={classes('relative', isWide === true && 'col-span-2', isSecret && '[&_input]:pr-8')}>
      <TextField
        label={label}
        isMono={isSecret}
        type={isSecret && !isShown ? 'password' : 'text'}
        value={draft ?? saved}
        placeholder={need?.isOn === true && isSecret && Boolean(held) ? 'saved; type to replace it' : placeholder}
        error={read?.ok === false ? read.error : null}
        disabled={refusal !== undefined}
        onChange={change}
      />
      {isSecret && typeof draft === 'string' && (
        <Button
          look="ghost"
          bare
          icon={isShown ? EyeOff : Eye}
          aria-label={`${isShown ? 'Hide' : 'Show'} what you typed`}
          className="absolute top-5 right-0.5"
          onClick={() => setShown(!isShown)}
        />
      )}
    </div>
  );
}
