import type { MachineContext } from '../../../engine/machine.ts';
import type { NodeTopics } from '../../../ports/attached-run.ts';
import type { AlertNode } from '../alert.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { AlertTraits } from './node-traits.ts';

/** What all parts of one running alert node share. Nothing in it changes during a run. */
export interface AlertScope {
  readonly context: MachineContext;
  readonly node: AlertNode;
  readonly topics: NodeTopics;
  readonly traits: AlertTraits;
  /** What the script's other nodes with the same `.topic()` know of this group, each with its number. */
  readonly otherNodes: (group: string) => readonly { readonly node: number; readonly state: AlertState }[];
  /** Counts an error of the node, and logs it. */
  readonly report: (message: string, error: string) => void;
}
