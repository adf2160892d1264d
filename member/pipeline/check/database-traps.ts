/** A stream task gets only the points of its own databases, whatever `from()` asks for. */
import { FromNode } from '../nodes/from.ts';
import { warning, type Checked, type Finding } from './finding.ts';

export function* databaseTraps({ definition, options, spanOf }: Checked): Generator<Finding> {
  const read = definition.dbrps.length > 0 ? definition.dbrps : (options.dbrps ?? []);
  if (read.length === 0) return;
  for (const node of definition.nodes.filter((one) => one instanceof FromNode)) {
    const { database, retentionPolicy } = node;
    const ofDatabase = read.filter(({ db }) => database === '' || db === database);
    if (ofDatabase.some(({ rp }) => retentionPolicy === '' || rp === retentionPolicy)) continue;
    const wanted = [database || (read[0]?.db ?? ''), retentionPolicy || 'autogen'].map((name) => JSON.stringify(name));
    const places = read.map(({ db, rp }) => `${db}.${rp}`).join(' and ');
    const message = `No point gets through this from(), because the task reads only ${places}. Give the task dbrp ${wanted.join('.')}.`;
    yield { ...warning('unread-database', spanOf(node), message), asksFor: { db: database, rp: retentionPolicy } };
  }
}
