/** Packs the VS Code extension: `tsx .tools/package/vscode-extension.ts FOLDER`. A `.vsix` file is a zip archive. */
import { chmodSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { build } from 'esbuild';
import { ZipWriter } from '../../member/services/recordings/zip-writer.ts';
import { writeNotices } from './notices.ts';

const root = join(import.meta.dirname, '../..');
const [built, folder = join(root, 'release')] = [join(root, '.cache/vscode'), process.argv[2]];
const read = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

const { version }: { version: string } = JSON.parse(read(root, 'package.json'));
const manifest: Record<'name' | 'publisher' | 'displayName' | 'description', string> = JSON.parse(
  read(root, 'resources/vscode/manifest.json'),
);

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: {
    extension: 'electron/authoring/programs/vscode-extension.ts',
    server: 'electron/authoring/programs/script-files.ts',
  },
  outdir: built,
  bundle: true,
  minify: true,
  metafile: true,
  platform: 'node',
  // The extension runs on the Node inside the oldest VS Code that its manifest allows.
  target: 'node20',
  external: ['vscode'],
  logLevel: 'warning',
});
writeNotices(
  built,
  Object.keys(metafile.inputs).map((input) => join(root, input)),
);

const types = { json: 'application/json', js: 'application/javascript', txt: 'text/plain', vsixmanifest: 'text/xml' };
const files: Record<string, string> = {
  '[Content_Types].xml': `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${Object.entries(types)
  .map(([ending, type]) => `  <Default Extension=".${ending}" ContentType="${type}"/>`)
  .join('\n')}
</Types>
`,
  'extension.vsixmanifest': `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${manifest.name}" Version="${version}" Publisher="${manifest.publisher}"/>
    <DisplayName>${manifest.displayName}</DisplayName>
    <Description>${manifest.description}</Description>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Assets><Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/></Assets>
</PackageManifest>
`,
  'extension/package.json': JSON.stringify({ ...manifest, version }, null, 2),
  'extension/LICENSE.txt': read(root, 'LICENSE'),
};
for (const name of ['language.json', 'grammar.json']) files[`extension/${name}`] = read(root, 'resources/vscode', name);
for (const name of ['extension.js', 'server.js', 'NOTICES.txt']) files[`extension/${name}`] = read(built, name);

mkdirSync(folder, { recursive: true });
const file = join(folder, `tickscript-${version}.vsix`);
const zip = await ZipWriter.create(file);
for (const [name, text] of Object.entries(files)) await zip.entry(name, Readable.from([text]));
await zip.finish();
await zip.close();
chmodSync(file, 0o644);
console.log(`${file}: the extension for VS Code`);
