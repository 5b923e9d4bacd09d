import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { replace, scene } from './edit-facts.ts'

export const loadScenarios: Scenarios = {
  'the load over 5 minutes': {
    argv: ['-w', '2,0.05,2', '-c', '3'],
    facts: scene('dr-well'),
    state: 'WARNING',
    rules: ['load'],
    names: ['0.08', '5 min', '0.05'],
    hints: ['ps -eo pcpu,stat,comm --sort=-pcpu'],
  },
  'the worst of the three loads': {
    argv: ['-w', '0.01', '-c', '0.2'],
    facts: scene('dr-well'),
    state: 'CRITICAL',
    rules: ['load'],
    names: ['0.4', '1 min', '0.2'],
  },
  'the load cannot be read': {
    argv: ['-w', '2'],
    facts: scene('dr-well', replace({ load: failure('denied', 'cannot read /proc/loadavg') })),
    state: 'UNKNOWN',
    rules: ['load-unreadable'],
    names: ['/proc/loadavg'],
  },
  'the load cannot be read, and has no thresholds': {
    facts: scene('dr-well', replace({ load: failure('denied', 'cannot read /proc/loadavg') })),
    state: 'OK',
  },
}
