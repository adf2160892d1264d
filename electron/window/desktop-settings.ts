/** Settings stored by the desktop app itself. The page's settings are in a separate file. */
import { z } from 'zod';
import { errorText } from '../../member/base/errors/error-text.ts';
import { formatVersions } from '../../member/base/files/format-version.ts';
import { savedJson, writeSaved } from '../system/saved-file.ts';
import { placementSchema } from './window-placement.ts';

/** A corrupt setting is ignored and does not affect the others. */
const settingsSchema = z.object({
  placement: placementSchema.nullable().catch(null),
  /** Whether labs keep running when the app's window is closed. */
  runsInBackground: z.boolean().catch(false),
  /** The folders that were opened as projects, newest first. */
  recentFolders: z.array(z.string()).catch([]),
});

type Settings = z.infer<typeof settingsSchema>;

export class DesktopSettings {
  /** Null if a newer version wrote the file. Changes then last only until the app ends. */
  private readonly file: string | null;
  private readonly onTrouble: (message: string) => void;
  private current: Settings;
  private writing: Promise<void> = Promise.resolve();

  private constructor(file: string | null, current: Settings, onTrouble: (message: string) => void) {
    this.file = file;
    this.current = current;
    this.onTrouble = onTrouble;
  }

  static async open(file: string, onTrouble: (message: string) => void): Promise<DesktopSettings> {
    const json = savedJson(file, 'desktopSettings');
    const settings = settingsSchema.safeParse(json.ok ? json.value : {}).data ?? settingsSchema.parse({});
    if (json.ok || json.error.kind !== 'newer') return new DesktopSettings(file, settings, onTrouble);
    onTrouble(json.error.message);
    return new DesktopSettings(null, settings, onTrouble);
  }

  get value(): Settings {
    return this.current;
  }

  change(part: Partial<Settings>): void {
    this.current = { ...this.current, ...part };
    const text = `${JSON.stringify({ version: formatVersions.desktopSettings, ...this.current })}\n`;
    this.writing = this.writing
      .then(() => this.write(text))
      .catch((error: unknown) => this.onTrouble(`${this.file} was not written: ${errorText(error)}`));
  }

  /** Resolves when all changes so far have been written. */
  written(): Promise<void> {
    return this.writing;
  }

  private async write(text: string): Promise<void> {
    if (this.file === null) return;
    await writeSaved(this.file, text);
  }
}
