import { version } from '@lvs/checks/runtime'
import { renderSections } from '@lvs/plugin/runner'
import { whatIfOptions } from './options.ts'

const examples = {
  'lvs1 lvs2 --ssh': 'Every single failure, in a table. Name the cluster as for lvs-checks status.',
  '--site shop.yaml --fail lvs1:chk_haproxy': 'One tracker fails on one director.',
  '--site shop.yaml --stop web2': 'May I take this host out now, and what is the next step?',
  '--site shop.yaml --reboot lvs2': 'The same, and will it come back as it is?',
  '--site shop.yaml --reload lvs2=new.conf': 'What does loading this file do? Afterwards: has it arrived?',
  '--site shop.yaml --restart lvs2': 'May I restart its keepalived now?',
  '--from look.json --stop lvs1': 'A question about the moment that lvs-checks status --save has written.',
  '--files-only lvs1=a.conf lvs2=b.conf': 'Without any host, for CI and Ansible.',
}

export function whatIfHelp(): string {
  return `${[
    `lvs-checks what-if ${version} - Will clients notice a failure, a stop, a reboot or a reload? It changes nothing.`,
    '',
    'Usage',
    ...Object.entries(examples).flatMap(([words, about]) => [
      `  lvs-checks what-if ${words}`,
      `      ${about}`,
    ]),
    ...renderSections(whatIfOptions, ''),
    '',
    'Exit codes',
    '  0  safe: clients are served, after the usual short gap',
    '  1  degraded: they are served, but something gets worse',
    '  2  not safe: clients are hurt',
    '  3  cannot tell',
    '',
    'How to read the output: lvs-checks docs what-if',
  ].join('\n')}\n`
}
