/** What happens in a lab and what has happened: its journal, logs and observations. */
import type { ScenarioResult } from '../contract/state.ts';
import type { LogLine } from '../contract/notices.ts';
import { labFiles } from './storage/lab-files.ts';
import type { InboxDelivery } from '../watch/alert-log.ts';
import type { Noticed } from '../watch/cluster-watch.ts';
import { logLine } from '../watch/log-level.ts';
import type { KeptLine } from './processes/log-file.ts';
import type { FilmListeners } from './storage/film.ts';
import { type Past, readPast } from './storage/past.ts';
import type { LabCore } from './lab-core.ts';

export class LabActivity {
  private readonly lab: LabCore;
  /** Those who follow the journal and the logs. It is public, because a film adds its own listeners. */
  readonly listeners: FilmListeners = { journal: new Set(), log: new Set() };
  private readonly observationListeners = new Set<(noticed: readonly Noticed[]) => void>();
  private readonly deliveryListeners = new Set<(delivery: InboxDelivery) => void>();

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  /** Reads what happened in this lab's earlier runs from the journal. */
  past(): Promise<Past> {
    return readPast(labFiles.journal(this.lab.plan.dir));
  }

  /** One process's most recent log lines, oldest first. */
  recentLog(name: string): readonly KeptLine[] {
    return this.lab.running?.context.supervisor.recentLog(name) ?? [];
  }

  /** Follows one member's log, or all members' logs with `*`. Begins with the recent lines, oldest first. */
  followLog(member: string, listener: (line: LogLine) => void): () => void {
    const wants = (name: string): boolean => member === '*' || member === name;

    const names = [...this.lab.plan.members.map(({ name }) => name), 'influxd'].filter(wants);
    const recent = names.flatMap((name) => this.recentLog(name).map((line) => logLine(name, line)));
    for (const line of recent.sort((a, b) => a.at - b.at)) listener(line);

    const filtered = (line: LogLine): void => {
      if (wants(line.member)) listener(line);
    };
    this.listeners.log.add(filtered);
    return () => this.listeners.log.delete(filtered);
  }

  followObservations(listener: (noticed: readonly Noticed[]) => void): () => void {
    this.observationListeners.add(listener);
    return () => this.observationListeners.delete(listener);
  }

  /** Follows the alerts that the inbox accepts. */
  followDeliveries(listener: (delivery: InboxDelivery) => void): () => void {
    this.deliveryListeners.add(listener);
    return () => this.deliveryListeners.delete(listener);
  }

  scenarioEnded(name: string, result: ScenarioResult): void {
    const value = this.lab.store.state.scenarios.map((one) => (one.name === name ? { ...one, last: result } : one));
    this.lab.store.change({ part: 'scenarios', value });
    this.lab.running?.context.journal.write({ kind: 'scenario', name, result });
  }

  // The running lab calls the following methods, which pass each event on to its listeners.

  logged(name: string, line: KeptLine): void {
    const shown = logLine(name, line);
    for (const listener of this.listeners.log) listener(shown);
  }

  noticed(noticed: readonly Noticed[]): void {
    for (const listener of this.observationListeners) listener(noticed);
  }

  delivered(delivery: InboxDelivery): void {
    for (const listener of this.deliveryListeners) listener(delivery);
  }

  journaled(line: string): void {
    for (const listener of this.listeners.journal) listener(line);
  }
}
