import {
  bool,
  choiceOf,
  duration,
  int,
  list,
  map,
  needed,
  notEmpty,
  ofLists,
  ofTexts,
  oneOf,
  secret,
  text,
  tlsClient,
  zeroIsDefault,
  type Check,
} from '../../base/config/config-fields.ts';

const buffering = { gain: 'No data is lost during short bursts.', price: 'Uses more memory.' } as const;
const unbatched = 'Has no effect here. Points are passed on at once.';
const forScrapers = 'Has no effect here. It is for scrapers.';
const database = 'The database that the points belong to. Tasks choose their data by it.';
const retentionPolicy = 'The retention policy that the points belong to.';
const readBuffer =
  "The size of the system's receive buffer in bytes. With 0, the member asks for 2 KB for each packet that may wait.";

export const udp = {
  enabled: bool('Receives points in line protocol over UDP.'),
  'bind-address': text('The address and port to listen on.'),
  database: text(database),
  'retention-policy': text(retentionPolicy),
  buffer: int('How many packets may wait to be read.', 1000, { ...zeroIsDefault, tradeOff: buffering }),
  'read-buffer': int(readBuffer),
} as const;

export const collectd = {
  enabled: bool('Would receive data from collectd.'),
  'bind-address': text('The address and port to listen on.', ':25826'),
  database: text(database, 'collectd'),
  'retention-policy': text(retentionPolicy),
  'batch-size': int('How many points form a batch.', 5000),
  'batch-pending': int('How many batches may wait.', 10),
  'batch-timeout': duration('How long to wait for a batch to fill.', '10s'),
  'read-buffer': int(readBuffer),
  typesdb: text("The file with collectd's data types.", '/usr/share/collectd/types.db'),
} as const;

export const opentsdb = {
  enabled: bool('Would receive data in the format of OpenTSDB.'),
  'bind-address': text('The address and port to listen on.', ':4242'),
  database: text(database, 'opentsdb'),
  'retention-policy': text(retentionPolicy),
  'consistency-level': text('Has no meaning in Kapacitor.', 'one'),
  'tls-enabled': bool('Listens with TLS.'),
  certificate: text('File with the certificate for TLS.', '/etc/ssl/influxdb.pem'),
  'batch-size': int('How many points form a batch.', 1000),
  'batch-pending': int('How many batches may wait.', 5),
  'batch-timeout': duration('How long to wait for a batch to fill.', '1s'),
  'log-point-errors': bool('Logs points that cannot be parsed.', true),
} as const;

export const graphite = {
  enabled: bool('Receives data in the format of Graphite.'),
  'bind-address': text('The address and port to listen on.', ':2003', zeroIsDefault),
  protocol: text('Listens on `tcp` or `udp`.', 'tcp', { ...choiceOf('tcp', 'udp'), ...zeroIsDefault }),
  database: text(database, 'graphite', zeroIsDefault),
  'retention-policy': text(retentionPolicy),
  'batch-size': int(unbatched, 5000, zeroIsDefault),
  'batch-pending': int(unbatched, 10, zeroIsDefault),
  'batch-timeout': duration(unbatched, '1s', zeroIsDefault),
  'consistency-level': text('Has no meaning in Kapacitor.', 'one', zeroIsDefault),
  templates: list('How the parts of a metric name become measurement, tags and field.'),
  tags: list('Tags that every point gets, such as `region=eu`.'),
  separator: text('Joins the parts of a name that belong together.', '.', zeroIsDefault),
  'udp-read-buffer': int(readBuffer),
} as const;

/** Marks an option that must not be empty, even in a section element with `enabled = false`, as in Kapacitor 1.5.4. */
const always = { check: notEmpty } as const;
const discovery = {
  enabled: bool('Discovers targets with this service.'),
  id: text('A name of your choice. Scrapers refer to it.', '', always),
} as const;
const refresh = 'How often the list of targets is read again.';
const servers = 'The addresses of its servers.';
const targetPort = 'The port on which targets offer their metrics.';
const tagSeparator = 'Joins several tags into one label.';
const waiting = 'How long to wait for an answer.';
const serverName = "The name that the server's certificate must have, if it differs from the address.";
const filePattern = /^[^*]*(?:\*[^/]*)?\.(?:json|yml|yaml|JSON|YML|YAML)$/;
const filePaths: Check<readonly string[]> = (paths) =>
  paths.every((path) => filePattern.test(path)) ? null : 'paths of .json, .yml or .yaml files';
const nodePaths: Check<readonly string[]> = (paths) =>
  paths.every((path) => path.startsWith('/')) ? null : 'paths that begin with "/"';

export const scraper = {
  enabled: bool('Would read metrics from Prometheus targets.'),
  name: text('A name of your choice.', '', always),
  type: text('The format of the metrics. Only `prometheus` is known.', 'prometheus', { ...choiceOf('prometheus') }),
  db: text(database, '', always),
  rp: text(retentionPolicy, '', always),
  scheme: text('`http` or `https`.', 'http'),
  'metrics-path': text('The path of the metrics on each target.', '/metrics'),
  params: map('URL parameters for each target.', undefined, { check: ofLists }),
  'scrape-interval': duration('How often each target is read.', '1m0s'),
  'scrape-timeout': duration('How long to wait for a target.', '10s'),
  username: text('The user for the targets.'),
  password: secret('The password of that user.'),
  ...tlsClient,
  'ssl-server-name': text(serverName),
  'bearer-token': secret('A token for the targets, instead of user and password.'),
  'proxy-url': text('The proxy used to reach the targets.', '', { emptyIsNull: true }),
  'discoverer-id': text('The ID of the section that finds the targets.'),
  'discoverer-service': text('The kind of that section, such as `consul`.'),
  blacklist: list('Targets that are never read.'),
} as const;

export const azure = {
  ...discovery,
  port: int(targetPort, 80),
  'subscription-id': text('The ID of your Azure subscription.'),
  'tenant-id': text('The ID of your Azure directory.'),
  'client-id': text('The ID of the application that may list machines.'),
  'client-secret': secret('The secret of that application.'),
  'refresh-interval': duration(refresh, '5m0s'),
} as const;

export const consul = {
  ...discovery,
  address: text('The address of Consul.', '127.0.0.1:8500', { check: (address) => notEmpty(address.trim()) }),
  token: secret('The token for Consul.'),
  datacenter: text("The data centre to look in. Empty means the server's own."),
  'tag-separator': text(tagSeparator, ','),
  scheme: text('`http` or `https`.', 'http'),
  username: text('The user for Consul.'),
  password: secret('The password of that user.'),
  services: list('The services that are targets. Empty means all.'),
  ...tlsClient,
  'ssl-server-name': text(serverName),
} as const;

export const dns = {
  ...discovery,
  'record-names': list('The DNS names that list the targets.'),
  'refresh-interval': duration(refresh, '30s'),
  type: text('The type of these records: `SRV`, `A` or `AAAA`.', 'SRV', {
    choices: ['SRV', 'A', 'AAAA'],
    check: (type) => oneOf('SRV', 'A', 'AAAA')(type.toUpperCase()),
  }),
  port: int('The port of the targets. `SRV` records contain it already.', 0),
} as const;

export const ec2 = {
  ...discovery,
  enabled: bool('Lets tasks scale groups of machines on Amazon EC2.'),
  id: text('A name of your choice. Scripts refer to it.', '', always),
  region: text('The AWS region, such as `eu-west-1`.', '', always),
  'access-key': text('The ID of the access key.'),
  'secret-key': secret('The secret part of the access key.'),
  profile: text("The profile in Amazon's credentials file, instead of a key."),
  'refresh-interval': duration(forScrapers, '1m0s'),
  port: int(forScrapers, 80),
} as const;

export const fileDiscovery = {
  ...discovery,
  files: list('Files that list the targets, in JSON or YAML.', undefined, { check: filePaths }),
  'refresh-interval': duration('How often the files are read again.', '5m0s'),
} as const;

export const gce = {
  ...discovery,
  project: text('The ID of your Google Cloud project.'),
  zone: text('The zone to look in.'),
  filter: text('Only machines that match this filter are targets.'),
  'refresh-interval': duration(refresh, '1m0s'),
  port: int(targetPort, 80),
  'tag-separator': text(tagSeparator, ','),
} as const;

export const marathon = {
  ...discovery,
  servers: list(servers),
  timeout: duration(waiting, '30s'),
  'refresh-interval': duration(refresh, '30s'),
  'bearer-token': secret('The token for Marathon.'),
  ...tlsClient,
  'ssl-server-name': text(serverName),
} as const;

export const nerve = {
  ...discovery,
  servers: list('The addresses of the ZooKeeper servers.'),
  paths: list('The paths in ZooKeeper where Nerve lists its services.', undefined, { check: nodePaths }),
  timeout: duration(waiting, '10s'),
} as const;

export const serverset = {
  ...discovery,
  servers: list('The addresses of the ZooKeeper servers.'),
  paths: list('The paths in ZooKeeper that contain server sets.', undefined, { check: nodePaths }),
  timeout: duration(waiting, '10s'),
} as const;

export const staticDiscovery = {
  ...discovery,
  targets: list('The addresses of the targets.', []),
  labels: map('Labels that all these targets get.', {}, { check: ofTexts }),
} as const;

export const triton = {
  ...discovery,
  account: text('Your Triton account.'),
  'dns-suffix': text('The DNS suffix of its machines.'),
  endpoint: text('The address of the discovery service.'),
  port: int(targetPort, 9163),
  'refresh-interval': duration(refresh, '1m0s'),
  version: int('The version of the discovery service.', 1),
  ...tlsClient,
  'ssl-server-name': text(serverName),
} as const;

export const kubernetes = {
  enabled: bool('Lets tasks scale deployments on this Kubernetes cluster.'),
  id: text('A name of your choice. Scripts refer to it.'),
  'in-cluster': bool('This member runs inside the cluster and uses its service account.'),
  'api-servers': list("The addresses of the cluster's API, if this member runs outside."),
  token: secret('The token for the API.'),
  'ca-path': text("File with the authority that signed the API's certificate."),
  namespace: text('The default namespace for scripts.'),
  resource: text(forScrapers, '', {
    ...choiceOf('', 'node', 'pod', 'service', 'endpoint'),
  }),
} as const;

export const swarm = {
  enabled: bool('Lets tasks scale services on this Docker Swarm.'),
  id: text('A name of your choice. Scripts refer to it.'),
  servers: list('The addresses of its managers.', undefined, needed),
  ...tlsClient,
} as const;

const ofFluxTasks = 'Has no effect here. Members run no Flux tasks.';

export const fluxtask = {
  enabled: bool(ofFluxTasks),
  'default-influxdb': text(ofFluxTasks),
  'task-run-influxdb': text(ofFluxTasks),
  'task-run-bucket': text(ofFluxTasks),
  'task-run-org': text(ofFluxTasks),
  'task-run-orgid': text(ofFluxTasks),
  'task-run-measurement': text(ofFluxTasks),
  secrets: map(ofFluxTasks, undefined, { secret: true }),
} as const;
