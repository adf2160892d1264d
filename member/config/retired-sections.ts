import { retiredSectionNotes } from '../handlers/retired-services.ts';
import type { Warning } from '../health/warnings/warning.ts';
import { elementsOf, isAlertService, sections, type MemberConfig } from './config.ts';

/** The notes about the enabled alert services whose addresses their vendors have retired. */
export function retiredSections(config: MemberConfig): readonly Warning[] {
  const names = Object.keys(sections).filter(isAlertService);
  return retiredSectionNotes(names.map((name) => [name, elementsOf(config, name)]));
}
