import type { Language } from '@codemirror/language';
import type { ComparedItem } from '../../electron/contract/configuration.ts';
import { yamlLanguage } from '../ui/editor/yaml-language.ts';
import { tickLanguage } from './tickscript/tick-language.ts';

/** The syntax colours for each kind of compared text. An option is a single value, so it has none. */
export const languageOf: Readonly<Record<ComparedItem['kind'], Language | null>> = {
  task: tickLanguage,
  template: tickLanguage,
  handler: yamlLanguage,
  option: null,
};
