import { commandsPage } from './commands.ts';
import { configurationPage } from './configuration.ts';
import { functionsPage } from './functions.ts';
import { handlersPage } from './handlers.ts';
import { nodesPage } from './nodes.ts';
import { warningsPage } from './warnings.ts';

/** The generated pages, by their path in the repository. */
export const generatedPages: Readonly<Record<string, () => string>> = {
  'resources/docs/reference/commands.md': commandsPage,
  'resources/docs/reference/configuration.md': configurationPage,
  'resources/docs/reference/functions.md': functionsPage,
  'resources/docs/reference/handlers.md': handlersPage,
  'resources/docs/reference/nodes.md': nodesPage,
  'resources/docs/reference/warnings.md': warningsPage,
};
