/** A director made of texts, on which all programs fail with the same words. */

import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { configFiles, scriptFacts } from '../../support/keepalived-config.ts'
import { makeStateDirectory, probesThatAnswer } from '../../support/probes.ts'
import { host } from '../fuzz/target.ts'

export interface Texts {
  readonly config: string
  /** Of HAProxy, of the unit on port 8080, and of the failed unit for port 8081. */
  readonly error: string
  readonly keepalived: string
}

const missing = failure('missing', 'it does not exist')

/** @param stored gets what the checks keep */
export function probesOfDirector({ config, error, keepalived }: Texts, stored: Map<string, string>): Probes {
  const now: number = Date.now()
  const entry = (MESSAGE: string, time: number): string =>
    `${JSON.stringify({ __REALTIME_TIMESTAMP: `${time}000`, PRIORITY: '3', SYSLOG_IDENTIFIER: 'Keepalived_vrrp', _PID: '27', MESSAGE })}\n`
  const texts: Readonly<Record<string, string | undefined>> = {
    ...host,
    '/proc': `${host['/proc']}\n70`,
    '/proc/70/stat': host['/proc/25/stat']?.replace('25 (keepalived)', '70 (haproxy)'),
    '/proc/70/status': host['/proc/25/status'],
    '/proc/70/net/dev': host['/proc/25/net/dev'],
    '/proc/70/cmdline': 'haproxy\0-f\0/etc/haproxy/haproxy.cfg\0',
    '/etc/haproxy/haproxy.cfg':
      'listen shop\n bind :80\n stats socket /run/stats\n server app1 192.0.2.21:80 check\n',
    'ss -Hlntu': 'tcp LISTEN 0 511 *:80 *:*\ntcp LISTEN 0 511 *:8080 *:*\n',
    'ss -Hlntp --cgroup': 'LISTEN 0 511 *:8080 *:* cgroup:/system.slice/app.service\n',
  }
  const unit: string = `Type=simple\nExecStart={ path=/bin/api ; argv[]=/bin/api --port 8081 ${error} ; }\nId=api.service\nTriggeredBy=\nLoadState=loaded\nActiveState=failed\nSubState=failed\nUnitFileState=enabled\n`
  const print = (program: string, words: string): string | undefined => {
    if (program === 'systemctl' && words.includes('*.service')) return unit
    if (program !== 'journalctl') return texts[`${program} ${words}`]
    // Only the last seconds of a unit count, and a busy machine needs longer to load the check.
    return words.includes('Keepalived') ? entry(keepalived, now) : entry(error, Date.now())
  }
  const read = async (path: string) =>
    texts[path] === undefined ? missing : success(Buffer.from(texts[path]))
  const state: string = `Server shop/app1 is DOWN, reason: Layer7 wrong status, code: 1045, info: "${error}"`
  return {
    ...probesThatAnswer(missing),
    readFile: read,
    readFileStart: read,
    readFileEnd: async path =>
      path === '/var/log/haproxy.log'
        ? success({ bytes: Buffer.from(`d1 haproxy[70]: ${state}\n`), offset: 0, modified: now })
        : missing,
    listDirectory: async path => (texts[path] === undefined ? missing : success(texts[path].split('\n'))),
    describeFile: async path =>
      /^\/etc\/haproxy|^\/run\/systemd\/system$/.test(path)
        ? success({ ...scriptFacts, modified: now })
        : missing,
    configFiles: async () => success(configFiles(config)),
    command: async (program, argv) => {
      const stdout: string | undefined = print(program, argv.join(' '))
      const stderr = {
        haproxy: `[ALERT] (9) : config : parsing [/etc/haproxy/haproxy.cfg:4] : ${error}`,
        keepalived,
      }
      return success({
        exitCode: stdout === undefined ? 1 : 0,
        signal: undefined,
        stdout: stdout ?? '',
        stderr: stdout === undefined ? (stderr[program as 'haproxy'] ?? error) : '',
        cut: false,
      })
    },
    store: makeStateDirectory(stored),
  }
}
