/** The event ID of a handler's test alert. Receivers can use it to recognize the alert as a test. */
export function handlerTestId(topic: string, handler: string): string {
  return `testing ${topic}:${handler}`;
}

export function isHandlerTest(event: string): boolean {
  return event.startsWith('testing ');
}
