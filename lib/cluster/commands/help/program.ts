import { type Check, version } from '@lvs/checks/runtime'
import { columns, type Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#core/command.ts'

/** Describes `lvs-checks` itself: its checks and how to call them. Exits with 3, because nothing was checked. */
export function describeProgram(word: string | undefined, checks: readonly Check[]): Result {
  if (word !== undefined && ['-V', '--version', 'version'].includes(word))
    return makeResult('UNKNOWN', `lvs-checks ${version}\n`)
  if (word !== undefined && !['-h', '--help', 'help'].includes(word)) {
    const text = `unknown option ${quote(word)}, name the command or the check first: lvs-checks --help lists them`
    return reportUnknown(text)
  }
  const lines = [
    `lvs-checks ${version} - Nagios and Icinga checks for Linux Virtual Server clusters`,
    '',
    ...checks.flatMap(check => columns(`  ${check.name}`, check.summary, 28)),
    '',
    '  lvs-checks status         shows what is wrong with this host or the cluster',
    '  lvs-checks what-if        predicts a failure, a stop, a reboot or a reload',
    '  lvs-checks diff           shows how hosts differ, and what has changed',
    '  lvs-checks setup HOST ... sets up the monitoring of a cluster',
    '  lvs-checks init HOST ...  asks the directors, and writes the site file',
    '  lvs-checks CHECK --help   shows the options of a check',
    '  lvs-checks CHECK ...      runs a check',
    '  lvs-checks explain RULE   explains an alarm, and how to fix its cause',
    '  lvs-checks objects FORMAT writes the monitoring configuration of a cluster',
    '  lvs-checks permissions    shows what the agent cannot read, and how to fix it',
    '  lvs-checks door           gives the agent a read-only privileged helper',
    '  lvs-checks try-script     runs a tracked script once, as keepalived does',
    '  lvs-checks ssh-setup      sets up a key for ssh that can only run the agent',
    '  lvs-checks serve          runs all checks in one resident process',
    '  lvs-checks install DIR    makes a link for each check in DIR',
    '  lvs-checks docs PAGE      prints a page of the manual',
  ]
  return makeResult('UNKNOWN', `${lines.join('\n')}\n`)
}
