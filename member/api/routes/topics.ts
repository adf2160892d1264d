/** The routes for topics, their events and their handlers (http-api.md#alert-topics). */
import { z } from 'zod';
import { handlerChecksPath } from '../handler-check.ts';
import {
  eventPath,
  handlerPath,
  handlersPath,
  handlerTestsPath,
  taskAlertPath,
  topicPath,
  topicsPath,
} from '../paths.ts';
import { answeredWith, change, read, readItem, withQuery } from './route.ts';

export const topicBody = z.object({
  id: z.string(),
  level: z.string().default('OK'),
  collected: z.number().default(0),
});
export const topicList = z.object({ topics: z.array(topicBody) });

export const listTopics = read(topicsPath, topicList);
export const deleteTopic = (topic: string) => change('DELETE', topicPath(topic));

export const eventBody = z.object({
  id: z.string(),
  state: z.object({
    level: z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']),
    message: z.string().default(''),
    time: z.string(),
    duration: z.string(),
  }),
});
/** The field must be there. For a topic with a slash, an original answers with another topic, which has no such field. */
export const eventList = z.object({
  events: z
    .array(eventBody)
    .nullable()
    .transform((events) => events ?? []),
});

export const listEvents = (topic: string) => readItem(`${topicPath(topic)}/events`, eventList);

interface Clearing {
  readonly author?: string | undefined;
  /** Continues "it was cleared by hand, because" in the OK's message. */
  readonly reason?: string | undefined;
  /** If it is set, other tasks with the ID stay open. */
  readonly task?: string | undefined;
}

/** Ends an alert, so that its handlers get OK. */
export function clearEvent(topic: string, id: string, { author, reason, task }: Clearing = {}) {
  if (task !== undefined) return change('DELETE', withQuery(taskAlertPath, { topic, id, task, author, reason }));
  return change('DELETE', withQuery(eventPath(topic, id), { author, reason }));
}

export const handlerBody = z.object({
  id: z.string(),
  kind: z.string(),
  match: z.string().default(''),
  options: z.record(z.string(), z.json()).nullable().default(null),
});
export const handlerList = z.object({ handlers: z.array(handlerBody) });

/** A handler as a request has it. The server resets what is left out, so each field must be named. */
export type HandlerFields = Readonly<
  Omit<HandlerBody, 'options'> & { options: Readonly<Record<string, unknown>> | null }
>;

export const listHandlers = (topic: string) => readItem(handlersPath(topic), handlerList);
export const getHandler = (topic: string, id: string) => readItem(handlerPath(topic, id), handlerBody);
export const createHandler = (topic: string, handler: HandlerFields) => change('POST', handlersPath(topic), handler);
export const replaceHandler = (topic: string, id: string, handler: HandlerFields) =>
  change('PUT', handlerPath(topic, id), handler);
export const deleteHandler = (topic: string, id: string) => change('DELETE', handlerPath(topic, id));

/** Replaces the handler that has the ID `formerId`, or creates one if that is undefined. */
export function saveHandler(topic: string, formerId: string | undefined, handler: HandlerFields) {
  return formerId === undefined ? createHandler(topic, handler) : replaceHandler(topic, formerId, handler);
}

export const handlerCheck = z.object({
  /** Continues the sentence "It can't send, because". Null if it can. */
  problem: z.string().nullable(),
  /** What is wrong with each setting that a handler may need. Null if a lab's inbox takes the alerts. */
  gaps: z.record(z.string(), z.string()).nullish(),
  /** The kinds of handlers that every alert node gets. */
  globals: z.array(z.string()).optional(),
});

/** Asks whether the configuration lets a kind of handler send. `entry` names a workspace, an endpoint or the like. */
export const checkHandler = (kind: string, entry?: string) => read(handlerChecksPath, handlerCheck, { kind, entry });

export const handlerTestResult = z.object({ error: z.string().nullable(), 'duration-ms': z.number().default(0) });

/** Sends a test alert through one handler. */
export function testHandler(test: { readonly topic: string; readonly handler: string; readonly level?: string }) {
  return answeredWith(handlerTestResult, change('POST', handlerTestsPath, test));
}

export type TopicBody = z.output<typeof topicBody>;
export type HandlerBody = z.output<typeof handlerBody>;
