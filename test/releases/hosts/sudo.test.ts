import { readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { withTimeout } from '../../../lib/host/system/sudoers-word.ts'
import { locateHosts, releasesWithHosts } from './scene.ts'

const host = vi.hoisted(() => ({ root: '', uid: 65_534, times: [] as number[] }))

// The memory only counts for its owner, and while the files of sudo keep their times.
vi.mock('node:fs', async original => {
  const real: typeof import('node:fs') = await original()
  const rules: string[] = ['', '.d', '.d/README', '.d/nobody'].map(end => `/etc/sudoers${end}`)
  const owned = { uid: host.uid, mode: 0o100600 }
  return {
    ...real,
    openSync: (path: string) => real.openSync(host.root + path, 'r'),
    lstatSync: (path: string) => Object.assign(real.lstatSync(host.root + path), owned),
    fstatSync: (file: number) => Object.assign(real.fstatSync(file), owned),
    readdirSync: (path: string) =>
      path === '/etc/sudoers.d' ? ['README', 'nobody'] : real.readdirSync(path),
    statSync: (path: string) => ({ ctimeMs: host.times[rules.indexOf(path)] }),
  }
})

test.each(releasesWithHosts)(
  'the answers that sudo has given to %s count for the rest of that day',
  async release => {
    host.root = locateHosts(release, 'director')
    const { rules } = JSON.parse(readFileSync(`${host.root}/var/tmp/lvs-checks-sudo-${host.uid}`, 'utf8'))
    const [day, groups, times] = JSON.parse(rules)
    host.times = times
    using _user = vi.spyOn(process, 'getuid').mockReturnValue(host.uid)
    using _groups = vi.spyOn(process, 'getgroups').mockReturnValue(groups)
    using _clock = vi.spyOn(Date, 'now').mockReturnValue(day * 86_400_000)
    expect(await realProbes.hasUsedSudo?.(['-n', ...withTimeout('/usr/sbin/iptables-save', [])])).toBe(true)
  },
)
