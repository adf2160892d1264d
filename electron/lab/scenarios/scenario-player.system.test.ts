import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { silencesPath } from '../../../member/api/paths.ts';
import { findPrograms } from '../../system/programs.ts';
import { Lab } from '../lab.ts';
import { readScenario } from './scenario-file.ts';
import { ScenarioPlayer } from './scenario-player.ts';

const { value: healing } = readScenario(
  'healing',
  '{ title: T, description: D, about: 1s, topic: cpu-alerts, needs: { members: 1 }, steps: [{ title: T, text: x, do: [heal: all] }] }',
);

test(
  "gives the user's silence back although a second lesson has followed the one that ended it",
  { timeout: 300_000 },
  async () => {
    const dir = mkdtempSync(join(tmpdir(), 'kl-player-'));
    const setup = {
      programs: findPrograms(import.meta.filename),
      host: 'browser',
      scenarios: [],
      home: null,
      lockFolder: null,
    };
    const { value: lab } = await Lab.open({ ...setup, options: { name: 'class', dir, members: 1 } });
    onTestFinished(() => lab.stop().then(() => rmSync(dir, { recursive: true })));
    expect(await lab.start()).toEqual({ ok: true });
    const body = JSON.stringify({
      match: { id: 'cpu_high:web-01' },
      for: '1h',
      reason: 'disk swap',
      author: 'trainer',
    });
    await lab.members.changeApi('kapacitor-1', silencesPath, { method: 'POST', body }, 'kapacitor silence add');
    const activeReasons = async () => {
      const { silences } = JSON.parse((await lab.members.readApi('kapacitor-1', silencesPath)).value.body);
      return silences.filter(({ status }) => status === 'active').map(({ reason }) => reason);
    };
    expect(await activeReasons()).toEqual(['disk swap']);

    const player = new ScenarioPlayer(lab, []);
    for (let lessons = 0; lessons < 2; lessons++) {
      expect(player.start(healing)).toEqual({ ok: true });
      expect(await lab.store.until(({ scenario }) => scenario.finished, 120_000)).toBe(true);
      expect(await activeReasons()).toEqual([]);
    }
    await player.leave({ heal: false });
    expect(await activeReasons()).toEqual(['disk swap']);

    player.start(healing);
    expect(await lab.store.until(({ scenario }) => scenario.finished, 120_000)).toBe(true);
    await lab.faults.stopMember('kapacitor-1');
    await lab.stop();
    await lab.start();
    expect(await activeReasons()).toEqual(['disk swap']);
  },
);
