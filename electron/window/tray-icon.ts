/** The system tray icon, shown while labs run without a window. */
import { readFileSync } from 'node:fs';
import { Menu, nativeImage, Tray } from 'electron';

export interface TrayHandlers {
  readonly open: () => void;
  readonly stop: (lab: string) => void;
  readonly quit: () => void;
}

export class TrayIcon {
  private readonly file: string;
  private readonly on: TrayHandlers;
  private tray: Tray | null = null;

  /** The file contains a 32 × 32 pixel image. */
  constructor(file: string, on: TrayHandlers) {
    this.file = file;
    this.on = on;
  }

  /** Takes the words of each lab's verdict. No icon is shown if there are no labs. */
  show(verdicts: ReadonlyMap<string, string>): void {
    const labs = [...verdicts.keys()];
    if (labs.length === 0) {
      this.tray?.destroy();
      this.tray = null;
      return;
    }
    // Icons in the macOS menu bar are 16 pt high, which is 32 pixels on most Mac screens.
    const scaleFactor = process.platform === 'darwin' ? 2 : 1;
    if (this.tray === null) {
      this.tray = new Tray(nativeImage.createFromBuffer(readFileSync(this.file), { scaleFactor }));
      // On macOS a click opens the icon's menu, as it does for every icon there.
      if (process.platform !== 'darwin') this.tray.on('click', this.on.open);
    }
    const lines = Array.from(verdicts, ([lab, words]) => `${lab}: ${words}`);
    this.tray.setToolTip(['Kapacitor Lab', ...lines].join('\n'));
    this.tray.setContextMenu(
      Menu.buildFromTemplate([
        { label: 'Open Kapacitor Lab', click: this.on.open },
        { type: 'separator' },
        ...lines.map((label) => ({ label, enabled: false })),
        ...labs.map((lab) => ({ label: `Stop ${lab}`, click: () => this.on.stop(lab) })),
        { type: 'separator' },
        { label: 'Quit and stop all labs', click: this.on.quit },
      ]),
    );
  }
}
