import { renderSections } from '@lvs/plugin/runner'
import { renderUsage } from '../help/usage.ts'
import { initOptions } from './options.ts'

const examples: Readonly<Record<string, string>> = {
  'lvs-checks init lvs1 lvs2 --ssh --cluster shop':
    'Write /etc/lvs-checks/shop.yaml. The monitoring uses ssh.',
  'lvs-checks init lvs1 lvs2 --ssh --nrpe': 'Ask by ssh, because NRPE is not set up yet.',
  'lvs-checks init lvs1 lvs2 -o shop.yaml': 'Ask by NRPE, and write to the current folder.',
}

export function initHelp(): string {
  return renderUsage('init', 'Ask the directors, and write the site file of their cluster', examples, [
    ...renderSections(initOptions, ''),
    '',
    'Every step:     lvs-checks docs guide',
    'What it writes: lvs-checks docs init',
  ])
}
