import { useRef, type ReactElement, type Ref } from 'react';
import { Button, type ButtonProps } from './button.tsx';

interface FileButtonProps extends Omit<ButtonProps, 'onClick'> {
  /** The accessible name of the hidden file field. */
  readonly label: string;
  readonly accept?: string | undefined;
  readonly onFile: (file: File) => Promise<void>;
}

/** A button that lets the user choose a file. */
export function FileButton({ label, accept, onFile, ...button }: FileButtonProps): ReactElement {
  const field = useRef<HTMLInputElement>(null);
  return (
    <>
      <FileField ref={field} label={label} accept={accept} onFile={onFile} />
      <Button {...button} onClick={() => field.current?.click()} />
    </>
  );
}

/** The hidden field. Clicking it lets the user choose a file. */
export function FileField({
  label,
  accept,
  onFile,
  ref,
}: Pick<FileButtonProps, 'label' | 'accept' | 'onFile'> & { readonly ref: Ref<HTMLInputElement> }): ReactElement {
  return (
    <input
      ref={ref}
      type="file"
      accept={accept}
      aria-label={label}
      className="hidden"
      onChange={({ target }) => {
        const file = target.files?.[0];
        if (file !== undefined) void onFile(file);
        // Reset the input, or choosing the same file again would not fire a change event.
        target.value = '';
      }}
    />
  );
}
