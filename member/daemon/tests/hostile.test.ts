/**
 * Tests that the member keeps running no matter what users send. At worst, a task or a handler may fail. For more
 * cases, run `npm run fuzz -- --hostile`.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { pointsOf, randomHostileCase, taskOf } from '../testing/hostile/hostile-case.ts';
import { HostileMember } from '../testing/hostile/hostile-member.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
let member: HostileMember;
beforeAll(async () => {
  member = await HostileMember.start(members.program);
});
afterAll(() => member.close());

test('a short hostile fuzz run finds no problems', { timeout: 180_000 }, async () => {
  const findings: string[] = [];
  for (let index = 0; index < 60; index++) {
    const { finding } = await member.play(randomHostileCase(1, index));
    if (finding !== undefined) findings.push(`npm run fuzz -- --hostile --seed 1 --case ${index}: ${finding}`);
  }
  expect(findings).toEqual([]);
});

test('a harmful enabled task says what fails after each restart, without affecting other tasks', async () => {
  const { folder, api, member: first } = await members.startNew();
  const source = "stream|from().measurement('m')";
  const endless = '{{ define "a" }}{{ template "a" . }}{{ template "a" . }}{{ end }}{{ template "a" . }}';
  const scripts: Readonly<Record<string, string>> = {
    template: `${source}|alert().crit(lambda: TRUE).message('${endless}')`,
    union: `var n0 = ${source}\n${Array.from({ length: 24 }, (_, i) => `var n${i + 1} = n${i}|union(n${i})`).join('\n')}`,
  };
  for (const [id, script] of Object.entries(scripts)) await api.define({ id, script });
  await api.define({ id: 'good', script: `${source}|httpOut('o')` });
  const restart = async (): Promise<void> => {
    await first.end('SIGTERM');
    await members.start(folder);
  };
  for (const again of [restart, undefined]) {
    await api.write('m,host=a v=1');
    await api.write('m,host=a v=2');
    await api.shows('/tasks/template', /"error": "template: message:.*exceeded maximum template depth/);
    await api.shows('/tasks/union', /"error": "union\d+: stopped, because it took too much work at once/);
    expect(await api.get('/tasks/good')).toMatchObject({ executing: true, error: '' });
    await again?.();
  }
});

test("an event that an endpoint's template can't render counts as a failed attempt", async () => {
  const doubling = `{{ $a := "x" }}${'{{ $a = print $a $a }}'.repeat(40)}{{ $a }}`;
  const { api, member: running } = await members.startNew(
    `[[httppost]]\nendpoint = "e"\nurl = "http://127.0.0.1:1/"\nalert-template = '''${doubling}'''`,
  );
  const handler = { id: 'h', kind: 'post', options: { endpoint: 'e' } };
  await api.post('/alerts/topics/t/handlers', handler);
  await api.define({ id: 'a', script: "stream|from().measurement('m')|alert().crit(lambda: TRUE).topic('t')" });
  await api.write('m v=1');
  await until(
    () => running.log(),
    (log) => /msg="handler failed" .*handler=h .*stopped, because it/.test(log),
  );
  expect(await api.get('/tasks/a')).toMatchObject({ executing: true, error: '' });
});

test('a task that is too large is refused, not run', async () => {
  const { answers, finding } = await member.play([taskOf(`var t = '${'x'.repeat(2_000_000)}'`), pointsOf(1)]);
  expect([answers[0], finding]).toEqual([
    expect.stringMatching(/^400 .*the script has 2000010 characters/s),
    undefined,
  ]);
});
