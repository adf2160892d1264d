import { ok, type Result } from '../../../base/errors/result.ts';
import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import { nodeDefinition } from '../../graph/chain-node.ts';
import { textField } from '../../graph/own-field.ts';
import { ScheduledQueryNode, scheduleHelp, scheduleProperties, type QuerySettings } from './scheduled-query.ts';

const queryFluxDefinition: ObjectDefinition<QueryFluxNode> = nodeDefinition({
  goType: '*pipeline.QueryFluxNode',
  help: {
    ...scheduleHelp,
    period: ["Has no effect. The script's range() says how far back it looks.", '.period(5m)'],
    org: ['The organization in InfluxDB 2, by its name.', ".org('acme')"],
    orgID: ['The organization in InfluxDB 2, by its ID.', ".orgID('0a1b2c3d4e5f6a7b')"],
  },
  properties: { ...scheduleProperties, org: textField('org'), orgID: textField('orgId') },
});

/** `queryFlux`: has InfluxDB run a Flux script on a schedule. The script is not parsed, so `dbrp` doesn't limit it. */
export class QueryFluxNode extends ScheduledQueryNode {
  readonly definition = queryFluxDefinition;
  readonly kind = 'queryFlux';
  org = '';
  orgId = '';

  override settings(): Result<QuerySettings, string> {
    const schedule = this.schedule();
    if (!schedule.ok) return schedule;
    const { query: script, org, orgId } = this;
    return ok({
      schedule: schedule.value,
      sources: [],
      isByMeasurement: false,
      keepsBatchTime: true,
      queryFor: (nowNs) => ({ script, nowNs, org, orgId }),
    });
  }
}
