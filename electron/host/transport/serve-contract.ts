/**
 * Serves the given calls and streams to the UI, as defined in electron/contract. Every input is validated before use,
 * and every failure is returned as a value.
 */
import { errorStack } from '../../../member/base/errors/error-text.ts';
import type { Answer } from '../../contract/bridge.ts';
import { streams, type StreamName, type StreamNotice, type StreamParameter } from '../../contract/notices.ts';
import { requests, type HostCalls, type HostError, type RequestName } from '../../contract/requests.ts';
import { HostFailure } from '../host-failure.ts';

export type StreamSources = {
  readonly [S in StreamName]: (
    parameter: StreamParameter<S>,
    listener: (notice: StreamNotice<S>) => void,
    isVisible: () => boolean,
  ) => () => void;
};

export interface Served {
  answer(name: string, input: unknown): Promise<Answer<unknown>>;
  /**
   * Subscribes to a stream. Returns a function that unsubscribes, or undefined if there is no such stream or the
   * parameter is invalid.
   */
  follow(
    stream: string,
    parameter: unknown,
    listener: (notice: unknown) => void,
    isVisible: () => boolean,
  ): (() => void) | undefined;
}

export interface ServeOptions {
  /** Whether outputs are validated too. Enabled in development and tests. */
  readonly checksOutputs: boolean;
  readonly onTrouble: (message: string) => void;
  /** Why this call is not allowed here, or null if it is allowed. This is checked before the input is validated. */
  readonly refusalOf?: (name: RequestName) => string | null;
}

export function serveContract(
  calls: Partial<HostCalls>,
  sources: Partial<StreamSources>,
  options: ServeOptions,
): Served {
  return {
    answer: (name, input) => answer(calls, name, input, options),
    follow(stream, parameter, listener, isVisible) {
      if (!isStream(stream)) return undefined;
      const parsed = streams[stream].parameter.safeParse(parameter);
      // The cast is safe: `streams` and `sources` have the same keys, so the validated parameter has the right type for
      // this source.
      const source = sources[stream] as
        | ((parameter: unknown, listener: (notice: unknown) => void, isVisible: () => boolean) => () => void)
        | undefined;
      return parsed.success ? source?.(parsed.data, listener, isVisible) : undefined;
    },
  };
}

async function answer(
  calls: Partial<HostCalls>,
  name: string,
  input: unknown,
  options: ServeOptions,
): Promise<Answer<unknown>> {
  const refusal = isRequest(name) ? (options.refusalOf?.(name) ?? null) : null;
  if (refusal !== null) return refused('refused', refusal);
  // The cast is safe, because the input is validated against this call's schema below, before the call is made.
  const call = isRequest(name) ? (calls[name] as ((input: unknown) => Promise<unknown>) | undefined) : undefined;
  if (!isRequest(name) || call === undefined) return refused('invalid-input', `there is no call ${name}`);
  const parsed = requests[name].input.safeParse(input);
  if (!parsed.success) return refused('invalid-input', `${name}: ${issueText(parsed.error.issues[0])}`);
  try {
    const value = await call(parsed.data);
    if (options.checksOutputs) {
      const output = requests[name].output.safeParse(value);
      if (!output.success)
        throw new Error(`${name} returned an invalid response: ${issueText(output.error.issues[0])}`);
    }
    return { ok: true, value };
  } catch (error) {
    if (error instanceof HostFailure) return refused(error.code, error.message, error.details);
    options.onTrouble(`${name}: ${errorStack(error)}`);
    return refused('unknown', 'Something failed in the host; see its log.');
  }
}

function issueText(issue: { readonly path: readonly PropertyKey[]; readonly message: string } | undefined): string {
  if (issue === undefined) return 'something else';
  return `${issue.path.map(String).join('.') || 'the input'}: ${issue.message}`;
}

function refused(code: HostError['code'], message: string, details: string | null = null): Answer<never> {
  return { ok: false, error: { code, message, details } };
}

function isRequest(name: string): name is RequestName {
  return Object.hasOwn(requests, name);
}

function isStream(name: string): name is StreamName {
  return Object.hasOwn(streams, name);
}
