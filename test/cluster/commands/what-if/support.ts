import { parts } from '../../../../lib/checks/registry.ts'
import { runWhatIf } from '../../../../lib/cluster/commands/what-if/command.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { makeDirectory } from '../../../support/temporary.ts'

export const script = (name: string, lines = '') =>
  `vrrp_script ${name} {\n  script "/usr/bin/true"\n  ${lines}\n}\n`

export const instance = ({
  name = 'VI_1',
  id = 51,
  priority = 100,
  vip = '192.0.2.10',
  tracks = '',
  lines = '',
}) =>
  `vrrp_instance ${name} {
  interface eth0
  virtual_router_id ${id}
  priority ${priority}
  virtual_ipaddress {
    ${vip}/24
  }
  ${tracks && `track_script {\n    ${tracks}\n  }`}
  ${lines}
}
`

export const virtualServer = (servers: readonly string[], lines = '', front = '192.0.2.10 80') =>
  `virtual_server ${front} {\n  lb_algo rr\n  lb_kind DR\n  protocol TCP\n  delay_loop 5\n  ${lines}\n${servers
    .map(address => `  real_server ${address} 80 {\n    TCP_CHECK {\n    }\n  }\n`)
    .join('')}}\n`

/** The files of lvs1 with priority 150, and of lvs2 with priority 100. */
export const pair = (write: (priority: number, name: string) => string) => ({
  'lvs1.conf': write(150, 'lvs1'),
  'lvs2.conf': write(100, 'lvs2'),
})

const refuse = async () => failure('denied', 'the test allows no program and no connection')

/** Runs the command in a folder with these files, which is also the folder of the site files. `@` stands for its path. */
export async function whatIf(files: Record<string, string>, words: readonly string[]) {
  using folder = makeDirectory()
  for (const [name, text] of Object.entries(files)) folder.write(name, text)
  const probes = { ...realProbes, command: refuse, tcp: refuse, http: refuse }
  const program = { checks: parts, probes, colour: false, siteDirectory: folder.path }
  const argv = words.map(each => each.replace('@', `${folder.path}/`))
  const { exitCode, stdout } = await runWhatIf(argv, new AbortController().signal, program)
  return { exitCode, stdout: stdout.replaceAll(`${folder.path}/`, '') }
}

/** With --files-only, for each file whose name begins with lvs. */
export function fromFiles(files: Record<string, string>, ...words: string[]) {
  const named = Object.keys(files).flatMap(name =>
    name.startsWith('lvs') ? `${name.replace('.conf', '')}=@${name}` : [],
  )
  return whatIf(files, ['--files-only', ...named, ...words])
}
