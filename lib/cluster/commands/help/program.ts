import { type Check, version } from '@lvs/checks/runtime'
import { columns, type Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#load/options/command.ts'

const sixChecks: readonly string[] = [
  'check_lvs_director',
  'check_lvs_realserver',
  'check_vip_ping',
  'check_vip_service',
  'check_ipvs_drift',
  'check_vip_conflict',
]

/** What each call of the program does. */
const commands = {
  'CHECK --help': 'shows the options of a check',
  'CHECK ...': 'runs a check',
  'explain RULE': 'explains an alarm, and how to fix its cause',
  'docs PAGE': 'prints a page of the manual',
  'setup HOST ...': 'sets up the monitoring, and follows each change',
  'objects FORMAT': 'only writes the monitoring configuration',
  permissions: 'shows what the agent cannot read, and how to fix it',
  'install DIR': 'makes a link for each check in DIR',
  'try-script': 'runs a tracked script once, as keepalived does',
  serve: 'runs all checks in one resident process',
  status: 'shows what is wrong with this host or the cluster',
  'what-if': 'predicts a failure, a stop, a reboot or a reload',
  diff: 'shows how hosts differ, and what has changed',
  'init HOST ...': 'asks the directors, and writes the site file',
  door: 'gives the agent a read-only privileged helper',
  'ssh-setup': 'sets up a key for ssh that can only run the agent',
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
    'The six checks. To set them up, see: lvs-checks docs classic',
    ...listChecks(sixChecks.flatMap(name => checks.filter(check => check.name === name))),
    '',
    'Further checks',
    ...listChecks(checks.filter(check => !sixChecks.includes(check.name))),
    '',
    ...Object.entries(commands).map(([call, about]) => `  lvs-checks ${call.padEnd(14)} ${about}`),
  ]
  return makeResult('UNKNOWN', `${lines.join('\n')}\n`)
}

function listChecks(checks: readonly Check[]): string[] {
  return checks.flatMap(check => columns(`  ${check.name}`, check.summary, 28))
}
