/** Interprets process exits and the messages that members send on their private channel. Has no side effects. */
import type { FromMember } from '../../../member/api/private-channel.ts';
import type { ProcessState } from '../../contract/state.ts';

/**
 * The kind of exit that the lab has requested: `crash` or `stop` for a fault, or `end` for lab shutdown. Null if no
 * exit was requested.
 */
export type Expected = 'crash' | 'stop' | 'end' | null;

export interface Exit {
  readonly state: ProcessState;
  readonly expected: Expected;
  /** The error that the member or the system reported. */
  readonly failure: string | null;
  readonly code: number | null;
  readonly signal: string | null;
  readonly lastLines: readonly string[];
}

export interface Outcome {
  readonly state: 'stopped' | 'crashed' | 'failed';
  readonly reason: string | null;
  readonly byFault: boolean;
}

export function exitOutcome(exit: Exit): Outcome {
  switch (exit.expected) {
    case 'crash':
      return { state: 'crashed', reason: 'killed by SIGKILL, as requested', byFault: true };
    case 'stop':
    case 'end': {
      const byFault = exit.expected === 'stop';
      return exit.signal === 'SIGKILL'
        ? { state: 'crashed', reason: 'did not stop within 10 s and was killed', byFault }
        : { state: 'stopped', reason: null, byFault };
    }
    case null:
      return {
        state: exit.state === 'starting' ? 'failed' : 'crashed',
        reason: exit.failure ?? unexpectedExitReason(exit),
        byFault: false,
      };
  }
}

function unexpectedExitReason(exit: Exit): string {
  const how =
    exit.signal === null ? `exit status ${String(exit.code ?? 'unknown')}` : `killed by ${exit.signal} from outside`;

  // A member that fails to start prints the cause on one line: "run: reason".
  const line =
    exit.lastLines.findLast((text) => text.startsWith('run: ')) ??
    (exit.signal === null ? exit.lastLines.at(-1) : undefined);
  return line === undefined || line === '' ? how : `${line.replace(/^run: /, '')} (${how})`;
}

/** Returns undefined if the message is invalid. */
export function readFromMember(raw: unknown): FromMember | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined;

  const { kind, reason, services, memberId, clusterId, api, rpc, gossip } = raw as Record<string, unknown>;
  if (kind === 'failed' && typeof reason === 'string') return { kind, reason };
  if (kind === 'services' && Array.isArray(services)) return { kind, services };
  if (kind !== 'listening') return undefined;
  if (typeof memberId !== 'string' || typeof clusterId !== 'string') return undefined;
  if (typeof api !== 'string' || typeof rpc !== 'string' || typeof gossip !== 'string') return undefined;
  return { kind, memberId, clusterId, api, rpc, gossip };
}
