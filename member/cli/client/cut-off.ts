/** The exit status that a shell reports for a program killed by SIGPIPE. Node ignores that signal. */
const endedBySigpipe = 141;

/**
 * Exits quietly when the output pipe is closed, as in `kapacitor list tasks | head -3`. Go programs such as Kapacitor
 * 1.5.4 do the same.
 */
export function endWhenCutOff(): void {
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      process.exit(endedBySigpipe);
    });
}
