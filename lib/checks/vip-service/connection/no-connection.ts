import type { Conversation } from '../facts.ts'

/** No connection was made: the packets stop somewhere on their way to the service and back. */
export function isUnheard({ trouble, connection, firstConnection }: Conversation): boolean {
  if (trouble === undefined || (connection ?? firstConnection) !== undefined) return false
  return ['timeout', 'refused', 'unreachable'].includes(trouble.kind)
}
