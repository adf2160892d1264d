/**
 * Records the README's animation: a failover in a real lab, as shown by the scenario player. This is
 * not a test and not part of the suite. Run `PICTURES=1 npx playwright test --project=pictures film`. It needs
 * `img2webp` (Debian: apt-get install webp) and an otherwise idle computer.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CDPSession, Page } from '@playwright/test';
import { root } from '../fixtures/lab-process.ts';
import { expect, test } from '../fixtures/window-test.ts';

const size = { width: 1120, height: 700 };
const frameMs = 100;

interface Frame {
  readonly file: string;
  /**
   * When the frame was drawn, in wall-clock milliseconds. On a busy computer the frame reaches this process much later.
   */
  readonly at: number;
}

/** Records what the page shows, at most ten times a second. */
class Film {
  private readonly folder = mkdtempSync(join(tmpdir(), 'kapacitor-lab-film-'));
  private readonly frames: Frame[] = [];
  private readonly speeds: { readonly from: number; readonly speed: number }[] = [];
  private readonly session: CDPSession;
  private isOver = false;

  private constructor(session: CDPSession) {
    this.session = session;
    session.on('Page.screencastFrame', ({ data, sessionId, metadata }) => {
      this.take(Buffer.from(data, 'base64'), (metadata.timestamp ?? 0) * 1000);
      if (!this.isOver) void session.send('Page.screencastFrameAck', { sessionId });
    });
  }

  static async of(page: Page): Promise<Film> {
    const film = new Film(await page.context().newCDPSession(page));
    await film.session.send('Page.startScreencast', { format: 'jpeg', quality: 95 });
    return film;
  }

  /**
   * Sets the playback speed from this point on, in real seconds per second of the animation. Used to fast-forward
   * through waits.
   */
  setSpeed(speed: number): void {
    this.speeds.push({ from: Date.now(), speed });
  }

  async save(path: string, lastMs: number): Promise<void> {
    const end = Date.now();
    await expect.poll(() => this.frames.at(-1)?.at, { timeout: 60_000 }).toBeGreaterThan(end);
    this.isOver = true;
    await this.session.send('Page.stopScreencast');
    const shown: { readonly file: string; readonly time: number }[] = [];
    let time = 0;
    for (const [index, { file, at }] of this.frames.entries()) {
      const speed = this.speeds.findLast(({ from }) => from <= at)?.speed ?? 1;
      time += (at - (this.frames[index - 1]?.at ?? at)) / speed;
      if (time - (shown.at(-1)?.time ?? -frameMs) >= frameMs) shown.push({ file, time });
    }
    const images = shown.flatMap(({ file, time }, index) => {
      const next = shown[index + 1]?.time ?? time + lastMs;
      return ['-d', String(Math.round(next - time)), file];
    });
    execFileSync('img2webp', ['-loop', '0', '-kmax', '60', '-lossy', '-q', '75', '-m', '2', ...images, '-o', path]);
    rmSync(this.folder, { recursive: true });
  }

  private take(image: Buffer, at: number): void {
    if (this.isOver || at - (this.frames.at(-1)?.at ?? 0) < frameMs) return;
    const file = join(this.folder, `${this.frames.length}.jpg`);
    writeFileSync(file, image);
    this.frames.push({ file, at });
  }
}

test.use({ trace: 'off' });

test('film', async ({ lab }) => {
  test.setTimeout(300_000);
  const { page, player } = lab;
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(size);
  await player.run('Failover', 'Present');
  await player.expectFulfilled('All members agree', 60_000);
  const film = await Film.of(page);
  const next = async (): Promise<void> => {
    // Gives viewers time to read what has happened.
    await page.waitForTimeout(1_500);
    film.setSpeed(1);
    await player.next.click();
    await page.mouse.move(0, 0);
  };
  await next();
  film.setSpeed(4);
  await player.expectFulfilled('Raise an alert', 60_000);
  film.setSpeed(1);
  await next();
  await player.expectFulfilled('Crash the first owner', 60_000);
  await next();
  await player.expectFulfilled('Exactly one delivery', 60_000);
  await film.save(join(root, 'resources/screenshots/failover.webp'), 3_000);
});
