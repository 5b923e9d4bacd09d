import { resolve } from 'node:path'
import { findFlaw, scriptLimit } from '@lvs/host/keepalived'
import { type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { compareWithBackup } from '#shared/backup/gather.ts'
import type { ScriptFacts } from '../facts.ts'

/** Reads the script of --vip-script and compares it with its backup, but never runs it. */
export async function gatherScript(
  path: string,
  backup: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<ScriptFacts> {
  const [about, content] = await Promise.all([probes.describeFile(path), probes.readFile(path, scriptLimit)])
  if (!content.ok) return { path, script: content }
  if (!about.ok) return { path, script: about }
  const text: string = content.value.toString('latin1')
  const files = [{ identity: resolve(path), text }]
  return {
    path,
    script: success({ flaw: await findFlaw(text, about.value.mode, 'kernel', probes) }),
    backups: backup === undefined ? undefined : await compareWithBackup(files, backup, probes, deadline),
  }
}
