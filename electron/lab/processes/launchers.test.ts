import { expect, test } from 'vitest';
import { isLauncher, windowsText } from './launchers.ts';

const environment = { USERPROFILE: 'C:\\Users\\José', LOCALAPPDATA: 'C:\\Users\\José\\AppData\\Local' };

test("a Windows launcher names the user's folders by variables, so it works in every code page", () => {
  const text = windowsText(`${environment.LOCALAPPDATA}\\node.exe`, 'c:\\users\\josé\\100%\\lab.js', environment);
  expect(text.split('\r\n').slice(3)).toEqual(['@"%LOCALAPPDATA%\\node.exe" "%USERPROFILE%\\100%%\\lab.js" %*', '']);
  expect(isLauncher(text)).toBe(true);
});

test('any other path outside ASCII is read as UTF-8, and the code page is restored before the program runs', () => {
  const text = windowsText('C:\\node.exe', 'C:\\Users\\Josée\\lab.js', environment);
  expect(text.split('\r\n').slice(4)).toEqual([
    '@chcp 65001 <nul >nul',
    '@set LAUNCHER_CALL="C:\\node.exe" "C:\\Users\\Josée\\lab.js"',
    '@chcp %LAUNCHER_CODE_PAGE% <nul >nul',
    '@%LAUNCHER_CALL% %*',
    '',
  ]);
});
