/** Converts stored data and the responses of agents from the formats of earlier releases. */

export { migrateAnswer, migrateBootAnswer } from '../migrations/answer.ts'
export { toFormat2 } from '../migrations/json.ts'
export { joinOccurrenceFiles } from '../migrations/occurrences.ts'
export { migrateSite } from '../migrations/site.ts'
export { migrateSavedSnapshot } from '../migrations/snapshot.ts'
