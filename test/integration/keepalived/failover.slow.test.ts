import { existsSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask, type Verdict } from '../../support/verdict.ts'
import { master, startKeepalived, startPair, untilBound } from '../../support/vrrp.ts'

const both = Object.values(vips)

interface Watch {
  /** All results so far. */
  readonly seen: Verdict[]
  /** Stops after one more run, which shows the present state. */
  stop(): Promise<void>
}

/** Runs a check again and again. */
function watch(host: Host, check: string, argv: readonly string[]): Watch {
  const seen: Verdict[] = []
  let stopped = false
  const asking = (async () => {
    for (let last = false; !last; ) {
      last = stopped
      seen.push(await ask(host, check, argv))
    }
  })()
  return {
    seen,
    stop: () => {
      stopped = true
      return asking
    },
  }
}

/** Lets the first `ip address` of a check read the addresses, but holds back its output. */
const slowIp = `#!/bin/sh
PATH=/usr/sbin:/usr/bin:/sbin:/bin
case "$(id -u) $*" in '65534 '*address*) mkdir /run/gate/first 2>/dev/null || exec ip "$@" ;; *) exec ip "$@" ;; esac
output=$(ip "$@")
: >/run/gate/reached
until [ -e /run/gate/open ]; do sleep 0.05; done
printf '%s\\n' "$output"
`

/** Runs check_lvs_director so that it reads the addresses before the move, and everything after them when the move is over. */
async function askAcross(host: Host, move: () => Promise<void>): Promise<Verdict> {
  await host.shell(
    'mount -t tmpfs -o mode=755 none /usr/local/sbin; rm -rf /run/gate; mkdir -m 777 /run/gate',
  )
  writeFileSync(host.path('/usr/local/sbin/ip'), slowIp, { mode: 0o755 })
  const asking = ask(host, 'check_lvs_director', ['-t', '80'], { seconds: 85 })
  await until(
    'the check to read the addresses',
    () => existsSync(host.path('/run/gate/reached')) || undefined,
    30,
  )
  await move()
  writeFileSync(host.path('/run/gate/open'), '')
  return asking
}

need(...sceneNeeds)('a clean failover and failback', () => {
  test.concurrent('no false alarm while the VIPs move', async () => {
    await using lan = await makeLan()
    const { d1, d2, r1, m } = lan
    const pair = await startPair(lan)
    await r1.shell('busybox httpd -p 80 -h /run')
    const service = ['--vip', vips[4], '--vip', vips[6], '-p', '80']
    // On a busy machine, the check may not find the MAC of d2 within its one second.
    await m.shell('ping -c 1 -w 30 192.0.2.3')
    const outside = watch(m, 'check_vip_conflict', allOptions)
    const standby = watch(d2, 'check_lvs_director', [])
    const server = watch(r1, 'check_lvs_realserver', service)
    await untilArping(m)
    await pair.d1.stop()
    await untilBound(true, both, d2)
    await standby.stop()
    const absent = await ask(d1, 'check_lvs_director')
    expect(absent.rules[0], absent.stdout).toBe('keepalived-not-running')
    const back = watch(d1, 'check_lvs_director', [])
    const other = watch(d2, 'check_lvs_director', [])
    await startKeepalived(d1, master)
    await untilBound(true, both, d1)
    await untilBound(false, both, d2)
    await Promise.all([outside.stop(), back.stop(), other.stop(), server.stop()])

    for (const { state, stdout } of [...standby.seen, ...other.seen, ...server.seen]) {
      expect(state, stdout).toBe('OK')
    }
    // True until keepalived has started.
    for (const { state, rules, stdout } of back.seen) {
      if (state !== 'OK') expect(rules, stdout).toEqual(['keepalived-not-running'])
    }
    expect(back.seen.at(-1)?.state, back.seen.at(-1)?.stdout).toBe('OK')
    // During the move the holder may be unknown, but that is all.
    for (const { state, rules, stdout } of outside.seen) {
      if (state !== 'OK') expect({ state, rules }, stdout).toEqual({ state: 'UNKNOWN', rules: ['hand-over'] })
    }
    expect(outside.seen.at(-1)?.state, outside.seen.at(-1)?.stdout).toBe('OK')
  })

  test.concurrent('no false alarm on a director whose role changes in the middle of its check', async () => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    const pair = await startPair(lan)
    const rising = await askAcross(d2, async () => {
      await pair.d1.stop()
      await untilBound(true, both, d2)
    })
    const falling = await askAcross(d2, async () => {
      await startKeepalived(d1, master)
      await untilBound(false, both, d2)
    })
    for (const { state, stdout } of [rising, falling]) expect(state, stdout).toBe('OK')
    // The old roles show that the checks had read the addresses before the move.
    expect(rising.text).toContain('VI_1 BACKUP, VI_2 BACKUP')
    expect(falling.text).toContain('VI_1 MASTER, VI_2 MASTER')
  })

  test.concurrent('keepalived is restarted on the MASTER during a check: the VIPs move to the other director and back', async () => {
    await using lan = await makeLan()
    const { d1, d2, m } = lan
    const pair = await startPair(lan)
    // d1 answers the first request, d2 the second one, and d1 the last one.
    const asking = [m, d1, d2].map(host => ask(host, 'check_vip_conflict', allOptions))
    await Promise.all([m, d1, d2].map(untilArping))
    await pair.d1.stop()
    await untilBound(true, both, d2)
    await startKeepalived(d1, master)
    for (const { state, rules, stdout } of await Promise.all(asking)) {
      if (state !== 'OK') expect({ state, rules }, stdout).toEqual({ state: 'UNKNOWN', rules: ['hand-over'] })
    }
    const { state, stdout } = await ask(m, 'check_vip_conflict', allOptions)
    expect(state, stdout).toBe('OK')
  })

  test.concurrent('keepalived is stopped on the MASTER during checks on the directors', async () => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    const pair = await startPair(lan)
    const asking = [d1, d2].map(host => ask(host, 'check_vip_conflict', allOptions))
    await Promise.all([d1, d2].map(untilArping))
    await pair.d1.stop()
    for (const { state, stdout } of await Promise.all(asking)) expect(state, stdout).toBe('OK')
  })
})

/** arping sends its first request as soon as it has started. */
async function untilArping(host: Host): Promise<void> {
  await until(`arping on ${host.name}`, async () =>
    (await host.run(['pidof', 'arping'])).exitCode === 0 ? true : undefined,
  )
}
