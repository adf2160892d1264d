/**
 * Joins the lines of a streamed response into chunks, because each chunk costs both sides a system call and a wake-up.
 * Normally a chunk holds the lines from one turn of the event loop, so that a crash loses almost nothing. During a
 * flood, lines are collected for `floodPauseMs` instead.
 */

/** More than this many lines in one second count as a flood. */
const floodLines = 300;
const floodPauseMs = 100;

/** Returns a function that takes one line, without its line break. */
export function lineBatcher(write: (chunk: string) => void): (line: string) => void {
  let chunk = '';
  let recent = { second: 0, lines: 0, wasFlood: false };
  const flush = (): void => {
    write(chunk);
    chunk = '';
  };
  return (line) => {
    if (chunk === '') {
      const second = Math.floor(performance.now() / 1_000);
      if (second !== recent.second)
        recent = { second, lines: 0, wasFlood: second === recent.second + 1 && recent.lines > floodLines };
      if (recent.wasFlood) setTimeout(flush, floodPauseMs);
      else setImmediate(flush);
    }
    recent.lines++;
    chunk += `${line}\n`;
  };
}
