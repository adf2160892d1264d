/** Strips anything that varies between runs from the output of Kapacitor 1.5.4. */

/** A task's graph in DOT, without the nodes' execution times. */
export function withoutTimings(dot: string): string {
  return dot
    .replaceAll(/graph \[(throughput|label)="[^"]*"[^\]]*\];\n*/g, '')
    .replaceAll(/avg_exec_time_ns="[^"]*" ?/g, '')
    .replaceAll(/avg_exec_time_ns=[^\\"]*(\\r)?/g, '')
    .replaceAll(' ]', ']');
}

export type LogLine = Readonly<Record<string, unknown>>;

/** The fields of a logfmt line. */
export function logLine(line: string): LogLine {
  const fields = line.matchAll(/([^\s=]+)=("(?:[^"\\]|\\.)*"|[^\s]*)/g);
  return Object.fromEntries(Array.from(fields, ([, key = '', value = '']) => [key, unquoted(value)]));
}

function unquoted(value: string): string {
  if (!value.startsWith('"')) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}
