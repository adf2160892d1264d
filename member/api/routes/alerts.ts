/** The routes for what is firing, what keeps it quiet, and what has happened (http-api.md#firing). An original has none. */
import { z } from 'zod';
import { firingList } from '../firing.ts';
import { historySummary } from '../history-summary.ts';
import { historyPage } from '../history.ts';
import {
  acknowledgementsPath,
  firingPath,
  historyPath,
  segmentOf,
  sendAgainPath,
  silencesPath,
  summaryPath,
} from '../paths.ts';
import { acknowledgementList, savedSilence, silenceList, type SilenceRequest } from '../silences.ts';
import { answeredWith, change, read, withQuery, type QueryParameters } from './route.ts';

export const listFiring = read(firingPath, firingList);

export const listSilences = read(silencesPath, silenceList);
export const createSilence = (silence: SilenceRequest) =>
  answeredWith(savedSilence, change('POST', silencesPath, silence));

export function endSilence(id: string, author?: string) {
  return change('DELETE', withQuery(`${silencesPath}/${segmentOf(id)}`, { author }));
}

interface Acknowledgement {
  readonly alerts: readonly { readonly topic: string; readonly id: string }[];
  readonly author: string;
  /** A duration such as `2h`, after which it expires. */
  readonly for?: string | undefined;
}

export function acknowledge(acknowledgement: Acknowledgement) {
  return answeredWith(acknowledgementList, change('POST', acknowledgementsPath, acknowledgement));
}

export function endAcknowledgement(id: string, author?: string) {
  return change('DELETE', withQuery(`${acknowledgementsPath}/${segmentOf(id)}`, { author }));
}

export const getHistory = (filters: QueryParameters) => read(historyPath, historyPage, filters);
export const getHistorySummary = (filters: QueryParameters) => read(summaryPath, historySummary, filters);

interface Resend {
  readonly topic: string;
  readonly handler: string;
  readonly author?: string;
}

export const resendResult = z.object({
  queued: z.array(z.unknown()),
  skipped: z.array(z.object({ reason: z.string() })),
});

/** Sends one alert to one handler again. */
export const sendAgain = (resend: Resend & { readonly id: string }) => change('POST', sendAgainPath, resend);

/** Sends every alert again that the handler has refused. */
export function sendRefusedAgain(resend: Resend) {
  return answeredWith(resendResult, change('POST', sendAgainPath, { ...resend, refused: true }));
}
