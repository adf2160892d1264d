/**
 * The eight questions that the tasks of one member ask those of another. All travel in the one call `Tasks/Opinions`, and
 * only this file knows in which of its fields.
 */
import type { CopyName, CopyOffer, PageQuestion } from '../../alerts/publishing/copy-messages.ts';
import type {
  Arrival,
  GroupsQuestion,
  Opinion,
  OpinionsAnswer,
  OpinionsRequest,
  Question,
  RunSpan,
  Source,
  WatchedGroup,
  WritesAnswer,
  WritesQuestion,
} from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';

/** Pass one to `askOne` or `askAll`. */
export interface PeerQuestion<Answer> {
  readonly request: OpinionsRequest;
  readonly read: (answer: OpinionsAnswer) => Answer;
}

function peerQuestion<Answer>(
  fields: Partial<OpinionsRequest>,
  read: (answer: OpinionsAnswer) => Answer,
): PeerQuestion<Answer> {
  return { request: { kind: 'opinions', questions: [], sources: [], ...fields }, read };
}

/** How the member judges each of these groups, in the same order (rule D33). */
export function getOpinions(questions: readonly Question[]): PeerQuestion<readonly Opinion[]> {
  return peerQuestion({ questions }, ({ opinions }) => opinions);
}

/** When the member last got points from each source, in the same order (rule D33). */
export function getArrivals(sources: readonly Source[]): PeerQuestion<readonly Arrival[]> {
  return peerQuestion({ sources }, ({ arrivals }) => arrivals);
}

/** How long ago each task last had data, in the same order. Null if it has had none. */
export function getInputAges(tasks: readonly string[]): PeerQuestion<readonly (Millis | null)[]> {
  // A task travels as the retention policy of a database without a name.
  const sources = tasks.map((task) => ({ db: '', rp: task }));
  return peerQuestion({ sources }, ({ arrivals }) => arrivals.map(({ agoMs }) => (agoMs >= 0 ? agoMs : null)));
}

/** One page of the groups that a deadman watches. Empty after the last one. */
export function getWatchedGroups(groupsOf: GroupsQuestion): PeerQuestion<readonly WatchedGroup[]> {
  return peerQuestion({ groupsOf }, ({ groups = [] }) => groups);
}

/** Which of these window results the member writes whole (rule D32). Null if it can't say. */
export function getWholeWrites(writes: WritesQuestion): PeerQuestion<WritesAnswer | null> {
  return peerQuestion({ writes }, (answer) => answer.writes ?? null);
}

/** The runs of these batch tasks that InfluxDB has answered (rule D47). */
export function getBatchRuns(tasks: readonly string[]): PeerQuestion<readonly RunSpan[]> {
  return peerQuestion({ runsOf: tasks }, ({ runs = [] }) => runs);
}

/** What the member can give of each task's state, in the same order (rule D49). */
export function getCopyOffers(offersOf: readonly CopyName[]): PeerQuestion<readonly CopyOffer[]> {
  return peerQuestion({ offersOf }, ({ offers = [] }) => offers);
}

/** One page of a task's state (rule D49). Empty if the member can't give it now. */
export function getCopyPage(pageOf: PageQuestion): PeerQuestion<string> {
  return peerQuestion({ pageOf }, ({ page = '' }) => page);
}

/** This member's side: one function for each question. */
export interface Answerers {
  opinion(question: Question): Opinion;
  arrival(source: Source): Arrival;
  inputAgeMs(task: string): Millis | null;
  watchedGroups(question: GroupsQuestion): readonly WatchedGroup[];
  wholeWrites(question: WritesQuestion): WritesAnswer | null;
  batchRuns(tasks: readonly string[]): readonly RunSpan[];
  copyOffer(name: CopyName): CopyOffer;
  copyPage(question: PageQuestion): string;
}

/** Fills every field of the answer, so a new one does not compile until it has a line here. */
export function answerQuestions(request: OpinionsRequest, answerers: Answerers): Required<OpinionsAnswer> {
  const { questions, sources, groupsOf, writes, runsOf = [], offersOf = [], pageOf } = request;
  const answerSource = (source: Source): Arrival =>
    source.db === '' ? { agoMs: answerers.inputAgeMs(source.rp) ?? -1 } : answerers.arrival(source);

  return {
    kind: 'opinions',
    opinions: questions.map((question) => answerers.opinion(question)),
    arrivals: sources.map(answerSource),
    writes: writes ? answerers.wholeWrites(writes) : null,
    groups: groupsOf ? answerers.watchedGroups(groupsOf) : [],
    runs: answerers.batchRuns(runsOf),
    offers: offersOf.map((name) => answerers.copyOffer(name)),
    page: pageOf ? answerers.copyPage(pageOf) : '',
  };
}
