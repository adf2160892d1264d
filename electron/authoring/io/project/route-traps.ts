/** The mistakes on the way from a project's rules to its receivers. Most show only if several files are read together. */
import { isDeepStrictEqual } from 'node:util';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { ignoredRules } from '../../../contract/check-ignore.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { inlineTopicName } from '../../../../member/base/rules/script-topic.ts';
import { blankComments } from '../../check/yaml-comments.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import { handlerTraps, passing, type HandlerTrap } from '../../../../member/handlers/check/handler-traps.ts';
import type { AlertSource, KnownOutline, OutlinedAlert } from '../../../../member/health/routes/outline.ts';
import type { Route } from '../../../../member/health/routes/route.ts';
import { anyAlert, MatchOutcome } from '../../../../member/handlers/check/match-outcome.ts';
import { fedTopics, optionOf } from '../../../../member/handlers/check/routes.ts';
import { topicSources } from '../../../../member/handlers/check/topic-sources.ts';
import { listOf, textOf } from '../../../../member/handlers/json-parts.ts';
import { routesFrom, wiringOf, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import type { DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { withExampleValues } from './read-handler.ts';
import { SameIds } from './same-ids.ts';
import { idOf, withFindings, type CheckedFile, type FileFinding } from './source-file.ts';

type Trap = Pick<FileFinding, 'severity' | 'rule' | 'message'> & { readonly key: string };

export interface RouteFacts {
  /** Those of all tasks. Undefined if one of them can't be read. */
  readonly outlines: () => readonly KnownOutline[] | undefined;
  readonly handlers: readonly CheckedFile[];
  /** The texts of all scripts, and the names in the data of all tests. */
  readonly scripts: readonly string[];
  readonly tested: () => DataNames | undefined;
}

/** `readHandler` has checked the body. */
const specOf = ({ definition }: CheckedFile): readonly HandlerSpec[] =>
  definition === null ? [] : [withExampleValues(definition.body as unknown as HandlerSpec)];

export class RouteTraps {
  readonly #facts: RouteFacts;
  readonly #specs: readonly HandlerSpec[];
  readonly #wiring: Wiring;
  /** Its routes end at a group or a summary, which may report an alert at the level of another one. */
  readonly #direct: Wiring;
  #alerts: { readonly all: readonly OutlinedAlert[] | undefined } | undefined;
  #sameIds = new SameIds([]);
  #sourcesOf: ReturnType<typeof topicSources> | undefined;

  constructor(facts: RouteFacts) {
    this.#facts = facts;
    this.#specs = facts.handlers.flatMap(specOf);
    this.#wiring = wiringOf(this.#specs);
    this.#direct = wiringOf(this.#specs.map((one) => (one.kind === 'publish' ? one : { ...one, options: {} })));
  }

  /** Undefined unless every task and handler can be read. */
  get #known(): readonly OutlinedAlert[] | undefined {
    if (this.#alerts !== undefined) return this.#alerts.all;
    const outlines = this.#specs.length === this.#facts.handlers.length ? this.#facts.outlines() : undefined;
    this.#sameIds = new SameIds(outlines ?? []);
    this.#alerts = { all: outlines?.flatMap(({ alerts }) => alerts) };
    return this.#alerts.all;
  }

  #sources(topic: string): readonly AlertSource[] {
    const alerts = this.#known;
    if (alerts === undefined) return [];
    if (this.#sourcesOf === undefined) {
      const byTopic = grouped(alerts, (one) => one.topic);
      this.#sourcesOf = topicSources(this.#specs, (name) => byTopic.get(name) ?? []);
    }
    return this.#sourcesOf(topic);
  }

  /** `isOverlaid` is true if an environment may complete the handler's options. */
  withHandlerTraps(file: CheckedFile, isOverlaid = false): CheckedFile {
    const [spec] = specOf(file);
    if (spec === undefined) return file;
    const sources = this.#sources(spec.topic);
    const hasRule = (rule: string, key: string): boolean =>
      ignoredRules(file).includes(rule) || file.findings.some((one) => one.rule === rule && one.key === key);
    // Another rule has named the cause.
    const isSaid = ({ rule, key, lacksAddress = false }: HandlerTrap): boolean =>
      rule === 'cannot-send' &&
      (hasRule('misread-value', key) || hasRule('unfilled-variable', key) || (isOverlaid && lacksAddress));
    const traps = handlerTraps(spec, sources).filter((trap) => !isSaid(trap));
    const untested = traps.some(({ rule }) => rule === 'missing-tag') ? [] : this.#untestedNames(spec);
    return placed(file, [...traps, ...untested, ...this.#unfed(spec), ...this.#twice(spec)], (key) =>
      new RegExp(`\\b${key.replace(/\W/g, '.')}"?:`, 'i').exec(blankComments(file.text)),
    );
  }

  withTaskTraps(file: CheckedFile): CheckedFile {
    const script = file.definition?.body['script'];
    if (typeof script !== 'string') return file;
    // A script and the file beside it are one task.
    if (file.text !== script && file.definition?.body['template-id'] === '') return file;
    const inhibition = /\.\s*(category|inhibit)\b/.test(script) ? this.#inhibition(idOf(file.path)) : [];
    const traps = [...inhibition, ...this.#unheard(idOf(file.path))];
    // One comment in a template covers all its tasks.
    const sharedIds = ignoredRules({ text: script }).includes('same-id') ? [] : this.#sharedIds(idOf(file.path));
    return placed(file, [...traps, ...sharedIds], (key) => new RegExp(`\\.${key}\\(`).exec(file.text));
  }

  /** This is only ever a note, because the tasks' filters may keep their series apart. */
  #sharedIds(id: string): readonly Trap[] {
    if (this.#known === undefined) return [];

    return [...this.#sameIds.rivalsOf(id)].map(([topic, [first, ...more]]) => {
      const others = more.length === 0 ? `the task ${first}` : `the tasks ${first} and ${more.length} more`;
      const effect = "a pager has one incident for both, and an OK waits for the other's fault";
      const cause = `In the topic ${topic}, alerts of ${others} can have the same ID as this task's, so ${effect}.`;
      const remedy = 'Unless they watch different series, put {{ .TaskName }} into .id().';
      return { severity: 'note', rule: 'same-id', key: 'topic', message: `${cause} ${remedy}` };
    });
  }

  #inhibition(id: string): readonly Trap[] {
    const all = this.#known ?? [];
    const rules = all.flatMap(({ inhibits }) => inhibits);
    // A script that lies alone in a folder says nothing about the other tasks of its cluster.
    if (this.#specs.length === 0 && (rules.length === 0 || all.every(({ category }) => category === ''))) return [];
    return all.filter(({ task }) => task === id).flatMap((alert) => inhibitionTraps(alert, all));
  }

  /** Finds the alert nodes that reach nobody, but would with another level. */
  #unheard(id: string): readonly Trap[] {
    if (this.#specs.every(({ match }) => match === '')) return [];
    return (this.#known ?? []).flatMap((alert): readonly Trap[] => {
      const { task, node, topic, levels, inhibits, handlers: own } = alert;
      if (task !== id || topic === '' || inhibits.length > 0 || own.some(({ kind }) => kind !== 'log')) return [];
      if (this.#wiring.handlersOf(inlineTopicName(id, node))?.length !== 0) return [];
      if (routesFrom(topic, alert, this.#direct).some(mayBeSent)) return [];
      const open = levels.filter((level) => level !== 'OK');
      const wanted = anyAlert.levels.filter((level) =>
        routesFrom(topic, { ...alert, levels: [level] }, this.#direct).some(mayBeSent),
      );
      if (open.length === 0 || wanted.length === 0 || this.#hasIdleHandler(topic)) return [];
      const cause = `the handlers that the topic ${topic} leads to match only ${wanted.join(' or ')}`;
      const message = `Nobody is notified of ${node}. It can only be ${open.join(' or ')}, but ${cause}.`;
      return [{ severity: 'warning', rule: 'never-matches', key: 'topic', message }];
    });
  }

  /** A handler that selects nothing at all has its own warning, or is switched off on purpose. */
  #hasIdleHandler(topic: string): boolean {
    return this.#specs.some(
      (one) => one.topic === topic && passing(one, new MatchOutcome(one.match), this.#sources(topic)).length === 0,
    );
  }

  /** A copy of a handler behind a `publish` or a `group` gets the same alerts again. */
  #twice(spec: HandlerSpec): readonly Trap[] {
    const getsAllCritical = ({ match }: HandlerSpec): boolean => {
      const outcome = new MatchOutcome(match);
      const isOfLevels = outcome.conditions.every((one) => outcome.valueOf(one, anyAlert, 'CRITICAL') !== undefined);
      return isOfLevels && outcome.maySelect(anyAlert, 'CRITICAL');
    };
    if (fedTopics(spec).length > 0 || !getsAllCritical(spec)) return [];
    const reached = new Set(
      routesFrom(spec.topic, anyAlert, this.#wiring).flatMap(({ via, levels }) =>
        levels.includes('CRITICAL') ? via.map(({ topic }) => topic) : [],
      ),
    );
    const twin = this.#specs.find(
      (one) =>
        one.topic !== spec.topic &&
        reached.has(one.topic) &&
        isDeepStrictEqual([one.kind, one.options], [spec.kind, spec.options]) &&
        getsAllCritical(one),
    );
    if (twin === undefined) return [];
    const message = `Alerts of this topic also reach ${twin.topic}/${twin.id}, which sends to the same place. They arrive twice.`;
    return [{ severity: 'warning', rule: 'sent-twice', key: 'topic', message }];
  }

  /** Tasks from elsewhere may feed the topic, so only a name that resembles another one is a warning. */
  #unfed({ topic }: HandlerSpec): readonly Trap[] {
    const fed = [...(this.#known ?? []).map((one) => one.topic), ...this.#specs.flatMap(fedTopics)].filter(
      (one) => one !== '',
    );
    if (this.#known === undefined || this.#known.length === 0 || fed.includes(topic) || topic.startsWith('main:'))
      return [];
    const meant = topic.length < 4 ? null : nearest(topic, fed);
    const message = `No task or handler of this project publishes to the topic ${topic}.${meant === null ? '' : ` Did you mean ${meant}?`}`;
    return [{ severity: meant === null ? 'note' : 'warning', rule: 'unfed-topic', key: 'topic', message }];
  }

  /** Test data need not be complete, so only a name or a value that resembles one in it is suspect. */
  #untestedNames(spec: HandlerSpec): readonly Trap[] {
    const { conditions } = new MatchOutcome(spec.match);
    const used = [
      ...conditions.flatMap(({ references }) => references).map((name) => ['match', name] as const),
      ...(spec.kind === 'group' ? listOf(optionOf(spec, 'by')) : []).map((name) => ['by', textOf(name)] as const),
    ];
    const unknown = used.filter(
      ([, name]) =>
        name !== 'count' &&
        !this.#facts.scripts.some((script) => script.includes(`'${name}'`) || script.includes(`"${name}"`)),
    );
    const measurements = unknown.length === 0 ? [] : (this.#facts.tested()?.measurements ?? []);
    const names = measurements.flatMap(({ tags, fields }) => [...tags.map(({ name }) => name), ...fields]);
    return unknown.flatMap(([key, name]): readonly Trap[] => {
      if (names.length === 0 || names.includes(name)) return [];
      const meant = nearest(name, names);
      const message = `No script and no test data has "${name}".${meant === null ? '' : ` Did you mean "${meant}"?`}`;
      return [{ severity: meant === null || name.length < 3 ? 'note' : 'warning', rule: 'missing-tag', key, message }];
    });
  }
}

/** `unhandled-topic` reports a route that ends in a topic without handlers. */
const mayBeSent = ({ levels, end }: Route): boolean => end.kind !== 'loop' && levels.some((level) => level !== 'OK');

/** Warns if an environment's file uses a secret that is named after another one, as after copying a block. */
export function withForeignSecrets(file: CheckedFile, environments: readonly string[]): CheckedFile {
  const own = idOf(file.path).toUpperCase();
  const findings = [...blankComments(file.text).matchAll(/\$\{(\w+)\}/g)].flatMap(
    ({ 0: whole, 1: name = '', index }) => {
      const words = name.toUpperCase().split('_');
      const other = environments.find((one) => words.includes(one.toUpperCase()) && !own.includes(one.toUpperCase()));
      if (other === undefined || words.includes(own) || words.includes('NON')) return [];
      const message = `${whole} is named after the environment ${other}, so alerts from here may reach its receivers.`;
      return [{ severity: 'warning', rule: 'foreign-secret', from: index, to: index + whole.length, message } as const];
    },
  );
  return withFindings(file, findings);
}

function inhibitionTraps({ category, inhibits, tags }: OutlinedAlert, all: readonly OutlinedAlert[]): readonly Trap[] {
  const trap = (key: string, message: string, name = '', known: readonly string[] = []): Trap => {
    const meant = nearest(
      name,
      known.filter((one) => one !== ''),
    );
    return {
      severity: 'warning',
      rule: 'inhibition',
      key,
      message: `${message}${meant === null ? '' : ` Did you mean '${meant}'?`}`,
    };
  };
  const inhibited = all.flatMap((one) => one.inhibits.map((rule) => rule.category));
  const own =
    category === '' || inhibited.includes(category)
      ? []
      : [trap('category', `No task of this project inhibits the category '${category}'.`, category, inhibited)];
  return inhibits
    .flatMap((rule) => {
      const targets = all.filter((one) => one.category === rule.category);
      if (targets.length === 0)
        return [
          trap(
            'inhibit',
            `No alert of this project has the category '${rule.category}'.`,
            rule.category,
            all.map((one) => one.category),
          ),
        ];
      return rule.equalTags.flatMap((tag) => {
        const lacking =
          tags?.includes(tag) === false ? 'this task' : targets.find((one) => one.tags?.includes(tag) === false)?.from;
        return lacking === undefined
          ? []
          : [trap('inhibit', `The alerts of ${lacking} have no tag "${tag}" to compare. Add it to groupBy().`)];
      });
    })
    .concat(own);
}

function placed(file: CheckedFile, traps: readonly Trap[], find: (key: string) => RegExpExecArray | null): CheckedFile {
  const findings = traps.map(({ key, ...trap }): FileFinding => {
    const found = find(key);
    return { ...trap, from: found?.index ?? 0, to: found === null ? 0 : found.index + found[0].length };
  });
  return withFindings(file, findings);
}
