import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileTemplate, renderTemplate } from '../../../../template/template.ts';
import { goStruct, stringMap } from '../../../../template/value.ts';
import { compilePlainId } from './plain-id.ts';

const compile = (text) => compileTemplate(text, { name: 'id', html: false }).value;

test('renders what the template renders', async () => {
  const part = fc.constantFrom(
    ':',
    ' a ',
    '{{ .Name }}',
    '{{.TaskName}}',
    '{{- .Group -}}',
    '{{ index .Tags "host" }}',
    '{{ index .Tags `dc` }}',
    '{{/* why */}}x',
  );
  const tags = fc.dictionary(fc.constantFrom('host', 'dc', 'other'), fc.string());

  await fc.assert(
    fc.property(fc.array(part, { minLength: 1 }), tags, fc.string(), (parts, Tags, id) => {
      const template = compile(parts.join(''));
      const info = { Name: 'cpu', TaskName: 'task', Group: id || 'nil', Tags: stringMap(Tags) };
      const subject = { name: 'cpu', group: { id }, tagKeys: Object.keys(Tags), tagValues: Object.values(Tags) };

      expect(compilePlainId(template, 'task')(subject)).toBe(renderTemplate(template, goStruct('info', info)).value);
    }),
  );
});

test.each([
  '',
  '{{ .Tags.host }}',
  '{{ .ServerInfo.Hostname }}',
  '{{ .Level }}',
  '{{ $name := .Name }}',
  '{{ .Name | printf "%q" }}',
  '{{ index .Tags "a" "b" }}',
  '{{ index .Tags .Name }}',
  '{{ if .Name }}a{{ end }}',
])('leaves %j to the template', (text) => {
  expect(compilePlainId(compile(text), 'task')).toBeUndefined();
});
