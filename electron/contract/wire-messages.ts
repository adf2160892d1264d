/** The messages that a page and its host exchange on one connection. `codec.ts` turns them into text. */
import type { Answer } from './bridge.ts';

export type ClientMessage =
  | { readonly kind: 'request'; readonly id: number; readonly name: string; readonly input: unknown }
  | { readonly kind: 'subscribe'; readonly id: number; readonly stream: string; readonly parameter: unknown }
  | { readonly kind: 'unsubscribe'; readonly id: number }
  /** Tells the host whether the page is visible. A hidden page gets the state at most once a second. */
  | { readonly kind: 'visible'; readonly visible: boolean };

export type HostMessage =
  | { readonly kind: 'answer'; readonly id: number; readonly answer: Answer<unknown> }
  | { readonly kind: 'notice'; readonly id: number; readonly notice: unknown };
