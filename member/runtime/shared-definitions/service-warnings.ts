/**
 * Words the warnings that say why a member's alert services differ from the cluster's, and what to do about it (rule
 * D48). `ServiceFollower` has found the reasons. The warnings name services, and never their values, which may be
 * secret.
 */
import { fewNames } from '../../base/text/few-names.ts';
import { grouped } from '../../base/values/grouped.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';

const wordings = {
  unshared: {
    code: 'services-unshared',
    summary: 'settings of services are not shared with the other members yet',
    advice: 'save each service once, on the member whose settings are right',
  },
  'changed-here': {
    code: 'services-changed-here',
    summary: 'this member keeps settings that were saved while it did not share services',
    advice: "save each service on this member to share these settings, or on another member to take the cluster's",
  },
  'not-in-file': {
    code: 'shared-service-unusable',
    summary: "this member can't use shared services, because its kapacitor.conf lacks them",
    advice: "copy their sections from another member's file, and restart this member",
  },
  conflict: {
    code: 'shared-service-unusable',
    summary: "this member can't use shared services, because they are not valid with its other settings",
    advice: "compare its kapacitor.conf with the other members', or repeat the save on this member to see the error",
  },
  'bad-file': {
    code: 'shared-service-unusable',
    summary: "this member can't use shared services, because it can't load a template or certificate for them",
    advice: 'copy the file to this member, or repeat the save on this member to see the error',
  },
  unreadable: {
    code: 'shared-service-unusable',
    summary: "this member can't use shared services, because it can't read their entries",
    advice: 'upgrade this member, or save each service again',
  },
} as const;

/** One reason why a service differs. */
export type ServiceFinding = keyof typeof wordings;

/** `findings` has keys such as `slack/ops` and `smtp/`. */
export function serviceWarnings(findings: ReadonlyMap<string, ServiceFinding>): readonly Warning[] {
  const groups = grouped([...findings], ([, finding]) => finding);

  return Array.from(groups, ([finding, group]) => {
    const { code, summary, advice } = wordings[finding];
    const names = group.map(([key]) => key.replace(/\/$/, '')).sort();
    return { ...warning(code, names, summary, `: ${fewNames(names)}; ${advice}`), names };
  });
}
