/** What the recorder and the tests know about the folder `events` of a release. */
import { join } from 'node:path'
import { fixtures } from '../fixtures.ts'

export type EventName = 'alarm' | 'failover'

export interface RecordedEvent {
  /** The state directory, by file name. */
  readonly files: Readonly<Record<string, string>>
  /** The line that the last output has for the other node of a zone. */
  readonly handover: string
  /** The saved snapshot of the next run. It shows nothing of the event. */
  readonly next: string
}

export function locateEvent(release: string, name: EventName): string {
  return join(fixtures, release, 'events', `${name}.json`)
}
