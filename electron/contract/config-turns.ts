/** Gives members their new files one at a time. Each must be ready again before the next one restarts. */
import type { Result } from '../../member/base/errors/result.ts';
import type { AppliedConfig, AppliedInTurn } from './configuration.ts';
import type { Lab, LabMember } from './state.ts';

export interface NewConfig {
  readonly name: string;
  readonly text: string;
}

interface TurnPorts {
  readonly apply: (config: NewConfig) => Promise<Result<AppliedConfig, { readonly message: string }>>;
  readonly members: () => readonly LabMember[];
  /** Calls the listener whenever the members may have changed. Returns a function that ends this. */
  readonly watch: (listener: () => void) => () => void;
  readonly show: (saving: NonNullable<Lab['saving']> | null) => void;
}

export class ConfigTurns {
  /** Ends the current wait. A long window can take hours to fill, so the user may do that. */
  endWait: (goesOn: boolean) => void = () => undefined;
  private readonly ports: TurnPorts;

  constructor(ports: TurnPorts) {
    this.ports = ports;
  }

  /** Stops at the first failure. */
  async run(configs: readonly NewConfig[]): Promise<AppliedInTurn> {
    const { apply, show } = this.ports;
    const done: string[] = [];
    const stopped: string[] = [];

    try {
      for (const config of configs) {
        const { name } = config;
        const turn = { name, done: done.length, count: configs.length };
        const waitsFor = done.findLast((member) => !stopped.includes(member));
        if (waitsFor !== undefined) {
          show({ ...turn, waitsFor });
          if (!(await this.untilReady(waitsFor))) break;
        }

        show({ ...turn, waitsFor: null });
        const applied = await apply(config);
        if (!applied.ok) return { done, stopped, refusal: { name, message: applied.error.message } };

        done.push(name);
        if (!applied.value.isRunning) stopped.push(name);
      }
      return { done, stopped, refusal: null };
    } finally {
      show(null);
    }
  }

  /** Resolves with false if the member goes down, or if the user gives up. */
  private untilReady(name: string): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (goesOn: boolean): void => {
        unwatch();
        this.endWait = () => undefined;
        resolve(goesOn);
      };
      const look = (): void => {
        const member = this.ports.members().find((one) => one.name === name);
        if (member?.process !== 'running' && member?.process !== 'starting') end(false);
        else if (isReady(member)) end(true);
      };

      const unwatch = this.ports.watch(look);
      this.endWait = end;
      look();
    });
  }
}

/** An original never gives a report, and has nothing to catch up on. */
export function isReady({ process, processSince, seenAt, report }: LabMember): boolean {
  const hasAnswered = process === 'running' && (seenAt === null || seenAt >= processSince);
  return hasAnswered && report !== null && report?.isReady !== false;
}
