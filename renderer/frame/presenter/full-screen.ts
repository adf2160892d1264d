/** Gives a presentation the whole screen, and keeps that screen on. */
import { useEffect } from 'react';
import { session } from '../../shared/app/session.ts';

/** Fills the screen while presenting. A window that the user had already put in full screen stays as it is. */
export function useFullScreen(): void {
  useEffect(() => {
    const { desktop } = window;
    if (desktop === undefined) return document.fullscreenEnabled ? enterBrowserFullScreen() : undefined;

    desktop.setFullScreen(true);
    return () => desktop.setFullScreen(false);
  }, []);
}

/** Returns the function that leaves full screen again. */
function enterBrowserFullScreen(): () => void {
  // Escape should close a menu, and not end full screen, so the page takes the key where the browser allows it.
  // Holding the key down still ends full screen.
  const { keyboard } = navigator as { readonly keyboard?: { lock(keys: readonly string[]): Promise<void> } };
  keyboard?.lock(['Escape']).catch(() => undefined);

  // A browser refuses this unless the user has just clicked or typed. The slides then fill the window instead.
  const entering = document.documentElement.requestFullscreen().then(
    () => true,
    () => false,
  );

  const leave = async (): Promise<void> => {
    const hasEntered = await entering;
    const isStillFull = hasEntered && document.fullscreenElement !== null;

    // A presentation that has only been remounted keeps the full screen.
    const hasEnded = !session.getState().isPresenting;
    if (isStillFull && hasEnded) await document.exitFullscreen();
  };

  return () => void leave();
}

/** Keeps the screen on in a browser. The desktop app does that while its window fills the screen. */
export function useWakeLock(): void {
  useEffect(() => {
    if (window.desktop !== undefined || !('wakeLock' in navigator)) return undefined;

    // A browser drops the lock whenever the page is hidden. It may also refuse it, for example on a low battery.
    const requestLock = (): Promise<WakeLockSentinel | null> => navigator.wakeLock.request('screen').catch(() => null);
    let lock = requestLock();

    const renew = (): void => {
      lock = requestLock();
    };

    document.addEventListener('visibilitychange', renew);

    return () => {
      document.removeEventListener('visibilitychange', renew);
      void lock.then((granted) => granted?.release());
    };
  }, []);
}
