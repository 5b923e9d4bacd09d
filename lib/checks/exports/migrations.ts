/** Converts stored data and the responses of agents from the formats of earlier releases. */

export { migrateAnswer } from '../migrations/answer.ts'
export { migrateSite } from '../migrations/site.ts'
