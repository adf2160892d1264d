/**
 * When a process started, in the kernel's clock ticks since boot. Together with the pid this identifies a process
 * uniquely.
 */
import { readFileSync } from 'node:fs';

/** Returns an empty string if the system has no /proc, or if the process has exited. */
export function processStart(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The start time is field 22. Count from the end of field 2 (the program's name, in parentheses), because that
    // field may contain spaces.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '';
  } catch {
    return '';
  }
}

/**
 * The process state from /proc: `R` (running), `S` (sleeping), `T` (stopped) or `Z` (zombie). Empty if it can't be
 * read.
 */
export function processLetter(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2, stat.lastIndexOf(')') + 3);
  } catch {
    return '';
  }
}
