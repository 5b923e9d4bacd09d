import { type ConfigGiven, configOptions } from '../../lib/checks/keepalived-config/options.ts'
import type { FileFacts } from '../../lib/host/files/file-facts.ts'
import { readFiles } from '../../lib/host/keepalived-conf/read-config.ts'
import {
  type ConfigFiles,
  includeKey,
  type SourceFile,
  type Sources,
} from '../../lib/host/keepalived-conf/sources.ts'
import { newestVersion } from '../../lib/host/keepalived-conf/version.ts'
import { type Failure, failure, type Outcome, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { parseOptions } from '../../lib/plugin/options/parse.ts'
import { sourceFile as fileOf } from './config-sources.ts'
import { probesThatAnswer } from './probes.ts'

/** The folder of all these files. */
export const directory = '/etc/keepalived'
export const mainPath = `${directory}/keepalived.conf`

/** A script that only root can change. */
export const scriptFacts: FileFacts = {
  type: 'file',
  mode: 0o755,
  owner: 0,
  group: 0,
  size: 100,
  modified: 0,
  inode: 1,
  firstLine: '#!/bin/sh\n',
  changeable: [],
}

/** A file as the parser sees it: each byte of the UTF-8 text is one latin1 character. */
export function sourceFile(
  text: string | Buffer,
  path = mainPath,
  status: SourceFile['status'] = 'read',
): SourceFile {
  const bytes = status === 'read' ? Buffer.from(text).toString('latin1') : ''
  return fileOf(path, bytes, status)
}

/** A main file and the files that it includes, by the pattern after `include`. */
export function configFiles(
  text: string | Buffer,
  { configId = 'lvs1', version = newestVersion, includes = {}, path = mainPath, status }: ConfigParts = {},
): ConfigFiles {
  const found = Object.entries(includes).map(([pattern, content]) => {
    const files = typeof content === 'string' ? [sourceFile(content, `${directory}/${pattern}`)] : content
    return [includeKey({ folder: directory, pattern }), files] as const
  })
  const sources: Sources = { main: [sourceFile(text, path, status)], includes: new Map(found) }
  return { sources, configId, version, diagnostics: [] }
}

interface ConfigParts {
  readonly configId?: string
  /** The keepalived that reads the files. */
  readonly version?: string
  /** The text of one file, or all files that match the pattern. */
  readonly includes?: Readonly<Record<string, string | readonly SourceFile[]>>
  readonly path?: string
  readonly status?: SourceFile['status']
}

/** The options of check_keepalived_config from a command line. */
export function configGiven(...argv: readonly string[]): ConfigGiven {
  const parsed = parseOptions({ ...commonOptions, ...configOptions }, argv, 'config')
  if (!parsed.ok) throw new Error(parsed.problem)
  return parsed.values
}

/** The model of a configuration. */
export function modelOf(text: string, path = mainPath) {
  return readFiles(configFiles(text, { path })).read.model
}

/** A director's configuration without mistakes. */
export const goodConfig = `global_defs {
    router_id lvs1
    enable_script_security
}
vrrp_instance VI_1 {
    state MASTER
    interface eth0
    virtual_router_id 51
    priority 200
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass hunter2
    }
    virtual_ipaddress {
        192.0.2.10/32
    }
}
virtual_server 192.0.2.10 80 {
    lb_algo wlc
    lb_kind DR
    protocol TCP
    real_server 192.0.2.11 80 {
        TCP_CHECK {
            connect_timeout 3
        }
    }
    real_server 192.0.2.12 80 {
        TCP_CHECK {
            connect_timeout 3
        }
    }
}
`

/** A configuration with one change. */
export function edit(from: string | RegExp, to: string, text = goodConfig): string {
  const edited = text.replace(from, () => to)
  if (edited === text) throw new Error(`${from} is not in the configuration`)
  return edited
}

/** More lines in a block of the good configuration, or of another one. */
export const inGlobals = (lines: string, text?: string) =>
  edit('    router_id lvs1\n', `    router_id lvs1\n${lines}\n`, text)
export const inInstance = (lines: string, text?: string) =>
  edit('    virtual_ipaddress {\n', `${lines}\n    virtual_ipaddress {\n`, text)
export const inVirtualServer = (lines: string, text?: string) =>
  edit('    protocol TCP\n', `    protocol TCP\n${lines}\n`, text)
export const inRealServer = (lines: string, text?: string) =>
  edit('    real_server 192.0.2.11 80 {\n', `    real_server 192.0.2.11 80 {\n${lines}\n`, text)

/** A configuration with auth_hmac instead of a password, or with neither. */
export function signed(text: string, keys?: string, more = ''): string {
  const block = keys === undefined ? '' : `auth_hmac {\nactive_key 1\n${keys}\n${more}\n}\n`
  return edit(/ {4}authentication.*?\}\n/s, block, text)
}

/** The configuration of the other director. */
export const peerConfig = goodConfig
  .replace('lvs1', 'lvs2')
  .replace('state MASTER', 'state BACKUP')
  .replace('priority 200', 'priority 100')

/** The data of a host for check_keepalived_config. Everything else is missing. */
export interface World {
  readonly configs?: Readonly<Record<string, Outcome<ConfigFiles>>>
  /** The attributes of files by path, or the reason why a file cannot be read. */
  readonly files?: Readonly<Record<string, Partial<FileFacts> | Failure>>
  readonly contents?: Readonly<Record<string, Outcome<string>>>
  /** The output of programs, by name. */
  readonly commands?: Readonly<Record<string, Outcome<Partial<Printed>>>>
}

interface Printed {
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  readonly stdout: string
  readonly stderr: string
}

const usualFile: FileFacts = {
  type: 'file',
  mode: 0o644,
  owner: 0,
  group: 0,
  size: 0,
  modified: Date.now(),
  inode: 1,
  firstLine: '',
  changeable: [],
}

const usualContents = {
  '/proc/self/net/dev': `Inter-|   Receive                            |  Transmit
 face |bytes    packets errs drop fifo frame |bytes    packets errs drop fifo colls
    lo:    5176      54    0    0    0     0     5176      54    0    0    0     0
  eth0: 2120345    9183    0    0    0     0   912388    7021    0    0    0     0
`,
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/bash\nkeepalived_script:x:999:999::/:/usr/sbin/nologin\n',
  '/etc/group': 'root:x:0:\n',
}

/** The probes of such a host. Its interfaces are lo and eth0. */
export function probesOf({ configs = {}, files = {}, contents = {}, commands = {} }: World): Probes {
  const readable: Readonly<Record<string, Outcome<string>>> = {
    ...Object.fromEntries(Object.entries(usualContents).map(([path, text]) => [path, success(text)])),
    ...contents,
  }
  const missing = (path: string) => failure('missing', `cannot read '${path}': no such file`)
  return {
    ...probesThatAnswer(failure('missing', 'not part of this test')),
    configFiles: (path, configId = 'lvs1', _, reader) => {
      const found = configs[path] ?? missing(path)
      if (!found.ok) return Promise.resolve(found)
      const version = typeof reader === 'string' ? reader : found.value.version
      return Promise.resolve(success({ ...found.value, configId, version }))
    },
    describeFile: path => {
      const found = files[path] ?? missing(path)
      return Promise.resolve('ok' in found ? found : success({ ...usualFile, ...found }))
    },
    readFile: path => {
      const found = readable[path] ?? missing(path)
      return Promise.resolve(found.ok ? success(Buffer.from(found.value)) : found)
    },
    command: name => {
      const found = commands[name] ?? failure('missing', `${name} is not installed`)
      const usual = { exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false }
      return Promise.resolve(found.ok ? success({ ...usual, ...found.value }) : found)
    },
  }
}
