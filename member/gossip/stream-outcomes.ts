/** Handles messages received over streams. */
import { sourceEndpoint } from './dissemination.ts';
import type { Endpoint, StreamId } from './input.ts';
import { mergeState, ourState } from './full-sync.ts';
import { concludeJoinAttempt } from './join.ts';
import { handleStreamAck } from './probe.ts';
import { emitEvent, observeRejection, replyError, replyOk, type GossipState } from './state.ts';
import { answerStream, closeStream, type StreamOutcome, type StreamPurpose } from './streams.ts';
import { nilBytes } from './wire/bytes.ts';
import type { StreamMessage } from './wire/message.ts';
import { writeStreamMessage } from './wire/message-codec.ts';
import type { RejectReason } from './wire/reject-reason.ts';

/** These error texts use memberlist's wording, because operators search for it. */
const rejectionTexts: Partial<Record<RejectReason, string>> = {
  'no-key': 'remote state is encrypted and encryption is not configured',
  'not-encrypted': 'encryption is configured but remote state is not encrypted',
  decrypt: 'no installed keys could decrypt the message',
  'too-large': 'remote node state is larger than limit',
};

export function handleStreamOutcome(state: GossipState, outcome: StreamOutcome | null): void {
  if (outcome === null) return;
  if (outcome.kind === 'failed') {
    concludeRequest(state, outcome.to, outcome.purpose, outcome.reason);
  } else if (outcome.kind === 'reply') {
    concludeRequest(
      state,
      outcome.to,
      outcome.purpose,
      handleReply(state, outcome.to, outcome.purpose, outcome.message),
    );
  } else {
    const { stream, from, reading } = outcome;
    const refusal = reading.kind === 'message' ? handleRequest(state, stream, from, reading.message) : reading.reason;
    if (reading.kind === 'rejected' && reading.isAnswered) {
      const text = rejectionTexts[reading.reason] ?? `unreadable message: ${reading.reason}`;
      answerStream(state, stream, writeStreamMessage({ kind: 'error', text }));
    }
    if (refusal !== null) observeRejection(state, from, refusal);
    closeStream(state, stream);
  }
}

/** Returns a reason if the request is refused, otherwise null. */
function handleRequest(state: GossipState, stream: StreamId, from: Endpoint, message: StreamMessage): string | null {
  switch (message.kind) {
    case 'ping':
      if (message.node !== '' && message.node !== state.name) return `stream ping for another member: ${message.node}`;
      answerStream(
        state,
        stream,
        writeStreamMessage({ kind: 'ack', seqNo: message.seqNo, payload: nilBytes }),
        sourceEndpoint(message),
      );
      return null;
    case 'full-sync':
      // Our state is sent before the peer's is merged, so that the peer doesn't get its own data back.
      answerStream(state, stream, ourState(state, message.isJoin));
      return mergeState(state, from, message);
    case 'user':
      if (message.payload.length > 0) emitEvent(state, { kind: 'user-message', payload: message.payload });
      return null;
    case 'ack':
    case 'error':
      return 'unsupported-type';
  }
}

/** Returns a reason if the reply is unusable, otherwise null. */
function handleReply(
  state: GossipState,
  to: Endpoint,
  purpose: StreamPurpose,
  message: StreamMessage | null,
): string | null {
  if (message === null) return null;
  if (message.kind === 'error') return `remote error: ${message.text}`;
  if (purpose.kind === 'ping') {
    if (message.kind !== 'ack' || message.seqNo !== purpose.seqNo) return `unexpected reply to a ping: ${message.kind}`;
    handleStreamAck(state, purpose.seqNo);
    return null;
  }
  return message.kind === 'full-sync'
    ? mergeState(state, to, message)
    : `unexpected reply to a full sync: ${message.kind}`;
}

function concludeRequest(state: GossipState, to: Endpoint, purpose: StreamPurpose, failure: string | null): void {
  switch (purpose.kind) {
    case 'join':
      concludeJoinAttempt(state, purpose.request, to, failure);
      return;
    case 'user-message':
      if (failure === null) replyOk(state, purpose.request, { kind: 'done' });
      else replyError(state, purpose.request, failure);
      return;
    case 'full-sync':
      if (failure !== null) observeRejection(state, to, `full sync failed: ${failure}`);
      return;
    case 'ping':
      // A failed ping needs no handling here, because the probe that sent it times out on its own.
      return;
  }
}
