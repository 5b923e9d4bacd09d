import { renderSections } from '../../runtime/cli/help.ts'
import { version } from '../../runtime/version.ts'
import { initOptions } from './options.ts'

const examples: Readonly<Record<string, string>> = {
  'lvs-checks init lvs1 lvs2 --ssh --cluster shop':
    'Write /etc/lvs-checks/shop.yaml. The monitoring uses ssh.',
  'lvs-checks init lvs1 lvs2 --ssh --nrpe': 'Ask by ssh, because NRPE is not set up yet.',
  'lvs-checks init lvs1 lvs2 -o shop.yaml': 'Ask by NRPE, and write to the current folder.',
}

export function initHelp(): string {
  return `${[
    `lvs-checks init ${version} - Ask the directors, and write the site file of their cluster`,
    '',
    'Usage',
    ...Object.entries(examples).flatMap(([command, about]) => [`  ${command}`, `      ${about}`]),
    ...renderSections(initOptions, ''),
    '',
    'Every step:     lvs-checks docs guide',
    'What it writes: lvs-checks docs init',
  ].join('\n')}\n`
}
