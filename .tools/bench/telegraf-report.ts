/**
 * What Telegraf reports for one healthy host. As in a recording of Telegraf 1.39, tags are sorted, fields come in a
 * changing order, and floats have all their digits.
 */
type Random = () => number;
type Point = readonly [name: string, tags: Readonly<Record<string, string>>, ...fields: string[]];

/** Stands for the host's number, so that one text serves many hosts. */
export const hostMark = '§';
const host = `web-${hostMark}.example.net`;
const bootSeconds = 1_690_000_000;
const unitCount = 100;
const containerCount = 10;

const words = (text: string): string[] => text.split(' ');
const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index));

/** Each function takes field names, and returns those fields. Both are separated by spaces. */
function fieldMakers(seconds: number, random: Random) {
  const each = (names: string, value: (index: number) => string | number): string =>
    words(names)
      .map((name, index) => `${name}=${value(index)}`)
      .join(' ');
  return {
    floats: (names: string, least: number, span: number) => each(names, () => least + span * random()),
    sizes: (names: string, most = 1e9) =>
      each(names, (index) => `${index % 4 === 3 ? 0 : Math.floor(most * random())}i`),
    counters: (names: string) => each(names, (index) => `${(seconds - bootSeconds) * (1 + 131 * index)}i`),
    fixed: (names: string, value: string) => each(names, () => value),
  };
}

type Makers = ReturnType<typeof fieldMakers>;

const memorySizes =
  'active available buffered cached commit_limit committed_as dirty free high_free high_total huge_page_size ' +
  'huge_pages_free huge_pages_total inactive low_free low_total mapped page_tables shared slab sreclaimable sunreclaim ' +
  'swap_cached swap_free swap_total total used vmalloc_chunk vmalloc_total vmalloc_used write_back write_back_tmp';

function defaultInputs({ floats, sizes, counters, fixed }: Makers): Point[] {
  return [
    ...[...times(8, (index) => `cpu${index}`), 'cpu-total'].map((cpu): Point => [
      'cpu',
      { cpu },
      floats('usage_idle', 60, 30),
      floats('usage_user usage_system usage_iowait usage_softirq', 0.1, 9),
      fixed('usage_nice usage_irq usage_steal usage_guest usage_guest_nice', '0'),
    ]),
    ...words('/ /boot /var /data').map((path, index): Point => [
      'disk',
      { device: `sda${index + 1}`, fstype: 'ext4', mode: 'rw', path },
      sizes('total free used', 1e11),
      floats('used_percent inodes_used_percent', 40, 0.01),
      'inodes_total=6000000i inodes_used=2400000i inodes_free=3600000i',
    ]),
    ...words('sda sda1 sda2 sda3 sda4 dm-0').map((name): Point => [
      'diskio',
      { name },
      counters('reads writes read_bytes write_bytes read_time write_time io_time weighted_io_time'),
      fixed('merged_reads merged_writes iops_in_progress', '0i'),
      floats('io_util io_await io_svctm', 0.1, 2),
    ]),
    [
      'kernel',
      {},
      counters('context_switches interrupts processes_forked'),
      `boot_time=${bootSeconds}i entropy_avail=256i`,
    ],
    ['mem', {}, floats('available_percent used_percent', 45, 5), sizes(memorySizes)],
    [
      'processes',
      {},
      sizes('blocked dead idle paging running sleeping stopped total total_threads unknown zombies', 300),
    ],
    ['swap', {}, sizes('total used free'), floats('used_percent', 2, 1)],
    ['swap', {}, counters('in out')],
    ['system', {}, 'load1=1.52 load5=1.3 load15=0.98 n_cpus=8i n_users=1i n_unique_users=1i'],
    ['system', {}, counters('uptime')],
    ['system', {}, 'uptime_format="115 days, 17:46"'],
  ];
}

function container({ floats, sizes, counters, fixed }: Makers, index: number): Point[] {
  const id = `container_id="${index}${hostMark}${'3fa9c1e07b'.repeat(6).slice(2)}"`;
  const tags = {
    container_image: `registry.example.net/app${index}`,
    container_name: `app${index}-${hostMark}`,
    container_status: 'running',
    container_version: '1.4.2',
    engine_host: host,
    server_version: '27.3.1',
  };
  const nanoseconds = `${bootSeconds}123456789i`;
  return [
    [
      'docker_container_cpu',
      { ...tags, cpu: 'cpu-total' },
      id,
      floats('usage_percent', 0.1, 20),
      fixed('usage_system', nanoseconds),
      counters('usage_total usage_in_usermode usage_in_kernelmode'),
      fixed('throttling_periods throttling_throttled_periods throttling_throttled_time', '0i'),
    ],
    [
      'docker_container_mem',
      tags,
      id,
      floats('usage_percent', 1, 20),
      sizes('active_anon active_file inactive_anon inactive_file limit max_usage pgfault pgmajfault unevictable usage'),
    ],
    [
      'docker_container_net',
      { ...tags, network: 'total' },
      id,
      counters('rx_bytes rx_packets tx_bytes tx_packets'),
      fixed('rx_dropped rx_errors tx_dropped tx_errors', '0i'),
    ],
    [
      'docker_container_blkio',
      { ...tags, device: 'total' },
      id,
      counters('io_service_bytes_recursive_read io_service_bytes_recursive_write'),
    ],
    [
      'docker_container_status',
      tags,
      id,
      'oomkilled=false pid=4242i exitcode=0i restart_count=0i',
      fixed('started_at uptime_ns', nanoseconds),
    ],
    ['docker_container_health', tags, 'health_status="healthy" failing_streak=0i'],
  ];
}

function furtherInputs(makers: Makers): Point[] {
  const { floats, counters, fixed } = makers;
  return [
    ...[...words('eth0 eth1 docker0'), ...times(containerCount, (index) => `veth10000${index}`)].map((name): Point => [
      'net',
      { interface: name },
      counters('bytes_sent bytes_recv packets_sent packets_recv'),
      fixed('err_in err_out drop_in drop_out', '0i'),
      'speed=10000i',
    ]),
    ...times(unitCount, (index): Point => [
      'systemd_units',
      { name: `system-unit-${index}.service`, load: 'loaded', active: 'active', sub: 'running' },
      fixed('load_code active_code sub_code', '0i'),
    ]),
    ...times(containerCount, (index) => container(makers, index)).flat(),
    [
      'ping',
      { url: 'gateway.example.net' },
      'packets_transmitted=1i packets_received=1i percent_packet_loss=0 result_code=0i ttl=63i',
      fixed('average_response_ms minimum_response_ms maximum_response_ms', '0.345267'),
    ],
    [
      'http_response',
      { method: 'GET', result: 'success', server: 'http://app.example.net/health', status_code: '200' },
      floats('response_time', 0.01, 0.1),
      'http_response_code=200i result_code=0i content_length=15i result_type="success"',
    ],
    [
      'x509_cert',
      { common_name: host, source: 'file:///etc/ssl/host.pem', type: 'leaf', verification: 'valid' },
      'expiry=6000000i age=1700000i startdate=1700000000i enddate=1900000000i verification_code=0i',
    ],
  ];
}

/** A full host also has network interfaces, systemd units, containers and three checks. */
export function reportLines(isFull: boolean, seconds: number, random: Random): string[] {
  const makers = fieldMakers(seconds, random);
  return [...defaultInputs(makers), ...(isFull ? furtherInputs(makers) : [])].map(([name, tags, ...fields]) => {
    const sorted = Object.entries({ ...tags, host }).sort(([a], [b]) => (a < b ? -1 : 1));
    const shuffled = fields
      .flatMap((some) => some.split(/ (?=\w+=)/))
      .map((field) => ({ field, place: random() }))
      .sort((a, b) => a.place - b.place);
    return `${name},${sorted.map((tag) => tag.join('=')).join()} ${shuffled.map(({ field }) => field).join()} ${seconds}000000000\n`;
  });
}
