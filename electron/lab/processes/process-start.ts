/**
 * When a process started, in the kernel's clock ticks since boot. Together with the pid this identifies a process
 * uniquely.
 */
import { readFileSync } from 'node:fs';

/** The numbers of the fields in /proc/PID/stat, as in proc(5). */
const statFields = { state: 3, startTime: 22 };

/** Returns an empty string if the system has no /proc, or if the process has exited. */
export function processStart(pid: number): string {
  return readStatField(pid, statFields.startTime);
}

/**
 * The process state from /proc: `R` (running), `S` (sleeping), `T` (stopped) or `Z` (zombie). Empty if it can't be
 * read.
 */
export function processLetter(pid: number): string {
  return readStatField(pid, statFields.state);
}

function readStatField(pid: number, field: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');

    // The program's name is in parentheses, and may contain spaces. The state is the first field after it.
    const fieldsFromState = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fieldsFromState[field - statFields.state] ?? '';
  } catch {
    return '';
  }
}
