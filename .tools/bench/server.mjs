// A server under test, and a minimal keep-alive HTTP/1.1 client that takes little CPU away from it.
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import net from 'node:net';
import { join, posix } from 'node:path';
import { now, sleep } from './clock.mjs';

class Conn {
  constructor(host, port) {
    this.host = host;
    this.port = port;
    this.waiting = null;
    this.buf = Buffer.alloc(0);
  }
  open() {
    return new Promise((ok, bad) => {
      this.sock = net.connect({ host: this.host, port: this.port, noDelay: true }, ok);
      this.sock.on('error', (e) => {
        bad(e);
        this.fail(e);
      });
      this.sock.on('close', () => this.fail(new Error('connection closed')));
      this.sock.on('data', (d) => {
        this.buf = this.buf.length ? Buffer.concat([this.buf, d]) : d;
        this.parse();
      });
    });
  }
  fail(e) {
    const w = this.waiting;
    this.waiting = null;
    w?.bad(e);
  }
  send(head, body) {
    return new Promise((ok, bad) => {
      this.waiting = { ok, bad };
      if (body) {
        this.sock.cork();
        this.sock.write(head);
        this.sock.write(body);
        this.sock.uncork();
      } else this.sock.write(head);
    });
  }
  parse() {
    const end = this.buf.indexOf('\r\n\r\n');
    if (end < 0) return;
    const head = this.buf.toString('latin1', 0, end);
    const status = Number(head.slice(9, 12));
    let body = Buffer.alloc(0);
    let used = end + 4;
    if (status !== 204 && status !== 304) {
      const cl = /\r\ncontent-length:\s*(\d+)/i.exec(head);
      if (cl) {
        const n = Number(cl[1]);
        if (this.buf.length < used + n) return;
        body = this.buf.subarray(used, used + n);
        used += n;
      } else if (/\r\ntransfer-encoding:\s*chunked/i.test(head)) {
        const parts = [];
        for (;;) {
          const e = this.buf.indexOf('\r\n', used);
          if (e < 0) return;
          const n = parseInt(this.buf.toString('latin1', used, e), 16);
          if (this.buf.length < e + 4 + n) return;
          parts.push(this.buf.subarray(e + 2, e + 2 + n));
          used = e + 4 + n;
          if (n === 0) break;
        }
        body = Buffer.concat(parts);
      }
    }
    this.buf = this.buf.subarray(used);
    const w = this.waiting;
    this.waiting = null;
    w?.ok({ status, body });
  }
  close() {
    this.sock?.removeAllListeners('close');
    this.sock?.destroy();
  }
}

export class Server {
  constructor(label, spec, cmd) {
    const eq = spec.indexOf('=');
    if (eq < 1) throw new Error(`--${label} wants NAME=URL[,pid=N]`);
    this.label = label;
    this.name = spec.slice(0, eq);
    const [url, ...rest] = spec.slice(eq + 1).split(',');
    const u = new URL(url);
    this.host = u.hostname;
    this.port = Number(u.port || 9092);
    this.base = `${u.pathname.replace(/\/$/, '')}/kapacitor/v1`;
    this.cmd = cmd;
    this.senders = new Map();
    for (const r of rest) if (r.startsWith('pid=')) this.pid = Number(r.slice(4));
  }
  head(method, path, len, headers = {}) {
    const more = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    return Buffer.from(
      `${method} ${posix.join(this.base, path)} HTTP/1.1\r\nHost: ${this.host}:${this.port}\r\n${more.join('')}${len === undefined ? '' : `Content-Type: ${path.startsWith('/write') ? 'text/plain' : 'application/json'}\r\nContent-Length: ${len}\r\n`}\r\n`,
      'latin1',
    );
  }
  async conn() {
    const c = new Conn(this.host, this.port);
    await c.open();
    return c;
  }
  /** Each host of a fleet has a connection of its own, until `closeSenders`. */
  async connOf(sender) {
    if (!this.senders.has(sender)) this.senders.set(sender, await this.conn());
    return this.senders.get(sender);
  }
  closeSenders() {
    for (const c of this.senders.values()) c.close();
    this.senders.clear();
  }
  async api(method, path, body) {
    for (let attempt = 0; ; attempt++) {
      if (!this.ctl || this.ctl.sock.destroyed) {
        this.ctl = await this.conn();
      }
      const b = body === undefined ? undefined : Buffer.from(JSON.stringify(body));
      try {
        const r = await this.ctl.send(this.head(method, path, b?.length), b);
        const text = r.body.toString('utf8');
        let json;
        try {
          json = JSON.parse(text);
        } catch {
          json = text;
        }
        return { status: r.status, json };
      } catch (e) {
        this.ctl.close();
        this.ctl = null;
        if (attempt || method === 'POST') throw e;
      }
    }
  }
  async ping() {
    try {
      const c = await this.conn();
      const r = await c.send(this.head('GET', '/ping'));
      c.close();
      return r.status >= 200 && r.status < 300;
    } catch {
      return false;
    }
  }
  async start(dir) {
    // returns ms until the first 2xx on /ping
    const log = openSync(join(dir, 'server.log'), 'a');
    const t = now();
    this.child = spawn('/bin/sh', ['-c', `exec env ${this.cmd.replaceAll('{dir}', dir)}`], {
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.pid = this.child.pid;
    let gone = null;
    this.exited = new Promise((r) =>
      this.child.once('exit', (code, sig) => {
        gone = code ?? sig;
        r(now());
      }),
    );
    for (;;) {
      if (await this.ping()) return now() - t;
      if (gone !== null) throw new Error(`${this.name} exited (${String(gone)}); see ${join(dir, 'server.log')}`);
      if (now() - t > 60000) throw new Error(`${this.name} did not answer /ping within 60 s`);
      await sleep(2);
    }
  }
  async stop() {
    // returns ms from SIGTERM to exit
    this.ctl?.close();
    this.ctl = null;
    if (!this.child) return NaN;
    const t = now();
    this.child.kill('SIGTERM');
    const hard = setTimeout(() => this.child?.kill('SIGKILL'), 60000);
    const end = await this.exited;
    clearTimeout(hard);
    this.child = null;
    this.pid = undefined;
    return end - t;
  }
}
