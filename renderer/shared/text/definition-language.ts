import type { Language } from '@codemirror/language';
import type { ComparedItem } from '../../../electron/contract/configuration.ts';
import { yamlLanguage } from '../../ui/editor/yaml-language.ts';
import { tickLanguage } from '../tickscript/tick-language.ts';

/** The highlighting language for each kind of item in a comparison. Options are plain values and aren't highlighted. */
export const languageOf: Readonly<Record<ComparedItem['kind'], Language | null>> = {
  task: tickLanguage,
  template: tickLanguage,
  handler: yamlLanguage,
  option: null,
};
