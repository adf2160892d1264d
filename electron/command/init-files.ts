import { version } from '../../member/base/version.ts';
import { newSettings } from '../deploy/folder/export-project.ts';

const packedFile = `kapacitor-lab-${version.product}.tgz`;
/** A build from a clone doesn't know where its release is, so the user must set the variable. */
const orThisRelease = version.downloads === '' ? '' : ` || '${version.downloads}/${packedFile}'`;

const install = `      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      # The packed file is already built, and these commands need no Electron.
      - name: Install
        run: npm install --global --legacy-peer-deps --allow-remote=root "\${KAPACITOR_LAB:?set this variable in the settings}"`;

const login = `          KAPACITOR_URL: \${{ vars.KAPACITOR_URL }}
          KAPACITOR_USERNAME: \${{ vars.KAPACITOR_USERNAME }}
          KAPACITOR_PASSWORD: \${{ secrets.KAPACITOR_PASSWORD }}`;

/** The points of two hosts, this many minutes after 10:00. */
function pings(minute: number, loss: number): string {
  const time = `${1_772_445_600 + 60 * minute}000000000`;
  return ['web-01', 'web-02'].map((url) => `ping,url=${url},rack=r1 percent_packet_loss=${loss} ${time}\n`).join('');
}

/** The files of a new project, by path. */
export const initFiles: Readonly<Record<string, string>> = {
  'README.md': `# Alert rules

| folder | holds |
|---|---|
| \`tasks/\` | rules: a script, or a file that fills in a template. The file's name is the task's ID |
| \`templates/\` | scripts that several tasks share |
| \`handlers/\` | who is told |
| \`tests/\` | data, and the alerts that it must raise or the messages that the handlers must send |
| \`environments/\` | what differs between your clusters |

    kapacitor-lab check . --cluster
    kapacitor-lab test . --env prod --coverage
    export ALERT_URL=https://pager.example.com/hook
    kapacitor-lab plan . --env staging --to http://localhost:9092
    kapacitor-lab apply . --env staging --to http://localhost:9092

\`.github/workflows/alerts.yml\` does the same on GitHub. Its first lines say what to set there.
`,

  'kapacitor-lab.yaml': newSettings,

  'tasks/cpu_high.tick': `dbrp "telegraf"."autogen"

var cpu_limit = 90.0

stream
    |from()
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')
    |alert()
        .id('cpu:{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}')
        .crit(lambda: 100.0 - "usage_idle" > cpu_limit)
        .stateChangesOnly()
        .topic('infra')
`,

  'templates/used_percent.tick': `dbrp "telegraf"."autogen"

var measurement string

var limit = 90.0

stream
    |from()
        .measurement(measurement)
        .groupBy('host')
    |alert()
        .id('{{ .Name }}:{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}')
        .crit(lambda: "used_percent" > limit)
        .stateChangesOnly()
        .topic('infra')
`,

  'tasks/memory_full.yaml': `template-id: used_percent
vars:
  measurement: { type: string, value: mem }
  limit: { type: float, value: 95 }
`,

  'tasks/unreachable.tick': `dbrp "telegraf"."autogen"

stream
    |from()
        .measurement('ping')
        .groupBy('url', 'rack')
    |alert()
        .id('ping:{{ index .Tags "rack" }}:{{ index .Tags "url" }}')
        .message('{{ .ID }} loses {{ index .Fields "percent_packet_loss" }}% of its packets')
        .crit(lambda: "percent_packet_loss" > 50.0)
        .stateChangesOnly()
        .topic('unreachable')
`,

  'handlers/by_rack.yaml': `# One page for a rack, however many of its hosts are unreachable.
# The original Kapacitor has no groups. For one, delete this file, tasks/unreachable.tick and tests/rack.test.yml.
topic: unreachable
id: by_rack
kind: group
options:
  by: [rack]
  topic: infra
  wait: 30s
  interval: 5m
  # The OK is sent once all hosts have been back for this long, whatever the interval.
  ok-wait: 30s
  # Until somebody acknowledges the group, it is sent again this often.
  remind: 1h
`,

  'handlers/on_call.yaml': `topic: infra
id: on_call
kind: post
match: level() == CRITICAL
options:
  # Once it has sent an alert, it also sends that alert's changes, until it recovers.
  # The original Kapacitor has no such option. For one, remove it and the match.
  until-ok: true
  # plan and apply take this from the environment, and never print it.
  url: \${ALERT_URL}
`,

  'tests/cpu_high.test.yml': `script: ../tasks/cpu_high.tick
data: cpu_high.lp
alerts:
  - { time: 2026-03-02T10:01:00Z, level: CRITICAL, id: 'cpu:web-01' }
  - { time: 2026-03-02T10:02:00Z, level: OK, id: 'cpu:web-01' }
`,

  'tests/cpu_high.lp': `cpu,cpu=cpu-total,host=web-01 usage_idle=60 1772445600000000000
cpu,cpu=cpu-total,host=web-01 usage_idle=4 1772445660000000000
cpu,cpu=cpu-total,host=web-01 usage_idle=55 1772445720000000000
`,

  'tests/on_call.test.yml': `# Runs all tasks and handlers, and lists everything that a handler must send.
data: on_call.lp
handlers:
  infra/on_call:
    - { time: 2026-03-02T10:01:00Z, level: CRITICAL, id: 'cpu:web-01', request: 'POST \${ALERT_URL}' }
    - { time: 2026-03-02T10:02:00Z, level: OK, id: 'cpu:web-01' }
    - { time: 2026-03-02T10:03:00Z, level: CRITICAL, id: 'mem:db-01' }
    - { time: 2026-03-02T10:04:00Z, level: OK, id: 'mem:db-01' }
`,

  'tests/on_call.lp': `cpu,cpu=cpu-total,host=web-01 usage_idle=4 1772445660000000000
cpu,cpu=cpu-total,host=web-01 usage_idle=55 1772445720000000000
mem,host=db-01 used_percent=97 1772445780000000000
mem,host=db-01 used_percent=60 1772445840000000000
`,

  'tests/rack.test.yml': `# Two hosts are down for over an hour: one page, one reminder and one OK.
data: rack.lp
rest: 1m
handlers:
  infra/on_call:
    - { time: 2026-03-02T10:00:30Z, level: CRITICAL, request: 'ping:r1:web-02 loses 100% of its packets' }
    - { time: 2026-03-02T11:00:30Z, level: CRITICAL, request: Reminder }
    - { time: 2026-03-02T11:02:30Z, level: OK }
`,

  'tests/rack.lp': [0, 10, 20, 30, 40, 50, 60, 62].map((minute) => pings(minute, minute < 62 ? 100 : 0)).join(''),

  'environments/staging.yaml': `# For every task that has a var of this name.
vars:
  cpu_limit: 95
`,

  'environments/prod.yaml': `# For one task.
tasks:
  memory_full:
    vars:
      limit: 90
# For one handler, as topic/id.
handlers:
  infra/on_call:
    options:
      headers: { X-Environment: prod }
`,

  '.github/workflows/alerts.yml': `# Checks, tests and plans each pull request, and applies main. It never deletes: --prune is left to a person.
#
# The jobs install a release's ${packedFile}. Unless the line KAPACITOR_LAB below has its URL, set that variable
# in the repository's settings.
# Create four environments. Each needs the variables KAPACITOR_URL and KAPACITOR_USERNAME, and the secret KAPACITOR_PASSWORD.
#
# - staging and prod: limit them to the branch main. Their logins need the permission KapacitorAPI. Add the secret ALERT_URL.
# - staging-plan and prod-plan: every branch can use these, so give their logins only the permission KapacitorPlan.
#   The original Kapacitor has no such permission. For one, delete the job plan.
#
# The runner must be able to reach every member.
name: Alert rules

on:
  pull_request:
  push:
    branches: [main]
  # --strict stops a change that leaves open alerts behind. To send OK for those, start a run by hand.
  workflow_dispatch:
    inputs:
      clear-alerts:
        description: Clear the open alerts that no task can end afterwards
        type: boolean

permissions:
  contents: read

# A run that is cancelled halfway may leave the members with different rules.
concurrency:
  group: alert-rules-\${{ github.ref }}
  cancel-in-progress: false

env:
  KAPACITOR_LAB: \${{ vars.KAPACITOR_LAB${orThisRelease} }}

jobs:
  check:
    runs-on: ubuntu-latest
    steps:
${install}
      - name: Check
        run: kapacitor-lab check . --cluster
      - name: Test
        run: kapacitor-lab test . --env staging && kapacitor-lab test . --env prod --coverage

  plan:
    needs: check
    # Pull requests from forks get no secrets.
    if: github.event_name == 'pull_request' && !github.event.pull_request.head.repo.fork
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        environment: [staging-plan, prod-plan]
    environment: \${{ matrix.environment }}
    steps:
${install}
      # The exit status 2 means that there are changes.
      - name: Plan
        run: kapacitor-lab plan . --env "\${ENVIRONMENT%-plan}" --strict --markdown >> "$GITHUB_STEP_SUMMARY" || [ $? -eq 2 ]
        env:
          ENVIRONMENT: \${{ matrix.environment }}
${login}

  deploy:
    needs: check
    if: github.event_name != 'pull_request' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    strategy:
      max-parallel: 1
      matrix:
        environment: [staging, prod]
    environment: \${{ matrix.environment }}
    steps:
${install}
      - name: Apply
        run: kapacitor-lab apply . --env "$ENVIRONMENT" --strict --clear-alerts="\${CLEAR_ALERTS:-false}" --yes
        env:
          ENVIRONMENT: \${{ matrix.environment }}
          CLEAR_ALERTS: \${{ inputs.clear-alerts }}
${login}
          ALERT_URL: \${{ secrets.ALERT_URL }}
`,
};
