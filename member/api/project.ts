/** What the program that reads a project folder reports about it (projects.md). */
import { z } from 'zod';

const definitionName = z.object({
  kind: z.enum(['template', 'task', 'handler']),
  id: z.string(),
  topic: z.string().nullable(),
});

/** A task, template or handler as the members' API has it. A task with a template also has the template's script. */
const definition = z.object({ name: definitionName, body: z.record(z.string(), z.unknown()) });

export const projectFile = z.object({
  /** Relative to the project's folder, with `/` on every system. */
  path: z.string(),
  kind: z.enum(['template', 'task', 'handler', 'test']),
  text: z.string(),
  /** Null for a test, or if this file or one that it needs has an error. */
  definition: definition.nullable(),
  error: z.string().nullable(),
  /** For a test: the paths of its script and data, relative to the project's folder. */
  uses: z.array(z.string()),
});

export type ProjectFile = z.infer<typeof projectFile>;
export type ProjectDefinition = z.infer<typeof definition>;
