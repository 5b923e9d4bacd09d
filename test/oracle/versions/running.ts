import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import type { Host } from '../../support/hosts/host.ts'
import { until } from '../../support/until.ts'

const configFile = '/etc/keepalived/keepalived.conf'

/** keepalived on a host of a scene. */
export interface Running {
  readonly host: Host
  start(options?: string): Promise<void>
  /** Starts keepalived without an expectation: it may refuse. */
  tryStart(options?: string): Promise<void>
  /** Writes another configuration, and sends SIGHUP. */
  reload(config: string): Promise<void>
  /** Sends SIGTERM, and waits until the process has ended. */
  stop(): Promise<void>
  log(): string
}

/** @param program the path of any keepalived. In the log its name is `keepalived`. */
export function makeRunning(host: Host, program: string): Running {
  const log = () => readFileSync(host.path('/var/log/messages'), 'utf8')
  const tryStart = async (options = '--log-detail') => {
    await host.run(['bash', '--norc', '-c', `exec -a keepalived ${program} --vrrp ${options}`])
  }
  const count = (text: string) => log().split(text).length
  return {
    host,
    log,
    tryStart,
    start: async options => {
      const before = count('Starting Keepalived v')
      await tryStart(options)
      await until(`keepalived of ${host.name} to start`, () =>
        count('Starting Keepalived v') > before ? true : undefined,
      )
    },
    reload: async config => {
      writeFileSync(host.path(configFile), config)
      await host.shell('kill -HUP $(cat /run/keepalived.pid)')
    },
    stop: async () => {
      await host.shell('kill $(cat /run/keepalived.pid)')
      await until(`keepalived of ${host.name} to end`, () =>
        existsSync(host.path('/run/keepalived.pid')) ? undefined : true,
      )
    },
  }
}

export function writeConfig(host: Host, config: string): void {
  writeFileSync(host.path(configFile), config)
}
