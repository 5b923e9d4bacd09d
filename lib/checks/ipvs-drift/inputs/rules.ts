import { declareValues, type Rules } from '@lvs/host/findings'
import { minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'

const unusableFile = {
  ...unknownRuleDefaults,
  shows: 'file',
  breaks: [],
} as const

/** The rules for inputs that keep the check from comparing the configuration with the table. */
export const inputRules = {
  'rules-file-error': {
    ...minorRisk,
    values: declareValues<{ file: string; line: number; losesService: boolean }>(),
    when: 'ipvsadm stops at a line of the rules file, or does not load a rule',
  },
  'config-not-loaded': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['loaded file'],
    when: 'a change of keepalived.conf or an included file waits for its reload, which would change a virtual server',
  },
  'config-error': {
    ...unusableFile,
    when: 'an error in keepalived.conf, or a line of a rules file that the check cannot evaluate, may hide a virtual server or a real server',
  },
  'nothing-configured': {
    ...unusableFile,
    when: 'keepalived.conf has no virtual server, or none that matches a value of --virtual-server',
  },
  'config-unreadable': {
    ...unusableFile,
    when: 'the check cannot read keepalived.conf',
  },
  'table-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read the IPVS table, or only a part of it',
  },
} as const satisfies Rules
