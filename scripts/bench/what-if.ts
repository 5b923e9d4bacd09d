/** `npm run bench -- --what-if`: the time for every single failure of a large cluster. */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { largeConfig } from '../../test/support/large-cluster.ts'
import { makeDirectory } from '../../test/support/temporary.ts'
import { median } from './statistics.ts'

const program: string = fileURLToPath(new URL('../../dist/lvs-checks', import.meta.url))
const rounds = 7
const names = ['lvs1', 'lvs2'] as const

const designs: Readonly<Record<string, (name: 'lvs1' | 'lvs2') => string>> = {
  'one instance': name => largeConfig(name, 500),
  '250 instances, each with a script': name =>
    largeConfig(name, 500).replace(/^vrrp_instance .*?^}/ms, writeInstances(name === 'lvs1' ? 150 : 100)),
}

function writeInstances(priority: number): string {
  const write = (id: number): string => `vrrp_script chk_${id} {\n script /usr/bin/true\n weight -60\n}
vrrp_instance VI_${id} {\n interface eth0\n virtual_router_id ${id}\n priority ${priority}
 virtual_ipaddress {\n  198.51.100.${id}\n  198.51.101.${id}\n }\n track_script {\n  chk_${id}\n }\n}`
  return Array.from({ length: 250 }, (_, at) => write(at + 1)).join('\n')
}

export function benchWhatIf(): string {
  const rows = Object.entries(designs).map(([design, write]) => {
    using directory = makeDirectory()
    for (const name of names) directory.write(`${name}.conf`, write(name))
    const runs = Array.from({ length: rounds }, () => [
      measure(directory.path, []),
      measure(directory.path, ['--fail', 'lvs2:eth0']),
    ])
    const [all, one] = [0, 1].map(at => median(runs.map(run => run[at]?.seconds ?? 0)).toFixed(2))
    return `| ${design} | ${/\d+(?= single failures)/.exec(runs[0]?.[0]?.stdout ?? '')} | ${all} s | ${one} s |`
  })
  return `2 directors with 500 virtual and 2,000 real servers, by --files-only. Medians of ${rounds} runs of the whole program.

| design | failures | all failures | one failure |
|---|--:|--:|--:|
${rows.join('\n')}
`
}

function measure(
  cwd: string,
  words: readonly string[],
): { readonly seconds: number; readonly stdout: string } {
  const argv = ['what-if', '--files-only', ...names.map(name => `${name}=${name}.conf`), ...words]
  const began = performance.now()
  const { status, stdout } = spawnSync(program, argv, { cwd, encoding: 'utf8' })
  if (status !== 0)
    throw new Error(`what-if has not called the healthy cluster safe: ${stdout.slice(0, 500)}`)
  return { seconds: (performance.now() - began) / 1000, stdout }
}
