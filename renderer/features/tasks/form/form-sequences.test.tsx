/** Edits, saves and reopens a rule at random. Only what the fields show counts, so that nothing hides what a script forgets. */
import { cleanup, fireEvent, render } from '@testing-library/react';
import * as fc from 'fast-check';
import { useState } from 'react';
import { expect, test } from 'vitest';
import { preview } from '../../../../electron/authoring/preview/preview.ts';
import { ruleOf, scriptOf } from '../../../shared/rules/rule-script.ts';
import { freshRule, missingIn, withField } from '../../../shared/rules/rule.ts';
import { ConditionFields } from './condition-fields.tsx';
import { WatchFields } from './watch-fields.tsx';

const place = { db: 'telegraf', rp: 'autogen' };
const usualTimes = { '10 s': 10, '30 s': 30, '1 min': 60, '5 min': 300, '15 min': 900, '1 h': 3_600 };
const comparers = {
  below: (a, b) => a < b,
  'at most': (a, b) => a <= b,
  above: (a, b) => a > b,
  'at least': (a, b) => a >= b,
};

/** Opens the form. `rule` is what it would save. */
function open(first) {
  const form = { rule: first };
  function Form() {
    const [rule, setRule] = useState(first);
    const set = (part) => setRule((form.rule = { ...rule, ...part }));
    return [WatchFields, ConditionFields].map((Part, key) => (
      <Part key={key} rule={rule} set={set} known={[]} step={1} />
    ));
  }

  cleanup();
  const { container } = render(<Form />);
  const fields = () =>
    new Map(Array.from(container.querySelectorAll('label'), (label) => [label.textContent, label.control]));
  const shown = () =>
    Object.fromEntries(Array.from(fields(), ([name, field]) => [name, field.selectedOptions?.[0].text ?? field.value]));
  const enter = (name, text) => {
    const field = fields().get(name) ?? (name === 'Is' ? fields().get('When the data is') : undefined);
    const value = field?.options ? [...field.options].find((option) => option.text === text)?.value : text;
    if (field !== undefined && value !== undefined) fireEvent.change(field, { target: { value } });
  };
  return Object.assign(form, { shown, enter });
}

/** The level on which a script ends, if its field is 100 and rises by `slope` each second. */
function levelOf(script, seconds, slope, step = 5) {
  const times = Array.from({ length: seconds / step + 1 }, (_, index) => step * index);
  const points = times.map((at) => `m v=${100 + slope * at} ${1_699_999_200 + at}000000000`).join('\n');
  const input = { script, type: null, wallNs: 0n, dbrps: [place], writes: [{ place, points }], ending: 'open' };
  return preview({ ...input, limits: { work: 1e8, alerts: 1e5 } }, () => 0).alerts.at(-1)?.level ?? 'OK';
}

function levelShown(shown, value) {
  const meets = (name) => shown[name] !== '' && (comparers[shown.Is] ?? comparers.above)(value, Number(shown[name]));
  if (meets('Critical at')) return 'CRITICAL';
  return meets('Warning at') ? 'WARNING' : 'OK';
}

const edit = (name, ...texts) => fc.tuple(fc.constant(name), fc.constantFrom(...texts));
const steps = fc.oneof(
  edit('Is', ...Object.keys(comparers), 'rising by more than', 'not arriving'),
  edit('Warning at', '', '15', '600'),
  edit('Critical at', '', '45', '900'),
  edit('Over', '10 s', '30 s', '1 min'),
  edit('Within', '10 s', '30 s', '1 min'),
  edit('Field', 'v'),
  edit('save', ''),
);
const fresh = { ...withField(freshRule, 'v'), measurement: 'm', topic: 't', isPercent: false };

test('a saved rule does what its fields have shown, and shows the same when it is opened again', async () => {
  const play = (sequence) => {
    let form = open(fresh);

    for (const [name, text] of [...sequence, ['save']]) {
      const before = form.shown();
      if (name !== 'save') form.enter(name, text);
      else if (missingIn(form.rule).length === 0) form = saveAndReopen(form);

      // Until there is a threshold, a field proposes a comparison.
      const isChoice = name === 'Is' || name === 'Field';
      expect(isChoice ? before.Is : form.shown().Is).toBe(before.Is);
    }
  };

  play([['Is', 'above'], ['Critical at', '900'], ['save'], ['Warning at', '600']]);
  play([['Is', 'not arriving']]);
  await fc.assert(fc.property(fc.array(steps, { minLength: 4, maxLength: 10 }), play), { numRuns: 25 });
});

function saveAndReopen({ rule, shown }) {
  const fields = shown();
  const script = scriptOf(rule);
  const isChange = fields.Within !== undefined;
  const isPlain = fields.Is !== undefined && fields['Measure change'] !== 'as a percentage';
  const ended = isPlain ? levelOf(script, 480, Number(isChange)) : 'OK';
  expect(ended).toBe(isPlain ? levelShown(fields, isChange ? usualTimes[fields.Within] : 100) : 'OK');

  const reopened = open(ruleOf(script, freshRule));
  expect(reopened.shown()).toEqual(fields);
  return reopened;
}

test('a change rule compares with the time that it shows, for each offered pair of times', () => {
  const form = open(fresh);
  form.enter('Is', 'rising by more than');

  for (const [over, overSeconds] of Object.entries(usualTimes))
    for (const [within, seconds] of Object.entries(usualTimes)) {
      form.enter('Over', over);
      form.enter('Within', within);

      const script = scriptOf({ ...form.rule, changes: { warn: seconds - 1, crit: seconds + 1 } });
      const step = Math.min(overSeconds, seconds) > 60 ? 30 : 5;
      expect([over, within, levelOf(script, 2 * overSeconds + 2 * seconds, 1, step)]).toEqual([
        over,
        within,
        'WARNING',
      ]);
    }
});
