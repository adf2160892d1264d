/** The parts of Kapacitor 1.8 that members don't have, each with what to use instead. */
const kafkaLogins = 'use sasl-mechanism SCRAM-SHA-512, SCRAM-SHA-256 or PLAIN, or a client certificate in ssl-cert';

export const declined = {
  fluxTasks: 'Flux tasks are not supported: run the query in a batch task with queryFlux(), or as a task of InfluxDB 2',
  kerberos: `Kerberos is not supported: ${kafkaLogins}`,
  oauth: `OAuth is not supported: ${kafkaLogins}`,
  downgrade:
    "downgrade is not supported, because a member never changes the kapacitor.db of InfluxData's Kapacitor. To go back to it, " +
    'start it on that file. To go back to an earlier release of the member, restore a backup from before the upgrade',
} as const;
