/** The database, measurement, field and tag names that a script can use, taken from the lab's latest data. */
import { useMemo } from 'react';
import type { StoredMeasurement } from '../../../../electron/contract/requests.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { namesIn, noNames, type DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import type { Question } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';
import { useStoredMeasurements } from './use-stored-measurements.ts';

const secondsBack = 60;

const recentNames: Question<DataNames> = {
  key: ['recent-names'],
  afterChange: 'never',
  async read({ target }) {
    const answer = await target.request('data.recent', { seconds: secondsBack });
    return answer.ok ? ok(namesIn(answer.value.writes)) : answer;
  },
};

/**
 * The names (measurements, fields, tags) found in the data written in the last minute, for the editor's completion.
 * They are fetched only once, because they rarely change while a script is being edited.
 */
export function useDataNames({ readsInflux = true } = {}): DataNames {
  const { bridge } = useLab();
  const isLab = useIsLab();

  // A connection takes the names from its InfluxDB (`stored`), and a lab from its recent writes.
  const { stored } = useStoredMeasurements({ isEnabled: readsInflux, ruleMeasurements: [] });
  // If the request fails, the editor's autocomplete offers only TICKscript's built-in names.
  const labNames = useQuestion(bridge, isLab ? recentNames : null).value ?? noNames;

  return useMemo(() => (stored === null ? labNames : storedNames(stored)), [labNames, stored]);
}

function storedNames(stored: readonly StoredMeasurement[]): DataNames {
  return {
    databases: [...new Set(stored.map(({ db }) => db))],
    retentionPolicies: [...new Set(stored.map(({ rp }) => rp))],
    measurements: stored.map(({ name, fields, tags }) => ({
      name,
      fields: fields.map((field) => field.name),
      types: new Map(fields.map((field) => [field.name, field.type])),
      tags: tags.map((tag) => ({ name: tag, values: [] })),
    })),
  };
}
