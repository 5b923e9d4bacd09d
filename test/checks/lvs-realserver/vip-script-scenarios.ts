import type { ScriptFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { BackupFact } from '../../../lib/checks/shared/backup/facts.ts'
import type { ScriptDefect } from '../../../lib/host/keepalived/scripts/defect.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { replace, scene, vip } from './edit-facts.ts'

const [path, backup] = ['/etc/init.d/lvs_real', '/var/backups/lvs_real']
const argv = ['--vip', vip, '--vip-script', path, '--backup', backup, '--backup-age', '7']

function given(facts: Partial<ScriptFacts>): Pick<Scenario, 'argv' | 'facts'> {
  return { argv, facts: scene('dr-well', replace({ script: { path, script: success({}), ...facts } })) }
}

const flawed = (flaw: ScriptDefect, backups?: BackupFact[]) => given({ script: success({ flaw }), backups })
const copied = (verdict: 'equal' | 'line ends' | 'differs', days = 1): BackupFact[] => [
  { path, backup, answer: success({ verdict, line: 3, age: days * 86_400 }) },
]

export const scriptScenarios: Scenarios = {
  'the VIP script and its backup are good': { ...given({ backups: copied('equal') }), state: 'OK' },
  'the VIP script is gone': {
    ...given({ script: failure('missing', `cannot read '${path}': no such file`) }),
    state: 'WARNING',
    rules: ['vip-script-missing'],
    names: [path],
  },
  'only root may read the VIP script': {
    ...given({ script: failure('denied', `cannot read '${path}': permission denied`) }),
    state: 'UNKNOWN',
    rules: ['vip-script-unreadable'],
  },
  'the VIP script has line ends of Windows, but its backup is good': {
    ...flawed({ reason: 'line ends', line: 1 }, copied('line ends')),
    state: 'WARNING',
    rules: ['vip-script-line-ends'],
    hints: ['s/\\r$//', path],
  },
  'one line of the VIP script comes from Windows': {
    ...flawed({ reason: 'line ends', line: 3 }),
    state: 'WARNING',
    rules: ['vip-script-line-ends'],
    names: ['line 3'],
  },
  'the VIP script has a byte order mark': {
    ...flawed({ reason: 'byte order mark' }),
    state: 'WARNING',
    rules: ['vip-script-line-ends'],
  },
  'the VIP script is not executable': {
    ...flawed({ reason: 'not executable' }),
    state: 'WARNING',
    rules: ['vip-script-cannot-run'],
    hints: [`chmod a+x ${path}`],
  },
  'the VIP script has no first line': {
    ...flawed({ reason: 'no first line' }),
    state: 'WARNING',
    rules: ['vip-script-cannot-run'],
  },
  'the shell of the VIP script is not installed': {
    ...flawed({ reason: 'no interpreter', interpreter: '/bin/ksh' }),
    state: 'WARNING',
    rules: ['vip-script-cannot-run'],
    names: ['/bin/ksh'],
  },
  'the VIP script has no backup': {
    ...given({ backups: failure('missing', 'no such file') }),
    state: 'WARNING',
    rules: ['backup-missing'],
    names: [backup],
  },
  'the backup of the VIP script is closed': {
    ...given({ backups: failure('denied', `cannot access '${backup}': permission denied`) }),
    state: 'UNKNOWN',
    rules: ['backup-unreadable'],
  },
  'the backup of the VIP script is outdated': {
    ...given({ backups: copied('differs', 9) }),
    state: 'WARNING',
    rules: ['backup-differs', 'backup-age'],
  },
  'the backup of the VIP script has line ends of Windows': {
    ...given({ backups: copied('line ends') }),
    state: 'WARNING',
    rules: ['backup-line-ends'],
    hints: [`cp -p ${path} ${backup}`],
  },
}
