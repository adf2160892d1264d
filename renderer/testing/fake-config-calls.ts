/** The fake host's handlers for calls about configurations, differences between members, and measurements. */
import { alignCommand } from '../../electron/contract/alignment.ts';
import { configCommand, measureCommand } from '../../electron/contract/config-command.ts';
import { ConfigTurns } from '../../electron/contract/config-turns.ts';
import type { Lab, LabMember } from '../../electron/contract/state.ts';
import { err, ok } from '../../member/base/errors/result.ts';
import type { Measurement } from '../../electron/contract/configuration.ts';
import type { HostCalls, RequestName } from '../../electron/contract/requests.ts';
import { tomlChanges } from '../../member/base/config/toml-text.ts';
import { FakeComparison } from './fake-comparison.ts';
import { aMeasurement, FakeConfigs } from './fake-config.ts';

type ConfigCalls = Pick<HostCalls, Extract<RequestName, `${'config' | 'align' | 'measure'}.${string}`>>;

interface FakeLab {
  readonly audit: (line: string) => void;
  readonly refuse: (message: string) => never;
  readonly members: () => readonly LabMember[];
  readonly showSaving: (saving: NonNullable<Lab['saving']> | null) => void;
  readonly now: () => number;
  readonly memberCount: () => number;
  readonly isRunning: (member: string) => boolean;
}

export function fakeConfigCalls(lab: FakeLab): ConfigCalls {
  const { audit, refuse, now, memberCount, isRunning } = lab;
  const configs = new FakeConfigs();
  const comparison = new FakeComparison();
  const measurements: Measurement[] = [];
  const apply = (name: string, text: string) => {
    const { problem } = configs.check(text);
    if (problem !== null) return err(problem);
    audit(configCommand(name, tomlChanges(configs.read(name).file, text), () => false));
    configs.write(name, text);
    return ok({ isRunning: isRunning(name) });
  };
  const turns = new ConfigTurns({
    apply: async ({ name, text }) => apply(name, text),
    members: lab.members,
    watch: (listener) => {
      const timer = setInterval(listener, 20);
      return () => clearInterval(timer);
    },
    show: lab.showSaving,
  });
  return {
    'config.applyInTurn': (wanted) => turns.run(wanted),
    'config.endWait': async ({ goesOn }) => {
      turns.endWait(goesOn);
      return null;
    },
    'config.owners': async () => null,
    'config.read': async ({ name }) => configs.read(name),
    'config.check': async ({ text }) => configs.check(text),
    'config.apply': async ({ name, text }) => {
      const applied = apply(name, text);
      return applied.ok ? applied.value : refuse(applied.error.message);
    },
    'align.compare': async () => comparison.read(),
    'align.run': async (order) => {
      audit(alignCommand(order.member, order.like, order.only));
      return { items: comparison.align(order) };
    },
    'measure.run': async ({ settings, keep }) => {
      audit(measureCommand(settings, keep));
      const measured = aMeasurement(now(), memberCount(), settings);
      measurements.push(measured);
      return measured;
    },
    'measure.past': async () => measurements,
  };
}
