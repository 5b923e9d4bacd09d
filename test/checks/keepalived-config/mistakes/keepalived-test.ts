import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inInstance,
  mainPath,
  probesOf,
  type World,
} from '../../../support/keepalived-config.ts'
import type { Scenarios } from '../../../support/scenario.ts'

const test7 = `(${mainPath}: Line 7) WARNING - interface eth0 for vrrp_instance VI_1 doesn't exist\n`
const keepalived = (printed: NonNullable<World['commands']>[string], config = goodConfig) => ({
  argv: ['--keepalived-test'],
  probes: probesOf({
    configs: { [mainPath]: success(configFiles(config)) },
    files: { '/bin/true': { mode: 0o755 } },
    contents: { '/etc/passwd': success('nobody:x:65534:65534::/:/usr/sbin/nologin\n') },
    commands: { keepalived: printed },
  }),
})

export const testMistakes: Scenarios = {
  'keepalived -t reports nothing': { ...keepalived(success({})), state: 'OK' },
  'keepalived -t reports something that no rule reports': {
    ...keepalived(success({ exitCode: 5, stderr: test7.repeat(3) })),
    state: 'WARNING',
    rules: ['keepalived-says'],
    names: ['interface eth0 for vrrp_instance VI_1'],
  },
  'keepalived -t reports an interface, with --copy': {
    ...keepalived(success({ exitCode: 5, stderr: test7 })),
    argv: ['--keepalived-test', '--copy'],
    state: 'OK',
  },
  'keepalived -t reports the same as a rule': {
    ...keepalived(
      success({
        exitCode: 5,
        stderr: `${test7.replace('eth0', 'eht0')}Non-existent interface specified in configuration\n`,
      }),
      edit('interface eth0', 'interface eht0'),
    ),
    state: 'CRITICAL',
    rules: ['interface-missing'],
  },
  'keepalived -t fails without a message': {
    ...keepalived(success({ exitCode: 4 })),
    state: 'WARNING',
    rules: ['keepalived-says'],
    names: ['4'],
  },
  'keepalived is not installed': {
    ...keepalived(failure('missing', 'keepalived is not installed')),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    hints: ['apt-get install keepalived'],
  },
  'keepalived -t crashes': {
    ...keepalived(success({ exitCode: undefined, signal: 'SIGSEGV' })),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    names: ['SIGSEGV'],
  },
  'keepalived -t is ended by a signal': {
    ...keepalived(success({ exitCode: undefined, signal: 'SIGTERM' })),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    names: ['SIGTERM'],
  },
  'keepalived -t ends itself at a script of another user, as 2.2.7 does': {
    ...keepalived(
      success({ exitCode: undefined, signal: 'SIGTERM' }),
      inInstance('notify "/bin/true" nobody'),
    ),
    state: 'OK',
  },
}
