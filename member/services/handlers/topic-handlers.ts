/** Creates and replaces a topic's handlers from their definitions, for the HTTP routes and the load service. */
import type { HandlerSpec, PrepareHandler } from '../../alerts/model/event.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isWireObject, plainObject, type WireValue } from '../../base/values/wire-value.ts';
import { checkHandlerSpec } from '../../handlers/handlers.ts';

export interface TopicHandlers {
  readonly handlers: {
    list(topic: string): readonly HandlerSpec[];
    get(topic: string, id: string): HandlerSpec | undefined;
    create(spec: HandlerSpec): Promise<Result<HandlerSpec, OperationError>>;
    replace(topic: string, id: string, spec: HandlerSpec): Promise<Result<HandlerSpec, OperationError>>;
    delete(topic: string, id: string): Promise<Result<void, OperationError>>;
  };
  readonly prepareHandler: PrepareHandler;
}

/** Creates a handler from its definition. */
export async function createTopicHandler(
  topic: string,
  body: WireValue,
  api: TopicHandlers,
): Promise<Result<HandlerSpec, OperationError>> {
  const spec = readSpec(topic, body);
  if (!spec.ok) return err({ status: 400, message: spec.error });
  const prepared = api.prepareHandler(spec.value);
  if (!prepared.ok) return err({ status: 500, message: `failed to create handler: ${prepared.error}` });
  return api.handlers.create(spec.value);
}

export async function replaceTopicHandler(
  { topic, id }: { readonly topic: string; readonly id: string },
  body: WireValue,
  api: TopicHandlers,
): Promise<Result<HandlerSpec, OperationError>> {
  const spec = readSpec(topic, body);
  if (!spec.ok) return err({ status: 400, message: spec.error });
  const prepared = api.prepareHandler(spec.value);
  if (!prepared.ok) return err({ status: 500, message: `failed to update handler: ${prepared.error}` });
  return api.handlers.replace(topic, id, spec.value);
}

/**
 * Parses a handler's definition. Its kind and options are validated later, when the handler is
 * created.
 */
export function readSpec(topic: string, body: WireValue): Result<HandlerSpec, string> {
  if (!isWireObject(body)) return err('invalid handler json: expected an object');
  const id = body['id'] ?? '';
  const kind = body['kind'] ?? '';
  const match = body['match'] ?? '';
  const options = body['options'] ?? null;
  if (typeof id !== 'string' || typeof kind !== 'string' || typeof match !== 'string') {
    return err('invalid handler json: id, kind and match must be strings');
  }
  if (options !== null && !isWireObject(options)) return err('invalid handler json: options must be an object');
  const spec: HandlerSpec = { id, topic, kind, options: options === null ? null : plainObject(options), match };
  const form = checkHandlerSpec(spec);
  return form.ok ? ok(spec) : err(`invalid handler spec: ${form.error}`);
}
