import type { Delivery, Verdict } from './delivery/delivery.ts';
import type { Outcome } from './model/handler-port.ts';
import type { AlertsState } from './state.ts';
import type { Outgoing } from './step/outgoing.ts';

/** What the functions in this folder work with during one step. The callbacks keep the imports free of cycles. */
export interface StepContext {
  readonly state: AlertsState;
  readonly out: Outgoing;
  /** Writes into the history how this member has ended a delivery. */
  readonly recordDelivery: (delivery: Delivery, outcome: Outcome, matchError: string | null) => void;
  /** How handler queues treat the deliveries of this member's own events, and those of events that owners share. */
  readonly storeOf: (delivery: Delivery) => DeliveryStore;
}

/** What a handler's queue needs from the place where an event is stored. */
export interface DeliveryStore {
  /** Decides whether the handler gets the event. Changes nothing, so the queue may also ask about later events. */
  judge(state: AlertsState, delivery: Delivery): Verdict;
  /** The handler is about to get the event. */
  starting(context: StepContext, delivery: Delivery): void;
  /** An attempt has failed. The store may finish the delivery, or leave it to another owner. */
  failed(context: StepContext, delivery: Delivery): void;
  /** The delivery has left its queue, and `delivery.outcome` says why. */
  finished(context: StepContext, delivery: Delivery): void;
}
