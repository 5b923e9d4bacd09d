/** As root: records the files that need systemd or IPVS, with the built program and the package of this checkout. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { version } from '../../../lib/checks/version.ts'
import { stayOffline } from '../../support/offline.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { locateStored } from '../stored/scene.ts'
import { listGaps } from './kinds.ts'
import { recordIpvs } from './record-ipvs.ts'
import { recordSetup } from './record-setup.ts'
import { recordTimings } from './record-timings.ts'
import { locateHosts } from './scene.ts'

export async function recordHosts(): Promise<void> {
  if (existsSync(locateHosts(version))) throw new Error(`the hosts of ${version} are recorded already`)
  using draft = makeDirectory()
  for (const record of [recordIpvs, recordTimings, recordSetup]) await record(draft.path)
  const gaps: string[] = listGaps(draft.path, locateStored(version))
  if (gaps.length > 0)
    throw new Error(`the files differ from test/releases/hosts/kinds.ts:\n${gaps.join('\n')}`)
  // The files of the store are private.
  execFileSync('chmod', ['-R', 'a+rX,go-w,-t', draft.path])
  cpSync(draft.path, locateHosts(version), { recursive: true })
}

if (import.meta.main) {
  stayOffline()
  await recordHosts()
}
