/** The scenarios that a lab offers: the bundled lessons, and those that the user has opened from files. */
import fs from 'node:fs';
import { join } from 'node:path';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import type { ScenarioSummary } from '../../contract/state.ts';
import type { Lab } from '../lab.ts';
import { failure, type LabError } from '../lab-error.ts';
import { saveOwnScenario, readOwnScenarios } from './own-scenarios.ts';
import { readScenario, summary, type Scenario } from './scenario-file.ts';

export class ScenarioLibrary {
  private readonly lab: Lab;
  private readonly bundled: readonly Scenario[];
  /** The user's scenarios by name. One that can't be read any more has the reason. */
  private opened = new Map<string, Result<Scenario, string>>();
  private labDir = '';

  constructor(lab: Lab, bundled: readonly Scenario[]) {
    this.lab = lab;
    this.bundled = bundled;
    this.reload();
  }

  /** The user's scenarios lie in the lab's folder, which can change while the lab is planned. */
  followFolder(dir: string): void {
    if (dir !== this.labDir) this.reload();
  }

  find(name: string): Result<Scenario, LabError> {
    const bundled = this.bundled.find((scenario) => scenario.name === name);
    const scenario = this.opened.get(name) ?? (bundled === undefined ? undefined : ok(bundled));
    if (scenario === undefined) return failure('not-found', `there is no scenario ${name}`);
    return scenario.ok ? scenario : failure('invalid-input', scenario.error);
  }

  /** The scenario's file, even if it has an error. */
  readText(name: string): Result<string, LabError> {
    const opened = readOwnScenarios(this.labDir).get(name);
    if (opened !== undefined) return opened.ok ? opened : failure('refused', opened.error);
    if (!this.bundled.some((bundled) => bundled.name === name))
      return failure('not-found', `there is no scenario ${name}`);
    return ok(readTextFile(fs, join(this.lab.programs.resources, 'scenarios', `${name}.yml`)).text);
  }

  /** Adds a scenario to the lab, in place of one that was opened from a file with the same name. Returns its name. */
  async open(file: string, text: string): Promise<Result<string, LabError>> {
    const stem = file.replace(/\.ya?ml$/i, '');
    const name = this.bundled.some((bundled) => bundled.name === stem) ? `my-${stem}` : stem;
    const scenario = readScenario(name, text);
    if (!scenario.ok) return failure('invalid-input', scenario.error);

    const saved = await this.save(name, text);
    return saved.ok ? ok(name) : saved;
  }

  /** Deletes the lab's copy of one of the user's scenarios. */
  async forget(name: string): Promise<Result<void, LabError>> {
    return this.opened.has(name) ? this.save(name, null) : failure('not-found', `you have no scenario ${name}`);
  }

  private async save(name: string, text: string | null): Promise<Result<void, LabError>> {
    const saved = await saveOwnScenario(this.labDir, name, text);
    this.reload();
    return saved.ok ? saved : failure('refused', saved.error);
  }

  private reload(): void {
    const { lab, scenarios } = this.lab.store.state;
    this.labDir = lab.plan.dir;
    const texts = [...readOwnScenarios(this.labDir)];
    this.opened = new Map(texts.map(([name, text]) => [name, text.ok ? readScenario(name, text.value) : text]));

    const ownSummaries = [...this.opened].map(([name, read]) => ownSummary(name, read));
    const bundledSummaries = this.bundled.filter(({ name }) => !this.opened.has(name)).map(summary);

    const lastResultOf = (name: string) => scenarios.find((listed) => listed.name === name)?.last ?? null;
    const value = [...ownSummaries, ...bundledSummaries].map((one) => ({ ...one, last: lastResultOf(one.name) }));
    this.lab.store.change({ part: 'scenarios', value });
  }
}

/** A scenario that can't be read is listed too, with the reason as its description. */
function ownSummary(name: string, read: Result<Scenario, string>): ScenarioSummary {
  if (read.ok) return { ...summary(read.value), isOwn: true };
  return { name, title: name, description: read.error, steps: 0, aboutMs: 0, last: null, isOwn: true };
}
