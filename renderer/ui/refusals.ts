import { createContext, useContext } from 'react';

/** What a control may need the permission for. */
export type Need = 'change' | 'silence' | 'configure';

/** Why the user may not do each thing. What is allowed has no entry. */
export type Refusals = Readonly<Partial<Record<Need, string>>>;

export const RefusalsContext = createContext<Refusals>({});

export function useRefusal(need: Need | undefined): string | undefined {
  const refusals = useContext(RefusalsContext);
  return need === undefined ? undefined : refusals[need];
}
