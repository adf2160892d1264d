/**
 * React's development build records a stack trace for each element that it creates, up to a limit for each second. That
 * takes a fifth of these tests' time, and only adds detail to its warnings. So React is told that the limit is reached.
 */
import React from 'react';

export function skipOwnerStacks(): void {
  const internals: unknown = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE');
  Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set() {} });
}
