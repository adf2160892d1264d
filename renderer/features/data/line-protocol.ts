/** Editor support for line protocol: syntax highlighting, wavy underlines for errors, and a starter example. */
import { StreamLanguage } from '@codemirror/language';
import { Prec, type Extension } from '@codemirror/state';
import { keymap, placeholder } from '@codemirror/view';
import { problems } from '../../ui/editor/problems.ts';
import { checkLines } from './check-lines.ts';

interface Place {
  /** The part of the line that is being read. A line has the form `measurement,tags fields time`. */
  part: 'measurement' | 'tags' | 'fields' | 'time';
  isValue: boolean;
}

const atStart = (): Place => ({ part: 'measurement', isValue: false });

const language = StreamLanguage.define<Place>({
  name: 'line protocol',
  startState: atStart,
  token(stream, place) {
    if (stream.sol()) Object.assign(place, atStart());
    if (stream.sol() && stream.match(/^\s*#.*/)) return 'comment';
    if (stream.eatSpace()) {
      place.part = place.part === 'fields' || place.part === 'time' ? 'time' : 'fields';
      place.isValue = false;
      return null;
    }
    if (stream.eat(',')) {
      if (place.part === 'measurement') place.part = 'tags';
      place.isValue = false;
      return 'punctuation';
    }
    if (stream.eat('=')) {
      place.isValue = true;
      return 'operator';
    }
    const isText = stream.match(/^"(?:[^"\\]|\\.)*"?/) !== null;
    if (!isText && stream.match(/^(?:\\.|[^\\,=\s])+/) === null) stream.next();
    if (place.part === 'measurement') return 'keyword';
    if (place.part === 'time') return 'number';
    if (!place.isValue) return 'propertyName';
    return isText || place.part === 'tags' ? 'string' : 'number';
  },
});

const example = 'cpu,host=web-07,cpu=cpu-total usage_idle=6.1,usage_user=91.0';

const mistakes = problems((text) =>
  checkLines(text).flatMap(({ start, problem }) =>
    problem === null ? [] : [{ from: start + problem.from, to: start + problem.to, message: problem.title }],
  ),
);

export const lineProtocol: Extension = [
  language,
  mistakes,
  placeholder(`${example}  (press Tab to insert it)`),
  Prec.highest(
    keymap.of([
      {
        key: 'Tab',
        run(view) {
          if (view.state.doc.length > 0) return false;
          view.dispatch({ changes: { from: 0, insert: example }, selection: { anchor: example.length } });
          return true;
        },
      },
    ]),
  ),
];
