/** Runs the shipped rules on their own tests and on the lab's sample data. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { firedEvents } from '../../authoring/preview/fired-events.ts';
import { preview } from '../../authoring/preview/preview.ts';
import { checkFiles, filesBelow } from '../../authoring/io/project/check-files.ts';
import { hasPassed, runTestsIn } from '../../authoring/io/script-tests/test-folder.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { testLimits } from '../../authoring/script-tests/run-test.ts';
import { inputs, inputSeconds, pointsPerSecond, type IncidentSpan } from '../../contract/sample-data.ts';
import {
  incidentRule,
  isMadeFrom,
  ruleFacts,
  ruleId,
  ruleIncidents,
  type RuleId,
} from '../../contract/shipped-rules.ts';
import { ruleFiles, shippedScript } from './rule-files.ts';
import { sampleLines } from './sample-inputs.ts';
import { withShortTimes } from '../../deploy/lab/short-times.ts';

const resources = join(import.meta.dirname, '../../../resources');
const folder = join(resources, 'rules');
const start = 1_795_600_000;

function sampleData(from: number, seconds: number, spans: readonly IncidentSpan[] = []): readonly string[] {
  const incidents = new Map([['web-03', spans]]);
  return Array.from({ length: seconds }, (_, at) =>
    sampleLines(from + at, start, incidents)
      .trimEnd()
      .split('\n'),
  ).flat();
}

/** The alerts of a rule, and the errors of its nodes. */
function played(rule: RuleId, lines: readonly string[], times: Readonly<Record<string, number>>) {
  const script = shippedScript(resources, rule);
  const prefix = `${ruleFacts(script).measurement},`;
  const points = lines.filter((line) => line.startsWith(prefix)).join('\n');
  const vars = jsonVars(withShortTimes({}, times));
  if (!vars.ok) throw new Error(vars.error);
  const input = { script, type: null, taskId: rule, vars: vars.value, wallNs: 0n, limits: testLimits };
  const outcome = preview({ ...input, writes: [{ points }], ending: 'open' }, () => 0);
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  return {
    alerts: firedEvents(outcome).map(({ id, level, timeNs }) => ({ id, level, at: Number(timeNs / 1_000_000_000n) })),
    errors: [outcome.taskError, ...outcome.nodes.map(({ lastError }) => lastError)].filter((error) => error !== null),
    isFed: (outcome.nodes.at(-2)?.emitted ?? 0) > 0,
  };
}

test('the folder has exactly the files of the listed rules', () => {
  const files = ['tasks', 'tests'].flatMap((part) => readdirSync(join(folder, part)).map((name) => `${part}/${name}`));
  expect(files.toSorted()).toEqual(Object.keys(ruleFiles(resources, ruleId.options)).toSorted());
});

test('each rule is recognised under another name, and as no other rule', () => {
  const found = incidentRule.options.map((id) => {
    const task = { id: 'mine', script: shippedScript(resources, id) };
    return incidentRule.options.filter((rule) => isMadeFrom(rule, shippedScript(resources, rule), task)).join();
  });
  expect(found).toEqual(incidentRule.options);
  expect(isMadeFrom('disk_full', shippedScript(resources, 'disk_full'), { id: 'disk_full', script: 'stream' })).toBe(
    false,
  );
});

test('check finds nothing, for a cluster and for Kapacitor 1.5', () => {
  const checked = checkFiles(filesBelow(folder).found, { isCluster: true, original: '1.5' });
  expect(checked.flatMap(({ findings }) => findings.filter(({ severity }) => severity !== 'note'))).toEqual([]);
});

test('all their tests pass, and make every rule fire and recover', async () => {
  const [failed, recovered] = [[], []];
  for await (const { name, result, warnings, exercised } of runTestsIn(folder, expect.unreachable)) {
    if (!hasPassed(result) || warnings.length > 0) failed.push(name);
    recovered.push(...(exercised?.recovered ?? []).map((node) => node.split('/')[0]));
  }
  expect(failed).toEqual([]);
  expect(new Set(recovered)).toEqual(new Set(ruleId.options));
});

test('every second has the same number of points, and a silent host sends none', () => {
  const seconds = Array.from({ length: inputSeconds }, (_, at) => sampleData(start + at, 1));
  expect(seconds.map((lines) => lines.length)).toEqual(seconds.map(() => pointsPerSecond));
  expect(new Set(seconds.flat().map((line) => line.split(',', 1).join('')))).toEqual(new Set(['cpu', ...inputs]));
  expect(sampleData(start, inputSeconds, [{ incident: 'gap', from: start, until: null }]).join()).not.toContain(
    'web-03',
  );
});

describe('an hour of quiet data', () => {
  const hour = sampleData(start, 3_600);
  test.each(incidentRule.options)('raises no alert and no error in %s, even with short times', (rule) => {
    const quiet = { alerts: [], errors: [], isFed: true };
    expect([played(rule, hour, {}), played(rule, hour, ruleIncidents[rule].times)]).toEqual([quiet, quiet]);
  });
});

describe.each(incidentRule.options)('the incident of %s', (rule) => {
  /** The task starts when the incident is raised. Only a deadman gets time to see the host first. */
  const lead = rule === 'host_silent' ? inputSeconds + 1 : 0;

  test('pages within half a minute, and ends once, whenever it begins', () => {
    for (let raised = start + 100; raised < start + 110; raised++) {
      const until = raised + 60;
      const lines = sampleData(raised, 110, [{ incident: rule, from: raised + lead, until }]);
      const { alerts, errors } = played(rule, lines, ruleIncidents[rule].times);
      const id = expect.stringMatching(new RegExp(`^${rule}:.*web-03`));
      expect({ alerts, errors }).toMatchObject({ alerts: [{ id }, { id, level: 'OK' }], errors: [] });
      expect((alerts[0]?.at ?? Infinity) - raised).toBeLessThanOrEqual(30);
      expect((alerts[1]?.at ?? Infinity) - until).toBeLessThanOrEqual(30);
    }
  });

  test('makes no other rule fire', () => {
    const lines = sampleData(start, 120, [{ incident: rule, from: start + 30, until: start + 90 }]);
    const others = incidentRule.options.filter((other) => other !== rule);
    expect(others.flatMap((other) => played(other, lines, ruleIncidents[other].times).alerts)).toEqual([]);
  });
});
