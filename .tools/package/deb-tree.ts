/** The files of a Debian package, and the call to `dpkg-deb` that packs them. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { versionsNeededBy, withVersions } from './library-versions.ts';

const scripts = ['preinst', 'postinst', 'prerm', 'postrm'];
const maintainer = `The Kapacitor Lab maintainers <${process.env['DEBEMAIL'] || 'nobody@example.com'}>`;

export class DebTree {
  readonly #folder = fs.mkdtempSync(join(tmpdir(), 'kapacitor-deb-'));

  /** `path` is where the file or folder will be installed. */
  copy(source: string, path: string, filter = (_source: string) => true): void {
    fs.cpSync(source, this.#place(path), { recursive: true, verbatimSymlinks: true, filter });
  }

  write(path: string, content: string | Uint8Array, mode = 0o644): void {
    fs.writeFileSync(this.#place(path), content, { mode });
  }

  link(path: string, target: string): void {
    fs.symlinkSync(relative(dirname(path), target), this.#place(path));
  }

  /** Packs the files into `output`, and returns the package's path. `recipe` is a folder with `control` and the scripts. */
  pack(recipe: string, { version, copyright, output }: Record<'version' | 'copyright' | 'output', string>): string {
    const control = fs.readFileSync(join(recipe, 'control'), 'utf8');
    const name = /^Package: (.+)/m.exec(control)?.[1] ?? '';
    // Debian sorts what follows a tilde before the release itself.
    const debianVersion = version.replace('-', '~');
    const architecture = execFileSync('dpkg', ['--print-architecture'], { encoding: 'utf8' }).trim();
    const date = new Date().toUTCString().replace('GMT', '+0000');
    const changelog = `${name} (${debianVersion}) stable; urgency=medium\n\n  * Release ${version}.\n\n -- ${maintainer}  ${date}\n`;
    this.write(`/usr/share/doc/${name}/changelog.gz`, gzipSync(changelog, { level: 9 }));
    this.write(`/usr/share/doc/${name}/copyright`, copyright);

    const files = this.#paths().filter((path) => fs.lstatSync(join(this.#folder, path)).isFile());
    const kilobytes = files.reduce(
      (sum, path) => sum + Math.ceil(fs.statSync(join(this.#folder, path)).size / 1024),
      0,
    );
    const fields = `Version: ${debianVersion}\nArchitecture: ${architecture}\nMaintainer: ${maintainer}\nInstalled-Size: ${kilobytes}\n`;
    const needs = files.map((path) => versionsNeededBy(fs.readFileSync(join(this.#folder, path))));
    this.write('/DEBIAN/control', withVersions(control, needs).replace(/^(?=Section:)/m, fields));
    this.write('/DEBIAN/md5sums', files.map((path) => `${this.#md5(path)}  ${path}\n`).join(''));
    const conffiles = files.filter((path) => path.startsWith('etc/'));
    if (conffiles.length > 0) this.write('/DEBIAN/conffiles', conffiles.map((path) => `/${path}\n`).join(''));
    for (const script of scripts.filter((one) => fs.existsSync(join(recipe, one))))
      this.write(`/DEBIAN/${script}`, fs.readFileSync(join(recipe, script)), 0o755);
    for (const path of ['', ...this.#paths()]) setMode(join(this.#folder, path));

    const file = join(output, `${name}_${version}_${architecture}.deb`);
    fs.mkdirSync(output, { recursive: true });
    // Ubuntu's default is zstd. Debian 11 can't unpack that, so it could not even say which library is too old.
    const env = { DPKG_DEB_COMPRESSOR_TYPE: 'xz', ...process.env };
    execFileSync('dpkg-deb', ['--root-owner-group', '--build', this.#folder, file], {
      env,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    return file;
  }

  remove(): void {
    fs.rmSync(this.#folder, { recursive: true });
  }

  #place(path: string): string {
    fs.mkdirSync(dirname(join(this.#folder, path)), { recursive: true });
    return join(this.#folder, path);
  }

  #paths(): readonly string[] {
    return fs.readdirSync(this.#folder, { recursive: true, encoding: 'utf8' }).toSorted();
  }

  #md5(path: string): string {
    return createHash('md5')
      .update(fs.readFileSync(join(this.#folder, path)))
      .digest('hex');
  }
}

/** The modes must not depend on the builder's umask. */
function setMode(path: string): void {
  const stat = fs.lstatSync(path);
  if (stat.isSymbolicLink()) return;
  const isScript = stat.isFile() && path.endsWith('.js') && fs.readFileSync(path, 'latin1').startsWith('#!');
  const isProgram = isScript || ((stat.mode & 0o100) !== 0 && !/\.(so[.\d]*|node|js|json|md)$/.test(path));
  // Where users may not create namespaces, Chromium's sandbox needs this helper to run as root.
  if (basename(path) === 'chrome-sandbox') fs.chmodSync(path, 0o4755);
  else fs.chmodSync(path, stat.isDirectory() || isProgram ? 0o755 : 0o644);
}
