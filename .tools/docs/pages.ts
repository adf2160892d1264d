/** The parts of the manual that come from the code. A page marks the place of each with two comments. */
import { readdirSync, readFileSync } from 'node:fs';
import { present } from '../../member/base/errors/assert.ts';
import { commandsText } from './commands.ts';
import { configurationText } from './configuration.ts';
import { functionsText } from './functions.ts';
import { handlersText } from './handlers.ts';
import { templateFieldsText, webhookText } from './messages.ts';
import { metricsText } from './metrics.ts';
import { nodesText } from './nodes.ts';
import { warningsText } from './warnings.ts';

export const generators: Readonly<Record<string, () => string>> = {
  commands: commandsText,
  configuration: configurationText,
  functions: functionsText,
  handlers: handlersText,
  metrics: metricsText,
  nodes: nodesText,
  'template-fields': templateFieldsText,
  warnings: warningsText,
  webhook: webhookText,
};

const opening = '<!-- npm run docs writes this part from the code: ';
const closing = '<!-- End of the generated part. -->';

export interface GeneratedPage {
  readonly url: URL;
  /** The page as it is on disk. */
  readonly text: string;
  /** The names of its generated parts. */
  readonly parts: readonly string[];
}

/** The pages of the reference that have a generated part. */
export function listGeneratedPages(): readonly GeneratedPage[] {
  const folder = new URL('../../resources/docs/reference/', import.meta.url);

  const pages = readdirSync(folder).map((name) => {
    const url = new URL(name, folder);
    const text = readFileSync(url, 'utf8');
    const parts = text.split(opening).slice(1).map(nameOfPart);
    return { url, text, parts };
  });
  return pages.filter(({ parts }) => parts.length > 0);
}

/** The page with each of its generated parts written anew. */
export function regenerated(text: string): string {
  const [start = '', ...pieces] = text.split(opening);

  const rewritten = pieces.map((piece) => {
    const name = nameOfPart(piece);
    const generate = present(generators[name], `a generator for ${name}`);
    const rest = present(piece.split(closing)[1], `the end of the part ${name}`);
    return `${opening}${name} -->\n\n${generate()}\n\n${closing}${rest}`;
  });
  return start + rewritten.join('');
}

/** `piece` is what follows an opening comment's fixed words. */
const nameOfPart = (piece: string): string => piece.slice(0, piece.indexOf(' -->'));
