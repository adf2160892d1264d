/**
 * Defines the schema of kapacitor.conf, and reads, validates and prints the file. It guarantees that every section in
 * the Kapacitor 1.5 and Enterprise 1.5 schemas is accepted, that a configuration that loads is valid as a whole, and
 * that the output of `printConfig` loads as the same configuration. It does not access files or processes.
 */
export { loadConfig, type ConfigSources, type LoadedConfig } from './load.ts';
export { hasRealLogins, pageObstacle, pageUrlOf } from './page-settings.ts';
export { printConfig, printElement, tomlValue, withoutDefaults } from './print.ts';
export {
  elementsOf,
  isAlertService,
  isSectionName,
  optionAt,
  sections,
  type MemberConfig,
  type SectionElement,
  type SectionName,
} from './schema.ts';
export { handlerSections } from '../handlers/registry.ts';
export { hideIn } from './overrides/hidden-options.ts';
export { variableOf } from './environment.ts';
export type { Field } from '../base/config/config-fields.ts';
export { udfFunctions, type UdfFunction } from './udf-functions.ts';
export { explainConfig, withOverrides, type ExplainedValues, type ShownSections } from './explain.ts';
