import { ok } from '../../member/base/result.ts';
import { Surveys } from '../connections/surveys.ts';
import { memberState } from '../watch/member-state.ts';
import { endpointOf, type LabContext } from './lab-context.ts';

/** The program that `--engine` names may not judge its own tasks, so the lab does that as a connection would. */
export function engineSurveys(context: LabContext): Surveys {
  const surveys = new Surveys({
    store: context.store,
    influxAccess: () => ({}),
    cluster: {
      endpoint(name) {
        const member = context.plan.members.find((one) => one.name === name);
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
