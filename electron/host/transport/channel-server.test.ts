import { expect, test } from 'vitest';
import { socketBridge } from '../../contract/client/socket-bridge.ts';
import { channelServer } from './channel-server.ts';
import { wireServer } from './wire-server.ts';

test('a subscription that crosses the end of a lab’s connection is made again, and is not refused', () => {
  const lab = wireServer({
    answer: () => Promise.resolve({ ok: true, value: null }),
    follow(stream, _parameter, listener) {
      listener(stream);
      return () => undefined;
    },
  });
  const hangUps = [];
  const server = channelServer(() => ({
    connect(send, hangUp) {
      hangUps.push(hangUp);
      return lab.connect(send, hangUp);
    },
  }));

  const toPage = [];
  const refused = [];
  const connection = server.connect((text) => toPage.push(text));
  const socket = { send: (text) => connection.receive(text) || refused.push(text) };
  const deliver = () => toPage.splice(0).forEach((data) => socket.onmessage({ data }));

  const retries = [];
  const links = socketBridge({ open: () => socket, later: (retry) => retries.push(retry) });
  socket.onopen();

  const heard = [];
  links.subscribe('lab', 'state', null, (notice) => heard.push(notice));
  hangUps[0]();
  links.subscribe('lab', 'project', null, (notice) => heard.push(notice));
  deliver();

  heard.length = 0;
  retries[0]();
  deliver();
  expect({ heard, refused }).toEqual({ heard: ['state', 'project'], refused: [] });
});
