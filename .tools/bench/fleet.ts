/** A fleet of healthy hosts and the ready-made rules, for the benchmark and the long run. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { hostMark, reportLines } from './telegraf-report.ts';

export interface FleetOptions {
  readonly isFull: boolean;
  /** A subscription passes on each of Telegraf's writes by itself, unzipped. */
  readonly writer: 'telegraf' | 'subscription';
  readonly random: () => number;
}

export interface Rule {
  readonly id: string;
  /** Has no `dbrp` line. */
  readonly script: string;
  /** How many points it reads from each report. */
  readonly points: number;
}

/** Making a report costs more than a member needs to read it, so hosts share this many sets of values. */
const variants = 16;

export class Fleet {
  readonly intervalSeconds = 10;
  readonly headers: Readonly<Record<string, string>>;
  private readonly options: FleetOptions;
  /** The measurement of each line of a report. */
  readonly measurements: readonly string[];

  constructor(options: FleetOptions) {
    this.options = options;
    this.measurements = reportLines(options.isFull, 0, options.random).map((line) => line.slice(0, line.indexOf(',')));
    this.headers =
      options.writer === 'telegraf'
        ? { 'User-Agent': 'Telegraf/1.39.3 Go/1.26.0', 'Content-Encoding': 'gzip' }
        : { 'User-Agent': 'InfluxDBClient' };
  }

  /** Returns a function that makes each host's request body for this time. */
  round(seconds: number): (host: number) => Buffer {
    const { isFull, writer, random } = this.options;
    const texts = Array.from({ length: variants }, () => reportLines(isFull, seconds, random).join('').split(hostMark));
    return (host) => {
      const body = Buffer.from(texts[host % variants]?.join(String(host).padStart(5, '0')) ?? '', 'latin1');
      return writer === 'telegraf' ? gzipSync(body) : body;
    };
  }

  rules(folder: string): Rule[] {
    return readdirSync(folder)
      .filter((file) => file.endsWith('.tick'))
      .map((file) => {
        const script = readFileSync(join(folder, file), 'utf8').replace(/^dbrp .*$/m, '');
        const points = this.measurements.filter((name) => script.includes(`.measurement('${name}')`)).length;
        return { id: basename(file, '.tick'), script, points };
      });
  }
}
