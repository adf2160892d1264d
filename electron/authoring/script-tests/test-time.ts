/** Tests also take a space for the `T`, and a zone such as `+0000`, as in Go's `2026-03-02 10:01:20 +0000 UTC`. */
export function asRfc3339(time: string): string {
  return time
    .replace(/^(\S{10}) /, '$1T')
    .replace(/ ?([+-]\d\d):?(\d\d)(?: [A-Z]+)?$/, '$1:$2')
    .replace(/ UTC$/, 'Z');
}
