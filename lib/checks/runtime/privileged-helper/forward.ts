import type { Signal } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import type { FailedHelperCall, HelperRequest } from './helper-client.ts'
import { hasHelper } from './settings.ts'

/** Sends a call to the privileged helper without loading a check. Returns undefined if this user has no helper. */
export async function forwardCall(
  request: HelperRequest,
  seconds: number,
  signal: Signal,
): Promise<Result | FailedHelperCall | undefined> {
  return hasHelper() ? (await import('./helper-client.ts')).callHelper(request, seconds, signal) : undefined
}
