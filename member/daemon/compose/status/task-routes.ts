/** Keeps the routes of a member's tasks. They are followed again only after a script, a handler or the configuration has changed. */
import type { HandlerSpec } from '../../../alerts/model/event.ts';
import type { KnownOutline } from '../../../health/routes/outline.ts';
import { summarizeRoutes, type RouteSummary } from '../../../health/tasks/receiver-status.ts';
import { routesOf, wiringOf, type Services } from '../../../handlers/routes/routes.ts';

export type Obstacles = Services['obstacle'];

export class TaskRoutes {
  #handlers: readonly HandlerSpec[] = [];
  #obstacle: Obstacles = () => null;
  #wiring = wiringOf([]);
  #wired = new WeakMap<KnownOutline, RouteSummary>();

  /** Call this before asking. `obstacle` must be another function whenever its answers may have changed. */
  update(handlers: readonly HandlerSpec[], obstacle: Obstacles): void {
    const isSame = handlers.length === this.#handlers.length && handlers.every((one, at) => one === this.#handlers[at]);
    if (isSame && obstacle === this.#obstacle) return;
    [this.#handlers, this.#obstacle] = [handlers, obstacle];
    this.#wiring = wiringOf(handlers);
    this.#wired = new WeakMap();
  }

  hasHandlers(topic: string): boolean {
    return (this.#wiring.handlersOf(topic)?.length ?? 0) > 0;
  }

  /** `globals` are the services that the configuration has added to the running task. */
  of(outline: KnownOutline, globals: () => readonly string[]): RouteSummary {
    const known = this.#wired.get(outline);
    if (known !== undefined) return known;
    const services = { globals: globals(), obstacle: this.#obstacle };
    const wired = summarizeRoutes(outline, routesOf(outline, { ...this.#wiring, services }));
    this.#wired.set(outline, wired);
    return wired;
  }
}
