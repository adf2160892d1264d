import type { Output } from './output.ts';

/** Returns a function that reports each distinct trouble only the first time. */
export function troubleOnce(output: Output): (message: string) => void {
  const reported = new Set<string>();

  return (message) => {
    if (!reported.has(message)) output.trouble(message);
    reported.add(message);
  };
}
