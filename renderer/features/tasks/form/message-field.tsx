/** The message that recipients see when the rule fires. A menu explains the variables and inserts them. */
import { Braces } from 'lucide-react';
import { useRef, type ReactElement } from 'react';
import { plainMessage, type Rule } from '../../../shared/rules/rule.ts';
import { Button } from '../../../ui/button.tsx';
import { LongTextField } from '../../../ui/fields.tsx';
import { ButtonMenu, type MenuItem } from '../../../ui/menu.tsx';
import { takeName } from '../../../shared/rules/rule-words.ts';

interface MessageFieldProps {
  readonly rule: Rule;
  readonly onChange: (message: string) => void;
  /** The message from an event that the rule would have sent. */
  readonly example: string | null;
}

export function MessageField({ rule, onChange, example }: MessageFieldProps): ReactElement {
  const { message } = rule;
  /** The last cursor position. Null until the field has been focused. */
  const cursor = useRef<number | null>(null);

  const insert = (variable: string): void => {
    const at = cursor.current ?? message.length;
    onChange(message.slice(0, at) + variable + message.slice(at));
    cursor.current = at + variable.length;
  };

  return (
    <div className="relative">
      <LongTextField
        label="Message"
        value={message}
        placeholder={plainMessage}
        hint={example === null ? 'Placeholders in braces are filled in for each alert.' : `For example: ${example}`}
        onChange={onChange}
        onSelect={(event) => (cursor.current = event.currentTarget.selectionEnd)}
      />
      <ButtonMenu
        label="Variables"
        width={364}
        groups={[variablesOf(rule).map(([name, detail]): MenuItem => ({ name, detail, run: () => insert(name) }))]}
        trigger={
          <Button look="ghost" icon={Braces} className="absolute -top-1.5 right-0 h-6 text-xs">
            Insert variable
          </Button>
        }
      />
    </div>
  );
}

/** The template variables available in this rule's message, each with a short description. */
function variablesOf({ kind, take, field, each: groupTags }: Rule): readonly (readonly [string, string])[] {
  const roundedAndLimit = [
    ['{{ index .Fields "rounded" }}', 'the same, rounded'],
    ['{{ index .Fields "limit" }}', 'the threshold of this level'],
  ] as const;
  const values = {
    threshold: [['{{ index .Fields "value" }}', `the ${takeName(take)} ${field}`], ...roundedAndLimit],
    relative: [
      ['{{ index .Fields "change" }}', 'how much it changed'],
      ...roundedAndLimit,
      ['{{ index .Fields "now.value" }}', `the ${takeName(take)} ${field}`],
      ['{{ index .Fields "before.value" }}', 'the previous value'],
    ],
    deadman: [],
  } as const;

  return [
    ['{{ .ID }}', 'which alert, such as cpu_low:web-03'],
    ['{{ .Level }}', 'OK, WARNING or CRITICAL'],
    ...values[kind],
    ...groupTags.map((tag) => [`{{ index .Tags ${JSON.stringify(tag)} }}`, `the ${tag}`] as const),
    ['{{ .Time }}', 'when it happened'],
    ['{{ .Duration }}', 'how long it has lasted'],
    ['{{ .TaskName }}', 'the name of this task'],
  ];
}
