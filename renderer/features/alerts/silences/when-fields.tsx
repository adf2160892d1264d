/** The fields that say when a silence holds alerts back. */
import { useId, type ReactElement } from 'react';
import { weekDays } from '../../../../member/alerts/model/schedule.ts';
import { capital, fieldTime, readFieldTime, zone } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { CheckField, SelectField, TextField } from '../../../ui/fields.tsx';
import { endOf, type FormErrors, type SilenceForm } from './silence-request.ts';

interface FieldsProps {
  readonly form: SilenceForm;
  readonly errors: FormErrors;
  readonly onChange: (part: Partial<SilenceForm>) => void;
}

const lengths = [
  { value: '30m', name: 'After 30 minutes' },
  { value: '1h', name: 'After 1 hour' },
  { value: '2h', name: 'After 2 hours' },
  { value: '4h', name: 'After 4 hours' },
  { value: '24h', name: 'After 1 day' },
  { value: '168h', name: 'After 1 week' },
  { value: '', name: 'At a time' },
];

const instant = (at: number): string => new Date(Math.floor(at / 60_000) * 60_000).toISOString();

export function OnceFields({ form, errors, onChange }: FieldsProps): ReactElement {
  const { start, length, end } = form;
  const time = (label: string, value: string, key: 'start' | 'end'): ReactElement => (
    <TextField
      label={`${label} (${zone(wallNow())})`}
      type="datetime-local"
      className={key === 'end' ? 'col-start-2' : ''}
      value={value === '' ? '' : fieldTime(Date.parse(value))}
      onChange={(text) => !Number.isNaN(readFieldTime(text)) && onChange({ [key]: instant(readFieldTime(text)) })}
    />
  );
  return (
    <div className="grid grid-cols-2 gap-3">
      <SelectField
        label="Start"
        value={start === '' ? 'now' : 'later'}
        options={[
          { value: 'now', name: 'Now' },
          { value: 'later', name: 'At a time' },
        ]}
        onChange={(choice) => onChange({ start: choice === 'now' ? '' : instant(wallNow() + 3_600_000) })}
      />
      <SelectField
        label="End"
        error={errors.end}
        value={length}
        options={lengths}
        onChange={(choice) => onChange({ length: choice, end: choice === '' ? instant(endOf(form, wallNow())) : '' })}
      />
      {start !== '' && time('From', start, 'start')}
      {length === '' && time('Until', end, 'end')}
    </div>
  );
}

export function WeeklyFields({ form: { weekly }, errors, onChange }: FieldsProps): ReactElement {
  const zones = useId();
  const set = (part: Partial<SilenceForm['weekly']>): void => onChange({ weekly: { ...weekly, ...part } });
  return (
    <div className="grid grid-cols-[1fr_1fr_2fr] gap-3">
      <div role="group" aria-label="Days" className="col-span-full flex flex-wrap gap-x-3 text-xs">
        {weekDays.map((day) => (
          <CheckField
            key={day}
            label={capital(day)}
            isOn={weekly.days.includes(day)}
            onChange={(isOn) =>
              set({ days: weekDays.filter((other) => (other === day ? isOn : weekly.days.includes(other))) })
            }
          />
        ))}
        {errors.days !== undefined && <span className="w-full text-dead">{errors.days}</span>}
      </div>
      <TextField label="From" type="time" value={weekly.from} onChange={(from) => set({ from })} />
      <TextField label="To" type="time" value={weekly.to} onChange={(to) => set({ to })} />
      <TextField
        label="Time zone"
        list={zones}
        error={errors.zone}
        value={weekly.zone}
        onChange={(name) => set({ zone: name })}
      />
      <datalist id={zones}>
        {['UTC', ...Intl.supportedValuesOf('timeZone')].map((name, at) => (
          <option key={at} value={name} />
        ))}
      </datalist>
    </div>
  );
}
