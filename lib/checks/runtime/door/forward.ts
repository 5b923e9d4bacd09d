import type { Signal } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import type { DoorRequest, FailedHelperCall } from './ask.ts'
import { hasDoor } from './settings.ts'

/** Sends a call to the privileged helper without loading a check. Returns undefined if this user has no helper. */
export async function forwardCall(
  request: DoorRequest,
  seconds: number,
  signal: Signal,
): Promise<Result | FailedHelperCall | undefined> {
  return hasDoor() ? (await import('./ask.ts')).callDoor(request, seconds, signal) : undefined
}
