/** Why a task or template request was rejected: the HTTP status, and the message for `{"error": …}`. */
export interface ApiError {
  readonly status: 400 | 404 | 500 | 503;
  readonly message: string;
}

export function badRequest(message: string): ApiError {
  return { status: 400, message };
}

export function invalidId(kind: 'task' | 'template' | 'recording' | 'replay', id: string): ApiError {
  return badRequest(`${kind} ID must contain only letters, numbers, '-', '.' and '_'. ${JSON.stringify(id)}`);
}

export function notFound(message: string): ApiError {
  return { status: 404, message };
}

export function serverError(message: string): ApiError {
  return { status: 500, message };
}
