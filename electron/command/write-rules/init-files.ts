/** The contents of the project that `kapacitor-lab init` writes. */
import { version } from '../../../member/base/commands/version.ts';
import type { RuleId } from '../../contract/shipped-rules.ts';

const packedFile = `kapacitor-lab-${version.product}.tgz`;
/** The workflow's fallback for the package's URL. A build from a clone has none, so the user must set the variable. */
const orThisRelease = version.downloads === '' ? '' : ` || '${version.downloads}/${packedFile}'`;

const checkoutStep = '      - uses: actions/checkout@v5';

const installSteps = `      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The packed file is already built, and these commands need no Electron.
      - name: Install
        run: npm install --global --legacy-peer-deps --allow-remote=root "\${KAPACITOR_LAB:?set this variable in the settings}"`;

const kapacitorLogin = `          KAPACITOR_URL: \${{ vars.KAPACITOR_URL }}
          KAPACITOR_USERNAME: \${{ vars.KAPACITOR_USERNAME }}
          KAPACITOR_PASSWORD: \${{ secrets.KAPACITOR_PASSWORD }}`;

const influxLogin = `          INFLUX_URL: \${{ vars.INFLUX_URL }}
          INFLUX_USERNAME: \${{ vars.INFLUX_USERNAME }}
          INFLUX_PASSWORD: \${{ secrets.INFLUX_PASSWORD }}
          INFLUX_TOKEN: \${{ secrets.INFLUX_TOKEN }}`;

/** The shipped rules that a new project has. Telegraf reports their data without any setting. */
export const initRules: readonly RuleId[] = ['disk_full', 'memory_full', 'host_silent'];

/** The files of a new project beside its rules and settings, by path. */
export const initFiles: Readonly<Record<string, string>> = {
  'README.md': `# Alert rules

| folder | holds |
|---|---|
| \`tasks/\` | rules: a script, and perhaps a file that sets its vars. The file's name is the task's ID |
| \`handlers/\` | who is told |
| \`silences/\` | maintenance windows, if you have any |
| \`tests/\` | data, and the alerts that it must raise or the messages that the handlers must send |
| \`environments/\` | what differs between your clusters |

    kapacitor-lab rules
    kapacitor-lab rules add cpu_busy
    kapacitor-lab check . --cluster
    kapacitor-lab test . --env prod --strict --coverage
    export ALERT_URL=https://pager.example.com/hook
    kapacitor-lab plan . --env staging --to http://localhost:9092
    kapacitor-lab apply . --env staging --to http://localhost:9092

\`.github/workflows/alerts.yml\` checks, tests and deploys on GitHub. Its first lines say what to set there.
`,

  'tasks/host_silent.yaml': `# Sets a var of host_silent.tick, so that its alerts are grouped by handlers/by_rack.yaml.
vars:
  topic: { type: string, value: silent }
`,

  'handlers/by_rack.yaml': `# One page for a rack, however many of its hosts are silent. Set the tag rack under [global_tags] in Telegraf.
# Hosts without that tag form one group.
# InfluxData's Kapacitor has no groups. For one, delete this file, tasks/host_silent.yaml and tests/rack.test.yml.
topic: silent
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
  message: '{{ with index .Tags "rack" }}rack={{ . }}{{ else }}The group of hosts without a rack{{ end }} is {{ .Level }}: {{ .Summary }}'
`,

  'handlers/on_call.yaml': `# Only critical alerts page. To hear of warnings too, add a handler without a match, such as one for your chat.
topic: infra
id: on_call
kind: post
match: level() == CRITICAL
options:
  # Once it has sent an alert, it also sends that alert's changes, until it recovers.
  # InfluxData's Kapacitor has no such option. For one, remove it and the match.
  until-ok: true
  # plan and apply take this from the environment, and never print it.
  url: \${ALERT_URL}
`,

  'tests/on_call.test.yml': `# Runs all tasks and handlers, and lists everything that a handler must send.
queries: run
series: |
  every 1m
  disk,host=db-01,path=/var used_percent: 60 for 1m, 99.5 for 20m, 60
  mem,host=db-01 available_percent: 40 for 3m, 0.5 for 20m, 40
  system,host=db-01 load1: 1
handlers:
  infra/on_call:
    - { time: 2026-01-01T00:06:00Z, level: CRITICAL, id: 'disk_full:db-01:/var', request: 'POST \${ALERT_URL}' }
    - { time: 2026-01-01T00:08:00Z, level: CRITICAL, id: 'memory_full:db-01' }
    - { time: 2026-01-01T00:21:00Z, level: OK, id: 'disk_full:db-01:/var' }
    - { time: 2026-01-01T00:23:00Z, level: OK, id: 'memory_full:db-01' }
`,

  'tests/rack.test.yml': `# Two hosts are down for over an hour: one page, one reminder and one OK.
queries: run
series: |
  every 1m
  system,host=web-01|web-02,rack=r1 load1: 1 for 5m, gap for 70m, 1 for 10m
  system,host=db-01,rack=r2 load1: 1
handlers:
  infra/on_call:
    - { time: 2026-01-01T00:12:00Z, level: CRITICAL, request: 'web-02 has sent no data' }
    - { time: 2026-01-01T01:12:00Z, level: CRITICAL, request: Reminder }
    - { time: 2026-01-01T01:16:00Z, level: OK }
`,

  'environments/staging.yaml': `# For every task that has a var of this name.
vars:
  crit: 96
`,

  'environments/prod.yaml': `# For one task.
tasks:
  memory_full:
    vars:
      warn: 85
# For one handler, as topic/id.
handlers:
  infra/on_call:
    options:
      headers: { X-Environment: prod }
`,

  '.github/workflows/alerts.yml': `# Checks, tests, plans and backtests each pull request, and applies main. It deletes no rule: --prune is left to a person.
#
# The jobs install a release's ${packedFile}. Unless the line KAPACITOR_LAB below has its URL, set that variable
# in the repository's settings.
# Create four environments. Each needs the variables KAPACITOR_URL and KAPACITOR_USERNAME, and the secret KAPACITOR_PASSWORD.
#
# - staging and prod: limit them to the branch main. Their logins need the permission KapacitorAPI. Add the secret ALERT_URL.
# - staging-plan and prod-plan: every branch can use these, so give their logins only the permission KapacitorPlan.
#   InfluxData's Kapacitor has no such permission. For one, delete the step Plan.
#
# To try each change on real data, give all four the variable INFLUX_URL, and a login that may only read: the variable
# INFLUX_USERNAME and the secret INFLUX_PASSWORD, or the secret INFLUX_TOKEN. Then set trial: required in kapacitor-lab.yaml.
#
# On GitHub's free plan, a private repository has no environments, and every branch can read all of its secrets. There,
# delete the job deploy and the plan's line environment, keep one entry in its matrix, and set its variables and secrets
# for the whole repository. Run the command of the step Apply on a machine that holds the stronger login.
#
# The runner must be able to reach every member, and InfluxDB.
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
${checkoutStep}
${installSteps}
      - name: Check
        run: kapacitor-lab check . --cluster
      - name: Test
        run: kapacitor-lab test . --env staging --strict && kapacitor-lab test . --env prod --strict --coverage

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
${checkoutStep}
        with:
          fetch-depth: 2
${installSteps}
      # The exit status 2 means that there are changes.
      - name: Plan
        run: kapacitor-lab plan . --env "\${ENVIRONMENT%-plan}" --strict --markdown >> "$GITHUB_STEP_SUMMARY" || [ $? -eq 2 ]
        env:
          ENVIRONMENT: \${{ matrix.environment }}
${kapacitorLogin}
${influxLogin}
      # GitHub checks out a merge whose first parent is the base branch. Lost pages may be meant, so they only warn.
      - name: Backtest
        if: \${{ !cancelled() }}
        run: |
          if [ -z "$INFLUX_URL" ]; then
            echo '## No backtest, because the variable INFLUX_URL is not set' >> "$GITHUB_STEP_SUMMARY"
            exit 0
          fi
          base=$(mktemp -d)
          git worktree add --quiet --detach "$base" HEAD^
          kapacitor-lab backtest . --against "$base" --env "\${ENVIRONMENT%-plan}" --last 7d --markdown >> "$GITHUB_STEP_SUMMARY"
          if grep -q '^### Lost pages' "$GITHUB_STEP_SUMMARY"; then
            echo "::warning::In the last week, this change would have lost pages in \${ENVIRONMENT%-plan}. The summary lists them."
          fi
        env:
          ENVIRONMENT: \${{ matrix.environment }}
${influxLogin}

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
${checkoutStep}
${installSteps}
      - name: Apply
        run: kapacitor-lab apply . --env "$ENVIRONMENT" --strict --clear-alerts="\${CLEAR_ALERTS:-false}" --yes
        env:
          ENVIRONMENT: \${{ matrix.environment }}
          CLEAR_ALERTS: \${{ inputs.clear-alerts }}
${kapacitorLogin}
${influxLogin}
          ALERT_URL: \${{ secrets.ALERT_URL }}
`,
};
