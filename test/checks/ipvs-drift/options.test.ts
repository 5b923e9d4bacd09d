import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { isSelected } from '../../../lib/checks/ipvs-drift/options.ts'
import type { ServiceId } from '../../../lib/host/addresses/service.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { readOptions } from '../../support/drift.ts'
import { parseOutput } from '../../support/output.ts'
import { deafProbes } from '../../support/probes.ts'

const web: ServiceId = { kind: 'address', protocol: 'TCP', family: 4, address: '192.0.2.10', port: 80 }
const secure: ServiceId = { ...web, port: 443 }
const web6: ServiceId = { ...web, family: 6, address: '2001:db8::10' }
const marked: ServiceId = { kind: 'fwmark', family: 6, mark: 5 }
const all = { web, secure, web6, marked }

describe('--virtual-server and --ignore', () => {
  const table: readonly (readonly [string[], (keyof typeof all)[]])[] = [
    [[], ['web', 'secure', 'web6', 'marked']],
    [
      ['--virtual-server', '192.0.2.10'],
      ['web', 'secure'],
    ],
    [['--virtual-server', '192.0.2.10:443'], ['secure']],
    [['--virtual-server', '[2001:db8:0::10]:80'], ['web6']],
    [['--virtual-server', '2001:db8::10'], ['web6']],
    [['--virtual-server', 'fwmark:5'], ['marked']],
    [
      ['--virtual-server', 'FWM:5', '--virtual-server', '192.0.2.10:80'],
      ['web', 'marked'],
    ],
    [
      ['--ignore', '192.0.2.10'],
      ['web6', 'marked'],
    ],
    [
      ['--ignore', '192.0.2.0/28'],
      ['web6', 'marked'],
    ],
    [
      ['--ignore', '192.0.2.0/29', '--ignore', '2001:db8::/32'],
      ['web', 'secure', 'marked'],
    ],
    [
      ['--virtual-server', '0.0.0.0/0'],
      ['web', 'secure'],
    ],
    [['--virtual-server', '192.0.2.10', '--ignore', '192.0.2.10:80'], ['secure']],
  ]
  test.each(table)('%j', (argv, expected) => {
    const options = readOptions(argv)
    const selected = Object.entries(all).filter(([, service]) => isSelected(service, options))
    expect(selected.map(([name]) => name)).toEqual(expected)
  })
})

test.each<[argv: string[], names: string[]]>([
  [
    ['--table', '/x', '--ipvsadm'],
    ['--table', '--ipvsadm'],
  ],
  [
    ['--table', '/x', '--pid-file', '/y'],
    ['--table', '--pid-file'],
  ],
  [
    ['-w', '50:', '-c', '75:'],
    ['-w', '-c'],
  ],
  [
    ['--no-health-checks', '--run-scripts'],
    ['--no-health-checks', '--run-scripts'],
  ],
  [['--virtual-server', 'www.example.com'], ['www.example.com']],
  [['--virtual-server', 'fwmark:x'], ['fwmark:x']],
  [['--ignore', '192.0.2.0/33'], ['192.0.2.0/33']],
  [['--ignore', '192.0.2/24'], ['192.0.2/24']],
  [['-w', '75'], ["'75' is not a lower threshold in percent, use '75:' for at least 75 %"]],
  [['-c', '50%'], ["use '50:' for at least 50 %"]],
  [['-w', 'half'], ["in percent, such as '100:'"]],
  [['--config', ''], ['--config']],
  [
    ['-H', '192.0.2.1'],
    ['-H', 'NRPE'],
  ],
  [['--state', 'real-server-mising=ok'], ['real-server-missing']],
])('invalid options: %j', async (argv, names) => {
  const surroundings = { probes: deafProbes, colour: false }
  const { exitCode, stdout } = await run(check, argv, new AbortController().signal, surroundings)
  expect(exitCode).toBe(3)
  for (const name of names) expect(parseOutput(stdout).sentence).toContain(name)
})
