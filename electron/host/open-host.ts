/**
 * Assembles a host: the lab, its scenarios, the handlers for the page's requests, and the control socket that exists
 * while the lab runs.
 */
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { HostState } from '../contract/state.ts';
import { Lab } from '../lab/lab.ts';
import type { Release } from '../lab/lab-setup.ts';
import type { PlanOptions } from '../lab/provisioning/plan.ts';
import type { Programs } from '../system/programs.ts';
import { bundledScenarios } from '../lab/scenarios/bundled-scenarios.ts';
import { ScenarioPlayer } from '../lab/scenarios/scenario-player.ts';
import { readScenario } from '../lab/scenarios/scenario-file.ts';
import { summary } from '../lab/scenarios/scenario-file.ts';
import { ControlServer } from './control/control-server.ts';
import { createHost, type Host } from './host.ts';
import { wireServer, type WireServer } from './transport/wire-server.ts';

export interface HostSetup {
  readonly kind: HostState['host'];
  readonly options: PlanOptions;
  readonly programs: Programs;
  readonly home: string;
  /** True if the user specified the lab's folder, in which case the page must not offer to use a different folder. */
  readonly isFolderFixed: boolean;
  readonly checksOutputs: boolean;
  /** Creates a new URL that opens the page in a browser. Returns null if this host does not serve the page. */
  readonly newLink: () => string | null;
  /** Called after `kapacitor-lab down` has stopped the lab. */
  readonly onDown: () => void;
  readonly onTrouble: (message: string) => void;
}

export interface OpenedHost {
  readonly lab: Lab;
  readonly player: ScenarioPlayer;
  readonly host: Host;
  readonly wire: WireServer;
}

export async function openHost(setup: HostSetup): Promise<Result<OpenedHost, string>> {
  const scenarios = await bundledScenarios(setup.programs.resources);
  // The lab and its host refer to each other, so `opened` is filled in later. It is not read until both exist.
  const made: { opened: OpenedHost | null } = { opened: null };
  const lab = await Lab.open({
    options: setup.options,
    programs: setup.programs,
    host: setup.kind,
    scenarios: scenarios.map(summary),
    home: setup.home,
    lockFolder: (dir) => claim(dir, setup, () => made.opened),
  });
  if (!lab.ok) return lab;
  const player = new ScenarioPlayer(lab.value, scenarios);
  const host = createHost({
    lab: lab.value,
    player,
    home: setup.isFolderFixed ? null : setup.home,
    checksOutputs: setup.checksOutputs,
    onTrouble: setup.onTrouble,
  });
  made.opened = { lab: lab.value, player, host, wire: wireServer(host) };
  return ok(made.opened);
}

async function claim(dir: string, setup: HostSetup, opened: () => OpenedHost | null): Promise<Result<Release, string>> {
  const made = opened();
  if (made === null) return err('the host is not ready yet');
  const control = await ControlServer.open(dir, made.host, {
    quit: () => void made.lab.stop().then(setup.onDown),
    link: setup.newLink,
    scenario: ({ name, text }) => playScenario(made.player, name, text),
  });
  return control.ok ? ok(() => control.value.close()) : control;
}

async function playScenario(player: ScenarioPlayer, name: string, text: string | null): Promise<Result<void, string>> {
  const scenario = text === null ? player.library.find(name) : readScenario(name, text);
  if (!scenario.ok) return err(typeof scenario.error === 'string' ? scenario.error : scenario.error.message);
  return player.runUnattended(scenario.value, () => undefined);
}
