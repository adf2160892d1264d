/** Lambdas, templates and values that try to use up time or memory, or to crash the member. */
import type { Draw } from '../../../pipeline/testing/fuzz/draw.ts';

/** Picks a number that is likely to cause errors when used as a size, index or factor. */
export function hostileInt(draw: Draw): string {
  return draw.pick([
    '0',
    '-1',
    '7',
    '1000',
    '1000000',
    '100000000',
    '2147483648',
    '4294967296',
    '9007199254740993',
    '9223372036854775807',
    '-9223372036854775808',
  ]);
}

export function hostileFloat(draw: Draw): string {
  return draw.pick(['0.0', '-1.0', '0.5', '100.0', `1${'0'.repeat(300)}.0`, `0.${'0'.repeat(300)}1`]);
}

export function hostileDuration(draw: Draw): string {
  return draw.pick(['0s', '1u', '-1s', '1ms', '10ms', '1s', '5200w', '9223372036854775807u', '(1u * 1)']);
}

/** Picks a string that is long, repetitive or contains special characters. The caller wraps it in single quotes. */
export function hostileString(draw: Draw): string {
  const piece = draw.pick([
    'x',
    ' ',
    '\\\\',
    '$0',
    '%',
    '😀',
    '\u0000',
    '\u2028',
    '{{',
    '"',
    ',=',
    '../',
    '__proto__',
    'e\u0301',
  ]);
  return piece.repeat(draw.pick([1, 1, 10, 1000, 50_000]));
}

function nested(times: number, wrap: (inner: string) => string, inner: string): string {
  let text = inner;
  for (let i = 0; i < times; i++) text = wrap(text);
  return text;
}

const patterns = [
  '/./',
  '/(.*)/',
  '/(a|a)*$/',
  '/(.*)(.*)(.*)(.*)(.*)x/',
  '/((a{100}){10}){10}/',
  '/(x+x+)+y/',
  '/^(([a-z])+.)+[A-Z]([a-z])+$/',
  '/(a?){500}a{500}/',
  '/[^\\x00-\\x{10FFFF}]|\\p{L}{900}/',
];

/** An expression of nested string operations, each of which makes the resulting string longer. */
export function growingText(draw: Draw): string {
  const levels = draw.pick([2, 8, 25]);
  const grow = draw.pick<(inner: string) => string>([
    (inner) => `regexReplace(${draw.pick(patterns)}, ${inner}, '$0$0$0')`,
    (inner) => `strReplace(${inner}, '', 'xxxxxxxx', -1)`,
    (inner) => `strReplace(${inner}, 'x', 'xxxxxxxxxxxxxxxxxxxx', -1)`,
    (inner) => `(${inner} + 'xxxxxxxxxxxxxxxxxxxxxxxxxxxx')`,
  ]);
  return nested(levels, grow, draw.pick(['"s"', "'x'", '"host"', `'${hostileString(draw)}'`]));
}

export function hostileLambda(draw: Draw): string {
  const text = growingText(draw);
  const depth = draw.pick([10, 1000, 20_000]);
  return draw.pick<() => string>([
    () => `strLength(${text}) > 0`,
    () => `${text} =~ ${draw.pick(patterns)}`,
    () => `strSubstring(${text}, ${hostileInt(draw)}, ${hostileInt(draw)}) == 'x'`,
    () => `${nested(depth, (inner) => `(${inner})`, '"v"')} > 1.0`,
    () => `${Array.from({ length: depth }, () => '"v"').join(' + ')} > 1.0`,
    () => nested(depth, (inner) => `!${inner}`, 'TRUE'),
    () => `${nested(draw.pick([5, 18]), (inner) => `if("v" > 1.0, ${inner}, ${inner})`, '"v"')} > 0.0`,
    () => `jn(${hostileInt(draw)}, ${hostileFloat(draw)}) > 0.0`,
    () => `(${hostileInt(draw)} / (${hostileInt(draw)} * 0)) % 0 > 1`,
    () => `gamma(${hostileFloat(draw)}) > pow(${hostileFloat(draw)}, ${hostileFloat(draw)})`,
    () => `float(${hostileInt(draw)}) * ${hostileFloat(draw)} > sigma("v")`,
    () => `duration(${hostileInt(draw)}, 5200w) > ${hostileDuration(draw)}`,
    () => `day("time") > ${hostileInt(draw)}`,
    () => `strCount(${text}, '') > strIndexAny(${text}, ${text})`,
  ])();
}

const endless = [
  '{{ printf "%999999999d" 1 }}',
  '{{ printf "%.999999999f" 1.5 }}',
  '{{ printf "%1000000d%1000000d%1000000d" 1 2 3 | len }}',
  '{{ define "a" }}{{ template "a" . }}{{ end }}{{ template "a" . }}',
  '{{ define "a" }}{{ template "b" . }}{{ template "b" . }}{{ end }}{{ define "b" }}{{ template "a" . }}{{ end }}{{ template "a" . }}',
  '{{ json . }}',
  '{{ .ServerInfo }}{{ . }}',
  '{{ index .Tags "__proto__" }}{{ index .Fields "constructor" }}',
  '{{ .Time.AddDate 2147483647 2147483647 2147483647 }}',
  '{{ .Time.Format "2006-01-02T15:04:05.999999999999999999999999999999" }}',
  '{{ slice .ID 9223372036854775807 }}',
];

export function hostileTemplate(draw: Draw): string {
  const levels = draw.pick([5, 20, 40, 2000]);
  const range = draw.pick(['.Tags', '$.Tags', '$.Fields']);
  return draw.pick<() => string>([
    () => draw.pick(endless),
    () => draw.pick(endless),
    // Each template calls the previous one twice.
    () =>
      `{{ define "t0" }}xxxxxxxx{{ end }}${Array.from(
        { length: Math.min(levels, 300) },
        (_, i) => `{{ define "t${i + 1}" }}{{ template "t${i}" . }}{{ template "t${i}" . }}{{ end }}`,
      ).join('')}{{ template "t${Math.min(levels, 300)}" . }}`,
    () => `{{ $a := "xxxxxxxx" }}${'{{ $a = printf "%s%s" $a $a }}'.repeat(levels)}{{ len $a }}`,
    () => `{{ $a := "xxxxxxxx" }}${'{{ $a = print $a $a }}'.repeat(levels)}{{ $a }}`,
    () =>
      `{{ "${'\\\\'.repeat(8)}" ${`| ${draw.pick(['js', 'html', 'urlquery', 'printf "%q"', 'printf "%x"'])} `.repeat(levels)}}}`,
    () => `${`{{ range ${range} }}`.repeat(levels)}x${'{{ end }}'.repeat(levels)}`,
    () => `${`{{ range $.Time.String | printf "%s" | slice }}`.repeat(3)}x${'{{ end }}'.repeat(3)}`,
    () => `${'{{ if true }}'.repeat(levels * 20)}x${'{{ end }}'.repeat(levels * 20)}`,
    () => `{{ ${'('.repeat(levels * 20)}1${')'.repeat(levels * 20)} }}`,
    () => `{{ .ID ${'| print '.repeat(levels * 20)} }}`,
    () => `{{ ${'not '.repeat(levels)} 1 }}`,
    () => `<script>var a = "${hostileString(draw).slice(0, 5000)}{{ .ID }}"; /${'('.repeat(levels)}{{ .ID }}/</script>`,
    () => '<a href="{{ .ID }}">'.repeat(levels),
    () => hostileString(draw),
  ])();
}
