/** Checks the tasks of a lab that runs another program than the bundled member (`--engine`). */
import { ok } from '../../member/base/errors/result.ts';
import { Surveys } from '../connections/surveys.ts';
import { memberState } from '../watch/member-state.ts';
import { endpointOf, type LabContext } from './lab-context.ts';
import { findMember } from './provisioning/plan.ts';

/** That program may not report its tasks' health, so the lab polls it, as a connection to an original does. */
export function engineSurveys(context: LabContext): Surveys {
  const surveys = new Surveys({
    store: context.store,
    influxAccess: () => ({}),
    cluster: {
      endpoint(name) {
        const member = findMember(context.plan, name);
        return member === undefined ? null : endpointOf(context.plan, member);
      },
      detourTo: async () => ok(null),
      doubtAbout: () => null,
      isForeign: (name) => memberState(context, name)?.report === undefined,
    },
  });

  surveys.follow(() => null);
  return surveys;
}
