import { runCommand } from '../../../../lib/host/findings/action.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { configFiles, edit, goodConfig, mainPath, probesOf } from '../../../support/keepalived-config.ts'
import type { Scenarios } from '../../../support/scenario.ts'

const configs = { [mainPath]: success(configFiles(goodConfig)) }
const hint = `setfacl -m u:nagios:r ${mainPath}`
const unreadable = (...answer: Parameters<typeof failure>) => ({
  probes: probesOf({ configs: { [mainPath]: failure(...answer) } }),
})

export const readingMistakes: Scenarios = {
  'a good configuration': {
    probes: probesOf({ configs }),
    state: 'OK',
    names: [mainPath, '1 VRRP instance', '1 virtual server', '2 real servers'],
  },
  'keepalived.conf does not exist': {
    ...unreadable('missing', `cannot read '${mainPath}': no such file`),
    state: 'UNKNOWN',
    rules: ['config-missing'],
    names: [mainPath],
  },
  'keepalived.conf cannot be read by this user': {
    ...unreadable('denied', `cannot read '${mainPath}': permission denied`, [runCommand(hint)]),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: [mainPath],
    hints: [hint],
  },
  'keepalived.conf is too long': {
    ...unreadable('malformed', `'${mainPath}' has 2147483648 bytes`),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
  },
  'keepalived.conf is not read in time': {
    ...unreadable('timeout', `cannot read '${mainPath}': no answer within 10 s`),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
  },
  ...conditions(),
}

/** Lines with @, which are for one director each. */
function conditions(): Scenarios {
  const on = (text: string) => ({ probes: probesOf({ configs: { [mainPath]: success(configFiles(text)) } }) })
  const both = edit('    priority 200', '    @lvs1 priority 200\n    @lvs2 priority 100')
  return {
    'lines with @ for both directors': { ...on(both), state: 'OK' },
    'lines with @ for the other director only': {
      ...on(edit('    priority 200', '    priority 200\n    @lvs2 priority 100')),
      state: 'OK',
    },
    'a copy on the monitoring host, with lines for two directors': {
      argv: ['--copy'],
      ...on(both.replaceAll('@lvs1', '@d1')),
      state: 'UNKNOWN',
      rules: ['config-id'],
      names: ['d1', 'lvs2'],
      hints: ['--config-id d1'],
    },
    '--config-id that no line has': {
      argv: ['--config-id', 'lvs3'],
      ...on(both),
      state: 'UNKNOWN',
      rules: ['config-id', 'priority-missing'],
      names: ['lvs3', '@lvs1', '@lvs2'],
    },
    'all lines are for other directors': {
      ...on('@a global_defs {\n@b }\n'),
      state: 'UNKNOWN',
      rules: ['config-id'],
      names: ['lvs1', '@a', '@b'],
      hints: ['ps -C keepalived -o args='],
    },
  }
}
