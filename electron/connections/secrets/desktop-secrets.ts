/**
 * Accesses the Linux desktop's secret service through `secret-tool` (Debian: libsecret-tools). Secrets are passed
 * through pipes, never on the command line.
 */
import { spawn } from 'node:child_process';
import { err, ok } from '../../../member/base/result.ts';
import type { SecretStore } from './secret-store.ts';

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly error: string;
}

const limitMs = 30_000;

/** Null if this system has no secret service. */
export async function desktopSecrets(): Promise<SecretStore | null> {
  if (process.platform !== 'linux') return null;
  // Test for a secret service by looking up a dummy secret. A working service reports "not found" with exit code 1 and
  // no error output. Any other failure means that there is no secret service.
  const asked = await secretTool(['lookup', ...attributes('none')]);
  if (asked.code === null || asked.error !== '') return null;
  return {
    kind: 'system',
    async get(name) {
      const { code, out } = await secretTool(['lookup', ...attributes(name)]);
      return code === 0 ? out : null;
    },
    async set(name, secret) {
      const { code, error } = await (secret === null
        ? secretTool(['clear', ...attributes(name)])
        : secretTool(['store', '--label', `Kapacitor Lab: ${name}`, ...attributes(name)], secret));
      // `secret-tool` exits with code 1 when deleting a secret that does not exist.
      return code === 0 || secret === null ? ok(undefined) : err(`the key store did not accept the secret: ${error}`);
    },
  };
}

const attributes = (name: string): readonly string[] => ['application', 'kapacitor-lab', 'connection', name];

function secretTool(words: readonly string[], input = ''): Promise<Ended> {
  return new Promise((resolve) => {
    const tool = spawn('secret-tool', words, { stdio: 'pipe', timeout: limitMs });
    let [out, error] = ['', ''];
    tool.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
    tool.stderr.setEncoding('utf8').on('data', (text: string) => (error += text));
    tool.on('error', ({ message }) => resolve({ code: null, out, error: message }));
    tool.on('close', (code) => resolve({ code, out, error: error.trim() }));
    // If the tool exited early, its exit code gives the reason.
    tool.stdin.on('error', () => undefined);
    tool.stdin.end(input);
  });
}
