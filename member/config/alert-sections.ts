import { elementsOf, isAlertService, sections, type MemberConfig, type SectionElement } from './config.ts';

/** The name of each alert service's section, with its elements. */
export function alertSections(config: MemberConfig): readonly (readonly [string, readonly SectionElement[]])[] {
  const names = Object.keys(sections).filter(isAlertService);
  return names.map((name) => [name, elementsOf(config, name)]);
}
