/** Why an operation failed: the HTTP status and the message for the response. */
export interface OperationError {
  readonly status: number;
  readonly message: string;
}
