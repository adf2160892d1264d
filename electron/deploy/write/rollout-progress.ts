/** The state of a rollout, as the window and the terminal show it. */
import type { RolloutState } from '../../contract/connections.ts';
import type { Change } from '../change.ts';

type MemberState = RolloutState['members'][number];

export interface ProgressOptions {
  /** The name of the lab or folder that the changes come from. */
  readonly lab: string;
  readonly members: readonly { readonly name: string }[];
  readonly changes: readonly Change[];
  readonly now: () => number;
  readonly onState: (state: RolloutState) => void;
}

/** Holds the state, and reports each change of it to `onState`. */
export class RolloutProgress {
  state: RolloutState;
  private readonly options: ProgressOptions;

  constructor(options: ProgressOptions) {
    const names = options.members.map(({ name }) => name);
    const items = options.changes.map(({ kind, id, topic, steps }) => {
      const skipped = names.filter((name) => !steps.some(({ member }) => member === name));
      return { kind, id, topic, skipped };
    });

    this.options = options;
    this.state = {
      lab: options.lab,
      startedAt: options.now(),
      status: 'running',
      members: names.map((name) => ({ name, state: 'waiting', healthyAt: null, figures: { before: null, now: null } })),
      items,
      log: [],
      reason: null,
      oldFiles: [],
    };
  }

  update(part: Partial<RolloutState>): void {
    this.state = { ...this.state, ...part };
    this.options.onState(this.state);
  }

  updateMember(name: string, change: (member: MemberState) => Partial<MemberState>): void {
    const members = this.state.members.map((member) =>
      member.name === name ? { ...member, ...change(member) } : member,
    );
    this.update({ members });
  }

  /** Sets how far a member has got. `healthyAt` is when its watch will end. */
  mark(name: string, state: MemberState['state'], healthyAt: number | null = null): void {
    this.updateMember(name, () => ({ state, healthyAt }));
  }

  log(text: string): void {
    this.update({ log: [...this.state.log, { at: this.options.now(), text }] });
  }

  logOnce(text: string): void {
    if (!this.state.log.some((line) => line.text === text)) this.log(text);
  }
}
