import { inspect } from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { describeFlaw, fixFlaw } from '#advice/script-flaw.ts'
import type { Finding } from '#findings.ts'
import { judgeBackup } from '#shared/backup/judge.ts'
import type { ScriptFacts } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { report } from './rules.ts'

/** Returns the findings about the VIP script and its backup. Those about a good backup are OK. */
export function judgeScript(facts: ScriptFacts | undefined, options: RealServerOptions): Finding[] {
  if (facts === undefined) return []
  const { path, script, backups } = facts
  const values = { script: path }
  if (!script.ok && script.kind === 'missing') {
    const actions = [inspect('Check the path', `ls -l ${quoteWord(path)}`)]
    return [report('vip-script-missing', `the VIP script ${path} does not exist`, { values, actions })]
  }
  if (!script.ok) {
    const text = `the VIP script is unknown: ${script.text}`
    return [report('vip-script-unreadable', text, { values, actions: script.hint })]
  }
  const { flaw } = script.value
  const ofBackup: Finding[] = judgeBackup(backups, options)
  if (flaw === undefined)
    return [
      state('OK', `the VIP script ${path} is executable, and has a valid first line and Unix line ends`),
      ...ofBackup,
    ]
  const isFromEditor: boolean = flaw.reason === 'line ends' || flaw.reason === 'byte order mark'
  const rule = isFromEditor ? 'vip-script-line-ends' : 'vip-script-cannot-run'
  const text = `the VIP script ${path} ${describeFlaw(flaw)}`
  const finding = report(rule, text, { values: { ...values, ...flaw }, actions: [fixFlaw(flaw, path)] })
  // If an editor has spoiled the script, the backup is the good one. Its finding about line ends would advise a new copy.
  return [finding, ...ofBackup.filter(finding => !isFromEditor || finding.rule !== 'backup-line-ends')]
}
