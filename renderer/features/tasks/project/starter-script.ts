/** What a new task or template in a project begins with. `declaration` declares the var `crit`. */
export const starterScript = (declaration: string): string => `dbrp "telegraf"."autogen"

${declaration}

stream
    |from()
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')
    |alert()
        .crit(lambda: "usage_idle" < crit)
        .stateChangesOnly()
        .topic('cpu-alerts')
`;
