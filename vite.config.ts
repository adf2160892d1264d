import { fileURLToPath } from 'node:url';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

const renderer = fileURLToPath(new URL('./renderer', import.meta.url));

/**
 * The desktop app and the browser host both send this policy with the page. Vite's preview server sends it too, so that
 * violations also show up in a preview.
 */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "connect-src 'self'",
  "img-src 'self' data:",
  "font-src 'self' data:",
].join('; ');

/** All of the page's URLs are relative, so that it can be served from any path. */
export default defineConfig(({ mode }) => ({
  root: renderer,
  base: './',
  plugins: [react(), tailwindcss()],
  build: {
    outDir: mode === 'demo' ? '../.cache/demo' : '../dist/renderer',
    emptyOutDir: true,
    target: 'chrome114',
    chunkSizeWarningLimit: 2500,
    // `--mode demo` builds the page against the fake host, for screenshots and for inspecting UI states.
    rolldownOptions: {
      input: mode === 'demo' ? `${renderer}/testing/demo.html` : `${renderer}/index.html`,
      // Each file is a request to the main process, so all that the first screen needs is one file.
      output: { codeSplitting: { groups: [{ name: 'start', tags: ['$initial'] }] } },
    },
  },
  preview: { headers: { 'Content-Security-Policy': contentSecurityPolicy } },
}));
