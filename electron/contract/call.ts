import { z } from 'zod';

export const nothing = z.null();

/** Describes one call of the page to the host. `changes` is true if it modifies a cluster. */
export const call = <I extends z.ZodType, O extends z.ZodType, C extends boolean>(input: I, output: O, changes: C) => ({
  input,
  output,
  changes,
});
