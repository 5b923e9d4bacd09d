/** Runs the commands and checks of the product on a cluster with markers, and collects all that they emit. */
import { spawn } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { usualPath } from '../../../support/binary.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'
import { findMarkers } from './markers.ts'

/** Texts that must have no marker, by their source. */
export type Emitted = Map<string, string>

export const site: string = '/etc/lvs-checks/shop.yaml'

export const onDirector: readonly string[] = [
  'check_lvs_director -vvv',
  'check_ipvs_drift -vvv --run-scripts',
  'check_keepalived_config -vvv --keepalived-test',
  'check_lvs_realserver --local-service 192.0.2.10:8080 -vvv',
]

export const moreOnDirector: readonly string[] = [
  'check_ipvs_drift --output json',
  'check_ipvs_drift --output prometheus',
  'check_keepalived_config --output json',
  'check_vip_conflict --config /etc/keepalived/keepalived.conf -vvv',
  'check_vip_ping --config /etc/keepalived/keepalived.conf -p 1 -vvv',
  'check_vip_service --config /etc/keepalived/keepalived.conf -I 192.0.2.10 -p 81 -vvv',
  'check_lvs_cluster --agent --describe',
  'check_lvs_cluster --agent --boot',
  'check_lvs_cluster --agent --since 1h',
  'status -v',
  'try-script',
  'try-script chk_db',
  'permissions',
]

export const onMonitor: readonly string[] = [
  `status --site ${site} -v --since 1h --save /run/out/snapshot.json --html /run/out/page.html --html-details`,
  `check_lvs_cluster --site ${site} --shared 70,new -vvv`,
]

export const moreOnMonitor: readonly string[] = [
  `status --site ${site} --output json`,
  `status --site ${site} --output prometheus`,
  `status --site ${site} --history`,
  `check_lvs_cluster --site ${site} --configuration -v`,
  `check_lvs_failover --site ${site} -vvv`,
  `what-if --site ${site} --stop 192.0.2.21 -v`,
  `what-if --site ${site} --reload lvs1 -v`,
  `what-if --site ${site} --reboot lvs1 --output json`,
  `diff --site ${site}`,
  `diff --site ${site} --since 1h`,
  `ssh-setup --site ${site}`,
  'init lvs1 --ssh --cluster other -o /run/out/other-$$.yaml',
]

/** The commands that generate files. `copy` is a copy of keepalived.conf. */
export const generate = (formats: readonly string[], copy: string): string[] => [
  ...formats.map(format => `objects ${format} --site ${site} -o /run/out/${format}`),
  `objects nagios --classic ${copy} --anyway --monitoring 192.0.2.100 --host lvs1=192.0.2.2 -o /run/out/classic`,
]

/**
 * Runs each line after `lvs-checks`, and keeps its output.
 * @param prefix a program that starts the command
 */
export async function runAll(
  emitted: Emitted,
  phase: string,
  host: Host,
  lines: readonly string[],
  prefix: string = '',
): Promise<void> {
  for (const line of lines) {
    const script: string = `PATH=$PATH:/usr/local/bin; ${prefix} lvs-checks ${line}`
    const { stdout, stderr, exitCode } = await host.run(['sh', '-c', script], { seconds: 300 })
    expect(exitCode, `${line}\n${stdout}${stderr}`).toBeOneOf([0, 1, 2, 3])
    expect(stdout + stderr, line).not.toMatch(/unknown option|internal error|shop\.yaml:\d/)
    emitted.set(`${phase}, ${host.name}: ${line}`, stdout + stderr)
  }
}

/** Keeps the files in these directories, except those in which the user has written the secrets, and their closed copies. */
export async function keepFiles(emitted: Emitted, phase: string, host: Host, places: string): Promise<void> {
  const closed: string = "\\( -name '*.ini' -o -name 'shop.yaml*' -o -name copy.conf \\) ! -perm -o=r"
  const all: string = await host.shell(`find ${places} -type f -size -20M ! \\( ${closed} \\) 2>/dev/null |
    while read -r file; do printf '\\n==> %s\\n' "$file"; gzip -cdf <"$file" 2>/dev/null | tr -d '\\0'; done`)
  for (const part of all.split('\n==> ').slice(1))
    emitted.set(`${phase}, ${host.name}: ${part.split('\n', 1)}`, part)
}

/** The packets of the monitoring host. */
export interface Capture extends Disposable {
  /** Expects that the test requests have only the secrets of the site file, and keeps all other packets. */
  keep(emitted: Emitted): void
}

/** Starts tcpdump of this machine in the network of the monitoring host. */
export async function capture(monitor: Host): Promise<Capture> {
  const directory = makeDirectory()
  const requests: string = 'tcp and (portrange 80-84 or port 8080)'
  // keepalived itself sends auth_pass to everybody, so only the packets of this host count. Those of ssh are encrypted.
  const own: string = 'host 192.0.2.100'
  const filters = {
    requests: `${own} and ${requests}`,
    others: `${own} and not (${requests}) and not port 22`,
  }
  const children = Object.entries(filters).map(([name, filter]) => {
    const words: string[] = ['tcpdump', '-Z', 'root', '-Ui', 'eth0', '-w', join(directory.path, name), filter]
    return spawn('nsenter', ['--target', `${monitor.pid}`, '--net', ...words], {
      stdio: 'ignore',
      env: { PATH: usualPath },
    })
  })
  await until('tcpdump', () => readdirSync(directory.path).length === 2 || undefined)
  const read = (name: string): string => readFileSync(join(directory.path, name), 'latin1')
  return {
    keep(emitted) {
      emitted.set('other packets', read('others'))
      const sent: string[] = [...findMarkers(read('requests')).keys()]
      expect.soft(sent.filter(place => !place.startsWith('site:'))).toEqual([])
      const names = ['url-path', 'authorization', 'header', 'post', 'send', 'website-path', 'call']
      expect.soft(sent).toEqual(expect.arrayContaining(names.map(name => `site:${name}`)))
    },
    [Symbol.dispose]() {
      for (const child of children) child.kill('SIGKILL')
      directory[Symbol.dispose]()
    },
  }
}
