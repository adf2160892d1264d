import { alertLink } from '../../../../base/alerts/page-link.ts';
import { ok } from '../../../../base/errors/result.ts';
import type { Result } from '../../../../base/errors/result.ts';
import type { Level } from '../../../../alerts/model/publication.ts';
import { htmlEscape } from '../../../../template/functions.ts';
import { compileTemplate, detailsFunctions, renderTemplate } from '../../../../template/template.ts';
import type { Template } from '../../../../template/template.ts';
import { anyMap, GoDuration, goStruct, GoTime, nilMap, stringMap } from '../../../../template/value.ts';
import type { GoMap, GoStruct, TemplateValue } from '../../../../template/value.ts';
import type { PipelineEnvironment, ServerInfo } from '../../../environment.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import type { AlertNode } from '../alert.ts';
import { compilePlainId, type PlainId } from './plain-id.ts';

/** The data that identifies an event. It is passed to the ID template. */
export interface EventSubject {
  readonly name: string;
  /** The group as a string, as in `Group.id`. Empty for ungrouped points, in which case templates show `nil`. */
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
}

export interface EventOccurrence {
  readonly id: string;
  readonly fields: Readonly<Record<string, TemplateValue>>;
  readonly level: Level;
  readonly timeNs: bigint;
  readonly durationNs: bigint;
}

type Report = (message: string, error: string) => void;

/** The three templates of an alert node. If one fails, the error is reported and the alert gets a plain text. */
export class AlertTemplates {
  /** Gives the same as `renderId`, but faster. Undefined unless the template is plain. */
  readonly plainId: PlainId | undefined;
  private readonly id: Template;
  private readonly message: Template;
  private readonly details: Template;
  private readonly taskId: string;
  private readonly topic: string;
  private readonly server: ServerInfo;
  private readonly emptyTags: GoMap;
  private serverInfo: GoStruct | undefined;

  private constructor(
    templates: readonly [Template, Template, Template],
    node: AlertNode,
    environment: PipelineEnvironment,
    topic: string,
  ) {
    [this.id, this.message, this.details] = templates;
    this.plainId = compilePlainId(this.id, environment.taskId);
    this.emptyTags = hasNilTags(node) ? nilMap : stringMap({});
    this.topic = topic;
    this.taskId = environment.taskId;
    this.server = environment.server;
  }

  /** `topic` is the one that `.Link` names. */
  static parse(node: AlertNode, environment: PipelineEnvironment, topic: string): Result<AlertTemplates, string> {
    const { zone } = environment.clock;
    const id = compileTemplate(node.messageId, { name: 'id', html: false, zone });
    if (!id.ok) return id;
    const message = compileTemplate(node.message, { name: 'message', html: false, zone });
    if (!message.ok) return message;
    const details = compileTemplate(node.details, {
      name: 'details',
      html: true,
      zone,
      functions: detailsFunctions,
    });
    if (!details.ok) return details;
    return ok(new AlertTemplates([id.value, message.value, details.value], node, environment, topic));
  }

  renderId(subject: EventSubject, report: Report): string {
    const id = renderTemplate(this.id, this.idInfo(subject));
    if (id.ok) return id.value;
    report('failed to render the alert ID', id.error);
    return `${this.taskId}:${subject.name}:${subject.group === '' ? 'nil' : subject.group}`;
  }

  renderTexts(
    subject: EventSubject,
    occurrence: EventOccurrence,
    report: Report,
  ): { message: string; details: string } {
    const messageInfo = goStruct('kapacitor.messageInfo', {
      idInfo: this.idInfo(subject),
      ID: occurrence.id,
      Fields: anyMap(occurrence.fields),
      Level: occurrence.level,
      Time: new GoTime(occurrence.timeNs),
      Duration: new GoDuration(occurrence.durationNs),
    }).withExtra('Link', alertLink(this.server.pageUrl ?? '', this.topic, occurrence.id));
    const rendered = renderTemplate(this.message, messageInfo);
    if (!rendered.ok) report('failed to render the alert message', rendered.error);
    const message = rendered.ok ? rendered.value : `${occurrence.id} is ${occurrence.level}`;
    const details = renderTemplate(this.details, goStruct('kapacitor.detailsInfo', { messageInfo, Message: message }));
    if (!details.ok) report('failed to render the alert details', details.error);
    return { message, details: details.ok ? details.value : htmlEscape(message) };
  }

  private idInfo({ name, group, tags }: EventSubject): GoStruct {
    const { hostname, clusterId, serverId } = this.server;
    // Of these three, only the cluster's ID can change.
    if (this.serverInfo?.field('ClusterID') !== clusterId)
      this.serverInfo = goStruct('kapacitor.serverInfo', {
        Hostname: hostname,
        ClusterID: clusterId,
        ServerID: serverId,
      });
    return goStruct('kapacitor.idInfo', {
      Name: name,
      TaskName: this.taskId,
      Group: group === '' ? 'nil' : group,
      Tags: Object.keys(tags).length === 0 ? this.emptyTags : stringMap(tags),
      ServerInfo: this.serverInfo,
    });
  }
}

/**
 * Whether untagged events have a nil tag map, which `json` prints as `null` in the details template. As in Kapacitor
 * 1.5.4, this happens downstream of a query, unless an intermediate node creates its own tags.
 */
function hasNilTags(node: PipelineNode): boolean {
  const [parent] = node.parents;
  if (parent === undefined || parent.kind === 'window') return false;
  const isGrouping = parent.kind === 'groupby' && parent.provides === 'batch';
  if (isGrouping || (parent.kind === 'join' && parent.provides === 'stream')) return false;
  return parent.kind === 'query' || hasNilTags(parent);
}
