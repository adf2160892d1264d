/**
 * The rules that judge a fleet of agents. They notice every missing point, and no level depends on when a point arrives.
 * So a cluster must tell exactly what a standalone member tells.
 */
import type { WritersPlan } from './writers-plan.ts';

/** The nodes up to the alert's condition, by the task's ID. */
type Rules = Readonly<Record<string, string>>;

const alertSettings = `.id('{{ .TaskName }}:{{ index .Tags "h" }}').stateChangesOnly().topic('alerts')`;

export function writersScripts(plan: WritersPlan): ReadonlyMap<string, string> {
  const rules = plan.route === 'query' ? batchRules(plan) : streamRules(plan);
  return new Map(Object.entries(rules).map(([task, nodes]) => [task, nodes + alertSettings]));
}

function critical(condition: string): string {
  return `|alert().crit(lambda: ${condition})`;
}

function streamRules({ hostCount, jitterSeconds, intervalSeconds, windowPoints }: WritersPlan): Rules {
  const period = `${windowPoints * intervalSeconds}s`;
  const window = `|window().period(${period}).every(${intervalSeconds}s).align()`;

  const byHost = `var data = stream|from().measurement('m').groupBy('h')\ndata`;
  const countByHost = `${byHost}${window}|count('v')`;
  const countOfFleet = `stream|from().measurement('m')${window}.fillPeriod()|count('v')`;
  const countOfPausing = `stream|from().measurement('pausing').groupBy('h')${window}|count('v')`;
  const emitted = `${byHost}|stats(${intervalSeconds / 2}s).align()|difference('emitted').as('n')`;

  // With jitter, one host's point closes the window while each other host's last point may be on its way.
  const pointsOfHost = jitterSeconds === 0 ? windowPoints : windowPoints - 1;
  const pointsOfFleet = hostCount * pointsOfHost;

  return {
    limit: byHost + critical('"v" > 50'),
    // A point that is left out or doubled ends the first alert of each pair, and raises the second.
    whole: countByHost + critical(`"count" == ${windowPoints}`),
    broken: countByHost + critical(`"count" != ${windowPoints}`),
    fleet: countOfFleet + critical(`"count" >= ${pointsOfFleet}`),
    thin: countOfFleet + critical(`"count" < ${pointsOfFleet}`),
    busy: countOfPausing + critical('"count" >= 3'),
    peak: `${byHost}${window}|max('v')` + critical('"max" > 50'),
    relative: `${byHost}|shift(${period})|join(data).as('past', 'now')` + critical('"now.v" - "past.v" > 20'),
    streak: `${byHost}|stateCount(lambda: "v" > 50)` + critical('"state_count" >= 3'),
    rate: `${byHost}|derivative('total')` + critical('"total" != 1.0'),
    silent: `${emitted}|stateCount(lambda: "n" == 0)` + critical('"state_count" >= 14'),
  };
}

function batchRules({ seed, intervalSeconds, jitterSeconds }: WritersPlan): Rules {
  const query = (seconds: number): string =>
    `batch|query('SELECT count(v) FROM "db"."rp".m').period(${seconds}s).every(${seconds}s)` +
    `.offset(${intervalSeconds + jitterSeconds}s).align().groupBy('h')`;
  const hasAllPoints = (seconds: number): string => critical(`"count" == ${seconds / intervalSeconds}`);
  // Only the run that meets the second outage has this minute.
  const isSecondOutage = critical('"minute" == 8');

  // A task's name decides the moment of its retry.
  return {
    [`minute${seed}`]: query(60) + hasAllPoints(60),
    [`slow${seed}`]: query(180) + hasAllPoints(180),
    once: query(180) + isSecondOutage,
    [`brief${seed}`]: query(60) + isSecondOutage,
  };
}
