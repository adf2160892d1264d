import { ApiClient } from '../../../member/api/client.ts';
import type { ApiRequest } from '../../../member/api/routes/route.ts';
import { ok } from '../../../member/base/errors/result.ts';

/** A real client without a server. `answer` gives the JSON of a success, or the status of a failure. */
export function stubClient(answer: (request: ApiRequest) => object | number): ApiClient {
  return new ApiClient('http://stub', async (request) => {
    const response = answer(request);
    if (typeof response === 'number') return ok({ status: response, body: '' });

    return ok({ status: 200, body: JSON.stringify(response) });
  });
}
