/** The routes for the configuration and for tests of its services (http-api.md#configuration-overrides). */
import { z } from 'zod';
import { effectiveConfig } from '../effective-config.ts';
import { configPath, effectiveConfigPath, serviceTestsPath } from '../paths.ts';
import { answeredWith, change, listOrNull, read, readItem } from './route.ts';

/** A secret option is shown only as true or false. */
export const configElement = z.object({ options: z.record(z.string(), z.json()) });
export const configSection = z.object({ elements: listOrNull(configElement) });
export const configBody = z.object({ sections: z.record(z.string(), configSection) });

export type ConfigBody = z.output<typeof configBody>;

const sectionPath = (section: string): string => `${configPath}/${encodeURIComponent(section)}`;

export const getConfig = read(configPath, configBody);
export const getConfigSection = (section: string) => readItem(sectionPath(section), configSection);
export const getEffectiveConfig = read(effectiveConfigPath, effectiveConfig);

/** Retention policies, by their database. */
const policies = z.record(z.string(), z.array(z.string()).nullable()).nullish();

/** The options of an `[[influxdb]]` section that say what the server subscribes to. */
export const subscriptionOptions = z.object({
  'disable-subscriptions': z.boolean().optional(),
  subscriptions: policies,
  'excluded-subscriptions': policies,
});

const influxSection = z.object({ elements: z.array(z.object({ options: subscriptionOptions.loose() })) });

export const getInfluxConfig = readItem(sectionPath('influxdb'), influxSection);

/** Adds elements to a `[[list]]` section with `add`, or removes them with `remove`. */
export const updateConfigSection = (section: string, update: object) => change('POST', sectionPath(section), update);

/** Overrides options with `set`, or restores them with `delete`. `element` is empty unless the section is a list. */
export function updateConfigElement(section: string, element: string, update: object) {
  return change('POST', `${sectionPath(section)}/${encodeURIComponent(element)}`, update);
}

export const serviceTestList = z.object({ services: listOrNull(z.object({ name: z.string() })) });
export const serviceTestResult = z.object({ success: z.boolean(), message: z.string() });

export const listServiceTests = read(serviceTestsPath, serviceTestList);

export function testService(service: string, options: object) {
  return answeredWith(serviceTestResult, change('POST', `${serviceTestsPath}/${service}`, options));
}
