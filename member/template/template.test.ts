import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { TimeZone } from '../base/time/time-zone.ts';
import { postFunctions, compileTemplate, detailsFunctions, renderTemplate } from './template.ts';
import { anyMap, GoDuration, goStruct, GoTime, stringMap } from './value.ts';

const idInfo = goStruct('main.idInfo', {
  Name: 'cpu',
  TaskName: 't1',
  Group: 'host=a',
  Tags: stringMap({ host: `a<b>&'"+c`, dc: 'eu', url: `http://h/a b?c=<d>&e='f'`, js: 'javascript:run()', n: '' }),
  ServerInfo: goStruct('main.serverInfo', { Hostname: 'h', ClusterID: 'c', ServerID: 's' }),
});
const fields = {
  f: 3.14159,
  i: 42n,
  neg: -7n,
  b: true,
  s: 'te"xt\n☃ é',
  big: 1e21,
  small: -0.000001,
  zero: 0,
  nb: false,
  e: '',
  half: 2.5,
};
const message = goStruct('main.messageInfo', {
  idInfo,
  ID: 'cpu:host=a',
  Fields: anyMap(fields),
  Level: 'CRITICAL',
  Time: new GoTime(1_500_000_001_123_456_789n),
  Duration: new GoDuration(61_500_000_000n),
});
const details = goStruct('main.detailsInfo', { messageInfo: message, Message: 'the <message>' });

type Recorded = readonly [name: 'message' | 'details', text: string, wanted: { output?: string; error?: string }];
const recorded: readonly Recorded[] = JSON.parse(
  readFileSync(new URL('testdata/go-templates.json', import.meta.url), 'utf8'),
);

function run(name: 'message' | 'details', text: string): { output?: string; error?: string } {
  const isHtml = name === 'details';
  const template = compileTemplate(text, {
    name,
    html: isHtml,
    ...(isHtml ? { functions: detailsFunctions } : {}),
  });
  if (!template.ok) return { error: template.error };
  const result = renderTemplate(template.value, isHtml ? details : message);
  return result.ok ? { output: result.value } : { error: result.error };
}

describe('templates give the same results and errors as in Go', () => {
  test('the recorded templates, as plain text and as escaped HTML', () => {
    expect(recorded.length).toBeGreaterThan(500);
    const differing = recorded.flatMap(([name, text, wanted]) => {
      const got = run(name, text);
      return JSON.stringify(got) === JSON.stringify(wanted) ? [] : [{ name, text, wanted, got }];
    });
    expect(differing).toEqual([]);
  });

  test('%+v adds no sign to the numbers in a map', () => {
    expect(run('message', '{{ printf "%+v" .Fields }}').output).toContain(' f:3.14159 half:2.5 i:42 ');
  });

  test('a byte order mark written as bytes is kept as a character', () => {
    expect(run('message', String.raw`{{ "\xef\xbb\xbfa" }}`)).toEqual({ output: '\ufeffa' });
    expect(run('message', String.raw`{{ slice "\ufeffab" 0 4 }}`)).toEqual({ output: '\ufeffa' });
  });
});

describe('templates that would use all memory or time', () => {
  test.each([
    ['{{ printf "%999999999d|" 1 }}', '%!(NOVERB)%!(EXTRA int=1)'],
    ['{{ printf "%.999999999f|" 1.5 }}', '%!(NOVERB)%!(EXTRA float64=1.5)'],
    ['{{ printf "%*d|" 999999999 1 }}', '%!(BADWIDTH)1|'],
    ['{{ printf "%.*f|" 999999999 1.5 }}', '%!(BADPREC)1.500000|'],
    ['{{ printf "%[99999999]d|" 1 }}', '%!d(BADINDEX)|'],
    ['{{ len (printf "%.999999f" 0.1) }} {{ len (printf "%.999999e" 0.1) }}', '1000001 1000005'],
  ])('%s quickly gives the same result as Go', (text, output) => {
    expect(run('message', text)).toEqual({ output });
  });

  test('a template that calls itself forever gives an error', () => {
    const text = '{{ define "T" }}{{ if true }}{{ template "T" . }}{{ end }}{{ end }}{{ template "T" . }}';
    expect(run('details', text).error).toContain('exceeded maximum template depth');
  });
});

describe("times in the machine's time zone", () => {
  /** Standard time begins on 1 November 2026 at 06:00 UTC. Daylight saving time began on 8 March at 07:00 UTC. */
  const newYork: TimeZone = {
    offset: (seconds) => (isSummer(seconds) ? -4 : -5) * 3600,
    name: (seconds) => (isSummer(seconds) ? 'EDT' : 'EST'),
  };
  const isSummer = (seconds: number): boolean => {
    const ms = seconds * 1000;
    return (ms >= Date.UTC(2026, 2, 8, 7) && ms < Date.UTC(2026, 10, 1, 6)) || ms < Date.UTC(2025, 10, 2, 6);
  };
  const text = [
    '{{ .Time.Local }}',
    '{{ .Time.Local.Format "Mon Jan _2 15:04:05.000 MST 2006 Z07:00 -07" }}',
    '{{ .Time.Local.Hour }} {{ .Time.Local.Weekday }} {{ .Time.Local.Day }} {{ .Time.Local.YearDay }}',
    '{{ .Time.Local.UTC }}',
    '{{ (.Time.Local.AddDate 0 0 1).Format "2006-01-02T15:04:05Z07:00" }}',
    '{{ (.Time.Local.AddDate 0 -8 0).Format "2006-01-02T15:04:05Z07:00" }}',
    '{{ json .Time.Local }}',
  ].join('|');
  const rendered = (ns: bigint, zone: TimeZone): string => {
    const template = compileTemplate(text, { name: 'x', html: false, zone, functions: postFunctions });
    const result = template.ok ? renderTemplate(template.value, goStruct('x', { Time: new GoTime(ns) })) : template;
    return result.ok ? result.value : result.error;
  };

  test.each([
    [
      1_793_510_999_123_456_789n,
      '2026-11-01 01:29:59.123456789 -0400 EDT|Sun Nov  1 01:29:59.123 EDT 2026 -04:00 -04|1 Sunday 1 305|2026-11-01 05:29:59.123456789 +0000 UTC|2026-11-02T01:29:59-05:00|2026-03-01T01:29:59-05:00|"2026-11-01T01:29:59.123456789-04:00"\n',
    ],
    [
      1_793_514_600_000_000_000n,
      '2026-11-01 01:30:00 -0500 EST|Sun Nov  1 01:30:00.000 EST 2026 -05:00 -05|1 Sunday 1 305|2026-11-01 06:30:00 +0000 UTC|2026-11-02T01:30:00-05:00|2026-03-01T01:30:00-05:00|"2026-11-01T01:30:00-05:00"\n',
    ],
    [
      1_773_039_600_000_000_000n,
      '2026-03-09 03:00:00 -0400 EDT|Mon Mar  9 03:00:00.000 EDT 2026 -04:00 -04|3 Monday 9 68|2026-03-09 07:00:00 +0000 UTC|2026-03-10T03:00:00-04:00|2025-07-09T03:00:00-04:00|"2026-03-09T03:00:00-04:00"\n',
    ],
  ])('formats %d in New York as 1.5.4 does', (ns, wanted) => {
    expect(rendered(ns, newYork)).toBe(wanted);
  });

  test('a time zone without a name is shown by its offset', () => {
    const nameless = { offset: () => 19_800, name: () => '' };
    expect(rendered(0n, nameless)).toMatch(/^1970-01-01 05:30:00 \+0530 \+0530\|Thu Jan {2}1 05:30:00.000 \+0530 1970/);
  });
});
