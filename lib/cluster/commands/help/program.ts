import { type Check, version } from '@lvs/checks/runtime'
import { columns, type Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#core/command.ts'

/** What each call of the program does. */
const commands = {
  status: 'shows what is wrong with this host or the cluster',
  'what-if': 'predicts a failure, a stop, a reboot or a reload',
  diff: 'shows how hosts differ, and what has changed',
  'setup HOST ...': 'sets up the monitoring of a cluster',
  'init HOST ...': 'asks the directors, and writes the site file',
  'CHECK --help': 'shows the options of a check',
  'CHECK ...': 'runs a check',
  'explain RULE': 'explains an alarm, and how to fix its cause',
  'objects FORMAT': 'writes the monitoring configuration of a cluster',
  permissions: 'shows what the agent cannot read, and how to fix it',
  door: 'gives the agent a read-only privileged helper',
  'try-script': 'runs a tracked script once, as keepalived does',
  'ssh-setup': 'sets up a key for ssh that can only run the agent',
  serve: 'runs all checks in one resident process',
  'install DIR': 'makes a link for each check in DIR',
  'docs PAGE': 'prints a page of the manual',
}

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
    ...Object.entries(commands).map(([call, about]) => `  lvs-checks ${call.padEnd(14)} ${about}`),
  ]
  return makeResult('UNKNOWN', `${lines.join('\n')}\n`)
}
