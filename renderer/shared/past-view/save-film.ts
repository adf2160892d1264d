import { Film as FilmIcon } from 'lucide-react';
import type { SharedMoment } from '../../../electron/contract/film.ts';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { savedFilm } from '../../state/replay/film-file.ts';
import { clock } from '../../state/selectors/words.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import { download } from '../files/download.ts';
import { presentHost, useLab } from '../app/lab-context.tsx';
import { session } from '../app/session.ts';

/**
 * Saves the lab's last hour as a film (`.kapfilm`). If `isMomentShared` is true, the file opens at the time
 * currently shown.
 */
export function useFilmSaver(): (isMomentShared?: boolean) => Promise<void> {
  const { bridge, feed } = useLab();
  return async (isMomentShared = false) => {
    const { name } = presentHost(feed.live.getState()).lab.plan;
    const moment = isMomentShared ? momentNow(feed.replay.moment.getState().at ?? wallNow()) : null;
    const saved = await savedFilm({ kind: 'film', format: 1, name, moment }, await wholeFilm(bridge));
    if (!saved.ok) {
      showNote({ title: 'Could not save the history.', text: saved.error, icon: FilmIcon, tone: 'bad' });
      return;
    }
    const { file, without } = saved.value;
    const fileName = `${name} ${clock(moment?.at ?? wallNow()).replaceAll(':', '-')}.kapfilm`;
    const size = `${(file.size / 1_000_000).toFixed(1)} MB`;
    const text = `${size}${without === null ? '' : `, without ${without}`}. You can open it in Kapacitor Lab on any computer.`;
    download(fileName, file, { text, icon: FilmIcon });
  };
}

function momentNow(at: number): SharedMoment {
  const { screen, alertKey, selection } = session.getState();
  return { at, screen, alertKey, selection };
}

/** Everything in the lab's journal from the last hour. */
function wholeFilm(bridge: LabBridge): Promise<string> {
  return new Promise((resolve) => {
    let texts: string[] = [];
    const stop = bridge.subscribe('film', null, (text) => {
      // After a reconnect, the film is resent from the beginning.
      if (text.includes('"kind":"past"}\n')) texts = [];
      texts.push(text);
      if (!text.includes('"kind":"now"}\n')) return;
      stop();
      resolve(texts.join(''));
    });
  });
}
