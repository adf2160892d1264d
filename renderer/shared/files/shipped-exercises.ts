/** The exercises that come with the app, in the order of the course. */
import type { ClusterTabs } from '../app/cluster-tabs.ts';
import { openProfileFile } from './open-file.ts';

const files = import.meta.glob<string>('../../../resources/exercises/*.kaplab', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const shippedExercises = Object.entries(files).map(([path, text]) => ({
  // A YAML parser would slow down the app's start.
  title: /^ {2}title: (.*)$/m.exec(text)?.[1] ?? path,
  assignment: /^ {2}assignment: >-((?:[\r\n]+ {4}.*)+)/m.exec(text)?.[1]?.trim().replace(/\s+/g, ' ') ?? '',
  /** Opens it as a new lab. */
  open: (tabs: ClusterTabs) => openProfileFile(tabs, new File([text], path.replace(/^.*\/\d+-/, ''))),
}));
