/**
 * The interface between the page and its host. In Electron, the preload script provides `HostLinks` as `window.lab`. In
 * a browser, the page uses a WebSocket. The page behaves the same in both cases.
 */
import type { HostError, RequestInput, RequestName, RequestOutput } from './requests.ts';
import type { StreamName, StreamNotice, StreamParameter } from './notices.ts';

export type Answer<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: HostError };

export interface LabBridge {
  /** Never rejects. Errors are returned in the result. */
  request<R extends RequestName>(name: R, input: RequestInput<R>): Promise<Answer<RequestOutput<R>>>;
  /** Returns an unsubscribe function. */
  subscribe<S extends StreamName>(
    stream: S,
    parameter: StreamParameter<S>,
    listener: (notice: StreamNotice<S>) => void,
  ): () => void;
}

/** A bridge whose connection can be lost. It reconnects automatically. */
export interface LabLink extends LabBridge {
  /**
   * Reports whether the host is responding: once immediately, and then on every change. Returns an unsubscribe
   * function.
   */
  watch(listener: (isConnected: boolean) => void): () => void;
}

/**
 * One link per cluster, addressed by the cluster's name, plus one for app-wide requests (`windowLink`). Each link can
 * lose its connection independently.
 */
export interface HostLinks {
  request<R extends RequestName>(cluster: string, name: R, input: RequestInput<R>): Promise<Answer<RequestOutput<R>>>;
  subscribe<S extends StreamName>(
    cluster: string,
    stream: S,
    parameter: StreamParameter<S>,
    listener: (notice: StreamNotice<S>) => void,
  ): () => void;
  watch(cluster: string, listener: (isConnected: boolean) => void): () => void;
  /** Sets which cluster is on screen. Hidden clusters send state updates at most once a second. */
  show(cluster: string): void;
  /** Called when a tab is closed. */
  leave(cluster: string): void;
}

export const windowLink = '';

export function linkTo(links: HostLinks, cluster: string): LabLink {
  return {
    request: (name, input) => links.request(cluster, name, input),
    subscribe: (stream, parameter, listener) => links.subscribe(cluster, stream, parameter, listener),
    watch: (listener) => links.watch(cluster, listener),
  };
}

declare global {
  interface Window {
    readonly lab?: HostLinks;
  }
}
