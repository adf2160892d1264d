/** A tag or a message must not be able to clear the screen or fill the clipboard of somebody who reads it. */
import { expect, test } from '@playwright/test';
import { MemberApi } from '../member/daemon/testing/member-api.ts';
import { kapacitor, run, startLab } from './fixtures/lab-process.ts';

const hostile = 'a\x1b[2J\x9b1m\x07\x7fz';
const script = `stream|from().measurement('m').groupBy('h')|alert().id('{{ index .Tags "h" }}').crit(lambda: TRUE).topic('t')`;

test("no command passes on an alert's control characters, and JSON keeps their value", async () => {
  const lab = await startLab(['--members', '1']);
  try {
    const url = lab.ready.members[0]?.api ?? '';
    const api = new MemberApi(`${url}/kapacitor/v1`);
    await api.post('/alerts/topics/t/handlers', { id: 'h', kind: 'post', options: { url: `${lab.ready.inbox}/t/t` } });
    await api.define({ id: 'hostile', script });
    await api.write(`m,h=${hostile} v=1`);
    const inbox = (...words: string[]) => run('lab/kapacitor-lab.js', ['inbox', ...words, '--dir', lab.dir]);
    const printed = [await inbox('wait', 'topic=t'), await inbox('list', 'topic=t', '--json')];
    for (const line of ['show-topic t', 'firing', 'firing -json', 'history -topic t', `ack t no${hostile}`])
      printed.push(await kapacitor(url, ...line.split(' ')));
    for (const { stdout, stderr } of printed) {
      expect(stdout + stderr).toContain(String.raw`a\u001b[2J\u009b1m\u0007\u007fz`);
      expect((stdout + stderr).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
    }
    const { stdout } = await kapacitor(url, 'firing', '-json', 'hostile');
    expect(JSON.parse(stdout).alerts).toMatchObject([{ id: hostile }]);
  } finally {
    await lab.stop();
  }
});
