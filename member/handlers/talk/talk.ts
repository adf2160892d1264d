/** `talk`: sends a message to the Talk chat service. Any options set on the handler are ignored, as in 1.5.4. */
import { secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost } from '../http-request.ts';
import * as script from '../script.ts';
import { serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { errorIn } from '../web-answer.ts';

export const talk = alertService({
  kind: 'talk',
  role: 'chat',
  section: serviceSection({
    url: secret('The webhook of the Talk channel.', '', urlWhenEnabled),
    author_name: text('The name of the sender.'),
  }),
  address: ['url'],
  example: { url: 'https://talk.example.com/v2/services/webhook/example' },
  options: {},
  ignoresOptions: true,
  needs: [{ what: 'URL', setting: 'url', form: 'url' }],
  form: { title: 'Talk', labels: {} },
  script: {
    name: 'talk',
    goType: '*pipeline.TalkHandler',
    help: { talk: ['Sends a message to Talk.', '.talk()'] },
    create: script.withoutArguments,
    properties: {},
  },
  prepare: (_options) =>
    ok((event, { url, author_name: authorName }) =>
      ok(
        jsonPost(
          url,
          JSON.stringify({ authorName, title: event.id, text: fullMessage(event), redirectUrl: event.link }),
        ),
      ),
    ),
  testOptions: () => ({ title: 'testTitle', text: 'test talk text' }),
  testNames: { title: 'id', text: 'message' },
  refusalIn: errorIn,
});
