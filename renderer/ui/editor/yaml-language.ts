import { StreamLanguage } from '@codemirror/language';
import { yaml } from '@codemirror/legacy-modes/mode/yaml';
import { tags } from '@lezer/highlight';

export const yamlLanguage = StreamLanguage.define({
  ...yaml,
  tokenTable: { atom: tags.propertyName },
});
