/**
 * Decides which notes of the history a search is about, by topic, alert ID, task and tags. That is plain matching for a
 * change. A silence has patterns itself, so the search's patterns are compared with those.
 */
import { compileMatch, type Match, type Matched } from '../matchers/matching.ts';
import { unpackMatch } from '../matchers/packed-match.ts';
import { tagTermsOf } from '../matchers/tag-terms.ts';
import { isAboutSilence, type Note } from '../model/notes.ts';

export function noteFilter(match: Match): (note: Note) => boolean {
  const isWanted = compileMatch(match);
  return (note) => {
    if (note.kind === 'change')
      return isWanted({ topic: note.topic, id: note.event, task: note.task, tags: note.tags });
    return isAboutSilence(note) ? concerns(unpackMatch(note.match), match) : isWanted(note.match);
  };
}

/** A silence concerns a search if they name some of the same fields, and agree on all of those. */
function concerns(silence: Match, search: Match): boolean {
  const agree = (field: 'topic' | 'id' | 'task'): readonly boolean[] => {
    const covers = (a: Match, b: Match): boolean =>
      compileMatch({ ...anything, id: a[field] })({ ...anything, id: b[field] });
    return silence[field] === '' || search[field] === '' ? [] : [covers(silence, search) || covers(search, silence)];
  };

  const namesOf = (one: Match): ReadonlySet<string> => new Set(tagTermsOf(one).map(([name]) => name));
  const shared = [...namesOf(search)].filter((name) => namesOf(silence).has(name));
  const answers = [
    ...(['topic', 'id', 'task'] as const).flatMap(agree),
    ...shared.map((name) => coversTag(silence, search, name) || coversTag(search, silence, name)),
  ];

  const isUnfiltered = search.topic + search.id + search.task === '' && namesOf(search).size === 0;
  return isUnfiltered || (answers.length > 0 && answers.every(Boolean));
}

const anything: Matched = { topic: '', id: '', task: '', tags: {} };

/** Whether `wide` matches one of the values that `narrow` gives for this tag. */
function coversTag(wide: Match, narrow: Match, name: string): boolean {
  const only = <Value>(all: Readonly<Record<string, Value>> = {}): Record<string, Value> =>
    Object.fromEntries(Object.entries(all).filter(([other]) => other === name));
  const lists = { 'tags-in': only(wide['tags-in']), 'tags-not-in': only(wide['tags-not-in']) };
  const matches = compileMatch({ ...anything, tags: only(wide.tags), ...lists });

  return tagTermsOf(narrow).some(
    ([other, operator, value]) =>
      other === name && operator === '=' && matches({ ...anything, tags: { [name]: value } }),
  );
}
