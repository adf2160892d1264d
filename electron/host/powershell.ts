/** The terminals' shell on Windows. The commands that the window offers to copy are quoted for it (shell-word.ts). */
import { lstatSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { terminalCompletion } from '../../member/base/commands/completion.ts';

/**
 * Runs when the shell starts. `$KAPACITOR_URL` and `curl` get the meaning that they have in the manual's commands.
 *
 * Our programs start through batch files. PowerShell passes them a word without spaces unquoted, so `cmd.exe` would run
 * the `b` in `"a&b"`. Each program therefore gets a function that quotes every word. `&&` and `$?` don't see a
 * function's exit status, so a failure in such a line throws.
 */
const startup = String.raw`
function prompt { $env:PS1 }
$KAPACITOR_URL = $env:KAPACITOR_URL
if (Get-Module PSReadLine) { Set-PSReadLineOption -HistorySaveStyle SaveNothing }
Remove-Item alias:curl -ErrorAction Ignore
foreach ($name in 'kapacitor', 'kapacitorctl', 'kapacitord', 'kapacitor-lab') {
  Set-Item function:$name {
    $file = $MyInvocation.MyCommand.Name + '.cmd'
    $words = @(foreach ($word in $args) {
      '"' + ($word -join ',' -replace '(\\*)"', '$1$1""' -replace '(\\+)$', '$1$1') + '"'
    })
    if ($MyInvocation.ExpectingInput) { $input | & $file @words } else { & $file @words }
    if ($LASTEXITCODE -and $MyInvocation.Line -match '&&|\$\?') { throw 'exit status ' + $LASTEXITCODE }
  }
}
${terminalCompletion('powershell')}`;

/** PowerShell 7 if it is on the search path, and otherwise the older one that comes with Windows. */
export function powerShell(searchPath: string): { file: string; words: string[] } {
  const installed = searchPath
    .split(delimiter)
    .filter((folder) => folder !== '')
    .map((folder) => join(folder, 'pwsh.exe'))
    .find(isListed);
  // Skips the user's own profile: it would change the prompt and the PATH.
  return { file: installed ?? 'powershell.exe', words: ['-NoLogo', '-NoProfile', '-NoExit', '-Command', startup] };
}

/** The Store installs `pwsh.exe` as an app execution alias. That is a link which Node can't follow. */
function isListed(file: string): boolean {
  try {
    return !lstatSync(file).isDirectory();
  } catch {
    // The search path may name folders that are missing or closed to the user.
    return false;
  }
}
