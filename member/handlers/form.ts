/** How the UI displays a handler kind: its name, where its alerts go, and a labelled field for each option. */
import type { JsonObject } from './json-parts.ts';
import type { Options, OptionShape } from './options.ts';

export interface HandlerForm {
  /** The name of the service or action, such as `Slack`. */
  readonly title: string;
  /** A short description of where the alerts go, such as `Slack, #ops`. */
  readonly about: (options: JsonObject) => string;
  /** The fields, in the order they appear on the form. */
  readonly fields: readonly FormField[];
  /** Another kind that many who choose this one really want, and why. */
  readonly alternative?: Alternative | undefined;
  /** The options that a form starts with, where the defaults are only kept for existing handlers. */
  readonly suggested?: JsonObject | undefined;
}

export interface Alternative {
  readonly kind: string;
  readonly reason: string;
}

export interface FormField {
  /** The option's name in a handler's definition, such as `channel`. */
  readonly name: string;
  readonly label: string;
  readonly help: string | null;
  /** Whether the option is rarely needed. The form hides such options by default. */
  readonly isRare: boolean;
  readonly shape: OptionShape;
  readonly isSecret: boolean;
}

type Label = string | { readonly label: string; readonly help?: string; readonly isRare?: boolean };

/** The text on a handler's form. The type requires a label for every option. */
export interface FormText<O extends Options> {
  readonly title: string;
  /** Describes where the alerts go. Defaults to the title. */
  readonly about?: (options: JsonObject) => string;
  readonly labels: { readonly [Name in keyof O]: Label };
  readonly alternative?: Alternative;
  readonly suggested?: JsonObject;
}

export function handlerForm<O extends Options>(options: O, text: FormText<O>): HandlerForm {
  const { title, about, labels, alternative, suggested } = text;
  const fields = Object.entries<Label>(labels).flatMap(([name, given]): FormField[] => {
    const option = options[name];
    if (option === undefined) return [];
    const { label, help = null, isRare = false } = typeof given === 'string' ? { label: given } : given;
    return [{ name, label, help, isRare, shape: option.shape, isSecret: option.isSecret === true }];
  });
  return { title, about: about ?? (() => title), fields, alternative, suggested };
}
