import { expect, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import { batchCall, findBatchFile } from './batch-file.ts';

const files = ['C:\\tools\\page.cmd', 'C:\\tools\\both.exe', 'C:\\tools\\both.cmd', 'D:\\My tools\\old.bat'];

test.each([
  ['page.cmd', ok('C:\\tools\\page.cmd')],
  ['page', ok('C:\\tools\\page.cmd')],
  ['C:/tools/page.cmd', ok('C:\\tools\\page.cmd')],
  ['old', ok('D:\\My tools\\old.bat')],
  ['both', ok(null)],
  ['missing', ok(null)],
  ['missing.CMD', err('spawn missing.CMD ENOENT')],
])('finds the batch file for %j', (program, wanted) => {
  const environment = { Path: 'C:\\tools;;"D:\\My tools"' };
  expect(findBatchFile(program, environment, (file) => files.includes(file))).toEqual(wanted);
});

test('quotes every argument that cmd.exe would interpret', () => {
  const call = batchCall('C:\\R&D\\x.cmd', ['-v', 'a b', '', 'a&b', '%PATH%', 'say "hi"', 'C:\\my data\\']);
  expect(call.ok && call.value.variables).toEqual({
    BATCH_COMMAND_LINE: String.raw`"C:\R&D\x.cmd" -v "a b" "" "a&b" "%PATH%" "say ""hi""" "C:\my data\\"`,
  });
});

test('refuses a line break, which would end the command', () => {
  expect(batchCall('x.cmd', ['a\nb'])).toEqual(err('the arguments of x.cmd must not contain a line break'));
});
