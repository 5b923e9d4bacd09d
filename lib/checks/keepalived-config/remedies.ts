import type { Remedy } from '../../core/remedy.ts'
import { doorRemedies } from '../../runtime/door/remedies.ts'
import { backupRemedies } from './backup/remedies.ts'
import { configRemedies } from './file/remedies/remedies.ts'
import { hostRemedies } from './host/remedies.ts'
import { testRemedies } from './keepalived-test/remedies.ts'
import { pairRemedies } from './pair/remedies.ts'

export const remedies: Readonly<Record<string, Remedy>> = {
  ...configRemedies,
  ...hostRemedies,
  ...pairRemedies,
  ...backupRemedies,
  ...testRemedies,
  ...doorRemedies,
}
