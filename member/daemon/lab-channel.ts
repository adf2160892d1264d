/**
 * The member's end of the private channel to its lab. If the channel closes, the lab is no longer running, so the
 * member exits immediately. A member started manually has no channel, in which case this module does nothing.
 */
import type { MemberFaults } from '../api/member-faults.ts';
import {
  faultsVariable,
  linksVariable,
  type FromMember,
  type MemberLinks,
  type ToMember,
} from '../api/private-channel.ts';
import { isObject } from '../base/values/shape.ts';

export interface LabChannel {
  readonly isOpen: boolean;
  readonly linksAtStart?: MemberLinks | undefined;
  readonly faultsAtStart?: MemberFaults | undefined;
  tell(message: FromMember): void;
  /** Starts handling commands from the lab. */
  obey(perform: (order: ToMember) => void): void;
  /** Closes the channel, which would otherwise keep the process alive. */
  close(): void;
}

export function openLabChannel(): LabChannel {
  if (process.send === undefined) {
    return { isOpen: false, tell: () => undefined, obey: () => undefined, close: () => undefined };
  }
  // If the lab dies, its members must exit too. Otherwise they would hold on to their ports.
  process.on('disconnect', () => process.exit(1));
  const { [linksVariable]: links, [faultsVariable]: faults } = process.env;
  return {
    isOpen: true,
    linksAtStart: links === undefined ? undefined : (JSON.parse(links) as MemberLinks),
    faultsAtStart: faults === undefined ? undefined : (JSON.parse(faults) as MemberFaults),
    tell(message) {
      if (process.connected) process.send?.(message, undefined, {}, () => undefined);
    },
    obey(perform) {
      process.on('message', (message: unknown) => {
        // The lab is our own program and runs the same version, so its messages need no validation.
        if (isObject(message)) perform(message as ToMember);
      });
    },
    close() {
      process.removeAllListeners('disconnect');
      process.removeAllListeners('message');
      if (process.connected) process.disconnect?.();
    },
  };
}
