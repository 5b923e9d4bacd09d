import type { Keywords } from '../../lib/host/keepalived-conf/keyword.ts'
import { rootKeywords } from '../../lib/host/keepalived-conf/keywords/root.ts'
import { isNewer } from '../../lib/host/keepalived-conf/version.ts'
import type { ConfigCase } from './keepalived.ts'

/** Correct and wrong values of a keyword. */
const values = [
  '',
  '0',
  '1',
  '-1',
  '99999999999',
  'ten',
  '1.5',
  '2s',
  'x y',
  '192.0.2.5',
  '2001:db8::5',
  'on',
  'off',
  'eth0',
  '""',
  '300',
  '/bin/true',
  'NAT',
  '"',
]

/** The parameters after the keyword of a block. */
export const headers: Readonly<Record<string, string>> = {
  virtual_server: '192.0.2.10 80',
  real_server: '192.0.2.20 80',
  virtual_server_group: 'GROUP',
  vrrp_instance: 'INSTANCE',
  vrrp_sync_group: 'SYNC',
  track_group: 'TRACK',
  vrrp_script: 'SCRIPT',
  vrrp_track_process: 'PROCESS',
  bfd_instance: 'SESSION',
  track_file: 'FILE',
  vrrp_track_file: 'FILE',
}

/** Other lines that a block needs before the tested line. */
const contents: Readonly<Record<string, string>> = {
  virtual_server: 'lvs_sched rr\nlvs_method DR\nprotocol TCP',
  vrrp_instance: 'interface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n192.0.2.9\n}',
  vrrp_sync_group: 'group {\nINSTANCE\n}',
  vrrp_script: 'script /bin/true',
  vrrp_track_process: 'process haproxy',
  track_file: 'file /tmp/file',
  vrrp_track_file: 'file /tmp/file',
  bfd_instance: 'neighbor_ip 192.0.2.2',
  garp_group: 'garp_interval 1\ninterface eth0',
  HTTP_GET: 'url {\npath /\n}',
  SSL_GET: 'url {\npath /\n}',
  url: 'path /',
  MISC_CHECK: 'misc_path /bin/true',
}

/** These keywords create files or move processes even with -t. */
const untouched = [
  'net_namespace',
  'net_namespace_ipvs',
  'instance',
  'use_pid_dir',
  'reload_file',
  'config_save_dir',
  'tmp_config_directory',
]

/** Encloses a line in blocks, with all lines that these blocks need. */
function put(path: readonly string[], line: string): string {
  const [root] = path
  const inner = path.reduceRight(
    (text, block) => `${block} ${headers[block] ?? ''} {\n${contents[block] ?? ''}\n${text}\n}`,
    root === 'virtual_server' && path.length === 1
      ? `${line}\nreal_server 192.0.2.20 80 {\nTCP_CHECK {\n}\n}`
      : line,
  )
  const security = 'global_defs {\nscript_user root\nenable_script_security\n}\n'
  const before = root === 'global_defs' || path.length === 0 ? '' : security
  const after = root === 'vrrp_sync_group' ? put(['vrrp_instance'], 'priority 100') : ''
  return `${before}${inner}\n${after.replace(security, '')}`
}

/**
 * Puts each keyword that is not a block into its block, with `perKeyword` different values. The next keyword gets the
 * next values.
 * @param version of keepalived: it knows only the keywords of this version
 */
export function valueCases(perKeyword: number, version = '2.2.7'): ConfigCase[] {
  const cases: ConfigCase[] = []
  let next = 0
  const visit = (keywords: Keywords, path: readonly string[]) => {
    for (const [name, { shape, since, children = {} }] of Object.entries(keywords)) {
      if (isNewer(since, version) || untouched.includes(name)) continue
      visit(children, [...path, name])
      if (shape !== undefined) continue
      for (let count = 0; count < perKeyword; count++) {
        const line = `${name} ${values[next++ % values.length] ?? ''}`.trim()
        const files = new Map([['keepalived.conf', { text: put(path, line) }]])
        cases.push({ name: `${[...path, ''].join('/')}${line}`, files, main: 'keepalived.conf' })
      }
    }
  }
  visit(rootKeywords, [])
  return cases
}

/** Puts each keyword that came with a certain version into its block: older versions must report it, and later ones not. */
export function sinceCases(keywords: Keywords = rootKeywords, path: readonly string[] = []): ConfigCase[] {
  return Object.entries(keywords).flatMap(([name, { shape, since, children = {} }]) => {
    const inner = sinceCases(children, [...path, name])
    if (since === undefined) return inner
    const line =
      shape === undefined ? `${name} 1` : `${name} ${headers[name] ?? ''} {\n${contents[name] ?? ''}\n}`
    const files = new Map([['keepalived.conf', { text: put(path, line) }]])
    const own = { name: `${[...path, name].join('/')} since ${since}`, files, main: 'keepalived.conf' }
    return untouched.includes(name) ? inner : [own, ...inner]
  })
}
