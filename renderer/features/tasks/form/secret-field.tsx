/** A field that may hold a secret. What is typed there is hidden, until the user asks to see it. */
import { Eye, EyeOff } from 'lucide-react';
import { useState, type ComponentProps, type ReactElement } from 'react';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { TextField } from '../../../ui/fields.tsx';

interface SecretFieldProps extends ComponentProps<typeof TextField> {
  readonly isSecret: boolean;
  /** True if a saved secret counts while the field is empty. */
  readonly isSaved: boolean;
}

export function SecretField({
  isSecret,
  isSaved,
  className,
  title,
  placeholder,
  ...field
}: SecretFieldProps): ReactElement {
  const [isShown, setShown] = useState(false);
  const canShow = isSecret && field.value !== '';

  return (
    <div title={title} className={classes('relative min-w-0', className, canShow && '[&_input]:pr-8')}>
      <TextField
        {...field}
        isMono={canShow}
        type={isSecret && !isShown ? 'password' : 'text'}
        placeholder={isSaved ? 'saved; type to replace' : placeholder}
      />
      {canShow && (
        <Button
          look="ghost"
          bare
          icon={isShown ? EyeOff : Eye}
          aria-label={`${isShown ? 'Hide' : 'Show'} what you typed`}
          className="absolute top-5 right-0.5"
          onClick={() => setShown(!isShown)}
        />
      )}
    </div>
  );
}
