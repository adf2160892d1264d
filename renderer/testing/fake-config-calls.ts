/** The fake host's handlers for calls about configurations, differences between members, and measurements. */
import { alignCommand } from '../../electron/contract/alignment.ts';
import { configCommand, measureCommand } from '../../electron/contract/config-command.ts';
import type { Measurement } from '../../electron/contract/configuration.ts';
import type { HostCalls, RequestName } from '../../electron/contract/requests.ts';
import { tomlChanges } from '../../member/base/config/toml-text.ts';
import { FakeComparison } from './fake-comparison.ts';
import { aMeasurement, FakeConfigs } from './fake-config.ts';

type ConfigCalls = Pick<HostCalls, Extract<RequestName, `${'config' | 'align' | 'measure'}.${string}`>>;

interface FakeLab {
  readonly audit: (line: string) => void;
  readonly refuse: (message: string) => never;
  readonly now: () => number;
  readonly memberCount: () => number;
  readonly isRunning: (member: string) => boolean;
}

export function fakeConfigCalls({ audit, refuse, now, memberCount, isRunning }: FakeLab): ConfigCalls {
  const configs = new FakeConfigs();
  const comparison = new FakeComparison();
  const measurements: Measurement[] = [];
  return {
    'config.owners': async () => null,
    'config.read': async ({ name }) => configs.read(name),
    'config.check': async ({ text }) => configs.check(text),
    'config.apply': async ({ name, text }) => {
      const { problem } = configs.check(text);
      if (problem !== null) refuse(problem.message);
      audit(configCommand(name, tomlChanges(configs.read(name).file, text), () => false));
      configs.write(name, text);
      return { isRunning: isRunning(name) };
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
