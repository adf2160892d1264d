/** At each step of Failover, the room asks a question. `QUESTION_SEED` draws other faults. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { createSilence } from '../../../member/api/routes/alerts.ts';
import { publishedAt } from '../../contract/alert-times.ts';
import { nameOf } from '../../contract/member-names.ts';
import { findPrograms } from '../../system/programs.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { ownerUrl } from '../lab-context.ts';
import { Lab } from '../lab.ts';
import { ScenarioActions } from './scenario-actions.ts';
import { namesOf } from './scenario-names.ts';
import { bundledScenarios } from './bundled-scenarios.ts';
import { ScenarioPlayer } from './scenario-player.ts';

const programs = findPrograms(import.meta.filename);

/** A sender that crashes within milliseconds of its delivery sends it again (rule D25). No trainer is that quick. */
async function untilSendIsStored({ store, plan }, sender, deliveredAt) {
  const isHandled = ({ deliveries, steps }) =>
    deliveries[0]?.at === deliveredAt && steps.some(({ member, did }) => member === sender && did === 'handled');
  expect(await store.until(({ alerts }) => alerts.some(isHandled), 120_000)).toBe(true);

  // A silence is stored before its answer, and writes are stored in order.
  const { api: port } = plan.members.find(({ name }) => name === sender);
  const api = retryingClient(ownerUrl(plan, port)).value;
  const silence = { match: { id: 'no such alert' }, for: '1h', reason: 'test', author: 'test' };
  expect(await api.send(createSilence(silence))).toMatchObject({ ok: true });
}

test.for([2_000, 10_000])(
  'each caption agrees with the inbox, with a delay of %i ms',
  { timeout: 600_000 },
  async (delayPerMemberMs) => {
    const dir = mkdtempSync(join(tmpdir(), 'kl-questions-'));
    const { value: lab } = await Lab.open({
      options: { name: 'class', dir },
      programs,
      host: 'browser',
      scenarios: [],
      home: null,
      lockFolder: null,
    });
    onTestFinished(() => lab.stop().then(() => rmSync(dir, { recursive: true })));
    expect([await lab.start(), await lab.config.setOwners({ delayPerMemberMs })]).toEqual([{ ok: true }, { ok: true }]);
    const { store } = lab;
    const until = async (isTrue) => expect(await store.until(isTrue, 120_000)).toBe(true);
    await until((state) => namesOf('cpu-alerts', state).first !== undefined);
    const { first, second, third } = namesOf('cpu-alerts', store.state);
    const faults = [
      { crash: second },
      { freeze: second },
      { stop: second },
      { crash: third },
      { cut: [second, third] },
      { inbox: '503' },
      { 'no-data': second },
    ];
    const seed = Number(process.env['QUESTION_SEED'] ?? 1) + delayPerMemberMs;
    const [drawn] = await fc.sample(fc.shuffledSubarray(faults, { minLength: 4 }), { seed, numRuns: 1 });
    const inboxOf = (host) => lab.running.inboxAfter(0).deliveries.filter(({ event }) => event === `cpu_high:${host}`);
    const told = [`CRITICAL ${first}`, `OK ${first}`, `CRITICAL ${second}`, `OK ${first}`];

    const player = new ScenarioPlayer(lab, await bundledScenarios(programs.resources));
    player.start(player.library.find('failover').value);
    for (const [step, count] of [0, 2, 3, 3, 4].entries()) {
      const story = `step ${step + 1} after ${JSON.stringify(drawn.slice(0, step))}`;
      await until(({ scenario }) => /fulfilled|failed/.test(scenario.steps[step].state));
      const { scenario, members } = store.state;
      expect({ story, error: scenario.error }).toEqual({ story, error: null });
      const inbox = inboxOf('web-03');
      expect(inbox.map(({ level, member }) => `${level} ${nameOf(members, member)}`)).toEqual(told.slice(0, count));
      if (step === 4) break;
      if (step === 2) await untilSendIsStored(lab, second, inbox[2].at);
      const [trainer, askedAt] = [new ScenarioActions(lab), Date.now()];
      for (const action of [drawn[step], { incident: { host: 'web-01', kind: 'hot' } }])
        expect((await trainer.perform(action)).ok).toBe(true);
      await until((state) =>
        state.alerts.some(
          (one) => one.event === 'cpu_high:web-01' && one.level === 'CRITICAL' && publishedAt(one) > askedAt,
        ),
      );
      player.give({ kind: 'next' });
    }
    const { scenario, alerts } = store.state;
    const { at } = inboxOf('web-03')[2];
    const tookMs = at - publishedAt(alerts.find(({ deliveries }) => deliveries[0]?.at === at));
    const reason = tookMs < delayPerMemberMs - 50 ? 'nobody waits' : '';
    expect(scenario.steps[2].text).toContain(
      `${second} delivers it after ${(tookMs / 1000).toFixed(1)} s, because ${reason}`,
    );
    expect(
      inboxOf('web-01')
        .map(({ level }) => level)
        .join(' '),
    ).toBe('CRITICAL OK '.repeat(4).trim());
  },
);
