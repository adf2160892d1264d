/**
 * Accesses the Linux desktop's secret service through `secret-tool` (Debian: libsecret-tools). Secrets are passed
 * through pipes, never on the command line.
 */
import { spawn } from 'node:child_process';
import { err, ok } from '../../../member/base/errors/result.ts';
import type { SecretStore } from './secret-store.ts';

interface ToolResult {
  readonly code: number | null;
  readonly out: string;
  readonly error: string;
}

const limitMs = 30_000;

/** Opens the desktop's secret service. Null if this system has none. */
export async function desktopSecrets(): Promise<SecretStore | null> {
  if (process.platform !== 'linux') return null;

  // Test for a secret service by looking up a dummy secret. A working service reports "not found" with exit code 1 and
  // no error output. Any other failure means that there is no secret service.
  const trial = await runSecretTool(['lookup', ...attributes('none')]);
  if (trial.code === null || trial.error !== '') return null;

  return {
    kind: 'system',
    async get(name) {
      const { code, out } = await runSecretTool(['lookup', ...attributes(name)]);
      return code === 0 ? out : null;
    },
    async set(name, secret) {
      if (secret === null) {
        // `secret-tool` also exits with code 1 if there is no such secret, but then it prints nothing.
        const { code, error } = await runSecretTool(['clear', ...attributes(name)]);
        return code === 0 || error === '' ? ok(undefined) : err(`the key store did not delete the secret: ${error}`);
      }

      const { code, error } = await runSecretTool(
        ['store', '--label', `Kapacitor Lab: ${name}`, ...attributes(name)],
        secret,
      );
      return code === 0 ? ok(undefined) : err(`the key store did not accept the secret: ${error}`);
    },
  };
}

const attributes = (name: string): readonly string[] => ['application', 'kapacitor-lab', 'connection', name];

function runSecretTool(words: readonly string[], input = ''): Promise<ToolResult> {
  return new Promise((resolve) => {
    const tool = spawn('secret-tool', words, { stdio: 'pipe', timeout: limitMs });

    let out = '';
    let error = '';
    tool.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
    tool.stderr.setEncoding('utf8').on('data', (text: string) => (error += text));
    tool.on('error', ({ message }) => resolve({ code: null, out, error: message }));
    tool.on('close', (code) => resolve({ code, out, error: error.trim() }));

    // If the tool exited early, its exit code gives the reason.
    tool.stdin.on('error', () => undefined);
    tool.stdin.end(input);
  });
}
