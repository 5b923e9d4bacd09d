import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'

const module = join(import.meta.dirname, '../../../lib/host/probes/real-probes.ts')
const common = '/var/cache/lvs-checks'

/** Loads the probes as root, because other users may not be able to read this checkout. */
async function call(host: Host, user: 'root' | 'nagios' | 'nobody', code: string, group = 65534) {
  const script = `const { realProbes } = await import(${JSON.stringify(module)})
    const { store, monitoringStateDirectories } = realProbes
    const recall = name => store.read(name, 100, 'common')
    const remember = (name, text) => store.write(name, text, 'common')
    await recall('none')
    const read = async name => (await store.read(name, 100)).value?.text ?? null
    const text = async name => (await recall(name)).value?.text ?? null
    process.setgroups([]); process.setgid(${group}); process.setuid('${user}')
    console.log(JSON.stringify(${code}))`
  const { stdout, stderr } = await host.run([process.execPath, '--input-type=module', '-e', script])
  return stdout === '' ? expect.fail(stderr) : JSON.parse(stdout)
}

async function makeBareHost(): Promise<Host> {
  const host = await makeHost('m')
  await host.shell(
    'mount -t tmpfs -o mode=755,size=64k none /var/cache; mount -t tmpfs -o mode=1777 none /var/tmp',
  )
  return host
}

need('netns', 'nrpe')('the store', () => {
  test.each(['0o077', '0'])('keeps the users apart, with the umask %s', async umask => {
    await using host = await makeBareHost()
    const [id, group] = (await host.shell('id -u nagios; id -g nagios')).trim().split('\n').map(Number)
    const write = (user: string) =>
      `(process.umask(${umask}), [await store.write('look', '${user}'), await remember('${user}', 'known')].map(each => each.value))`
    expect(await call(host, 'root', write('root'))).toEqual([`${common}/user-0/look`, `${common}/root`])
    expect(
      await call(host, 'nagios', `[await read('look'), await text('root'), ${write('nagios')}]`, group),
    ).toEqual([null, 'known', [`${common}/user-${id}/look`, `${common}/user-${id}/nagios`]])
    expect(await host.shell(`find ${common} -perm /022; find ${common} -name look -perm /077`)).toBe('')
    const all = `[await read('look'), (await recall('nagios')).value?.isForeign ?? null,
      (await Promise.all((await monitoringStateDirectories()).map(each => each.read('look', 100)))).flatMap(each => each.value?.text ?? [])]`
    expect(await call(host, 'root', all)).toEqual(['root', true, ['nagios']])
    expect(await call(host, 'nobody', all)).toEqual([null, null, []])
    expect(await call(host, 'nobody', all, group)).toEqual([null, true, []])
  })

  test('root and the monitoring system continue a common file, and an unreadable one is a failure', async () => {
    await using host = await makeBareHost()
    const group: number = Number(await host.shell('id -g nagios'))
    await call(host, 'nagios', "await remember('a', 'first')")
    await call(host, 'root', "await remember('a', await text('a') + ' second')")
    expect(await call(host, 'nagios', "await text('a')", group)).toBe('first second')
    const close = "process.getBuiltinModule('fs').chmodSync((await store.write('b', 'text')).value, 0)"
    expect(await call(host, 'nagios', `(${close}, (await store.read('b', 100)).kind)`)).toBe('denied')
  })

  test('closes the files that 0.11.0 has left open, but not for the monitoring system, and no other file', async () => {
    await using host = await makeBareHost()
    const [id, group] = (await host.shell('id -u nagios; id -g nagios')).trim().split('\n').map(Number)
    const [a, stale] = ['a-a8e26bf0', 'states-of-keepalived-0']
    await host.shell(`mkdir ${common}; cd ${common}; install -d -m 711 -o nagios user-${id}; printf old > /run/kept
      for each in ${a} ${stale} foreign user-${id}/b user-${id}/${stale}; do printf old > $each; done
      chown nagios user-${id}/*; ln -s /run/kept link-abe6f8dc`)
    const all = `await Promise.all(['${a}', 'b', '${stale}'].map(text))`
    expect(await call(host, 'nobody', all)).toEqual(['old', 'old', 'old'])
    await call(host, 'root', `await remember('${a}', 'old')`)
    await call(host, 'nagios', "await remember('b', 'old')", group)
    expect(await call(host, 'nobody', all)).toEqual([null, null, null])
    expect(await call(host, 'nagios', all, group)).toEqual(['old', 'old', 'old'])
    expect(await host.shell(`find ${common} /run/kept -type f -perm /007`)).toBe(
      `${common}/foreign\n/run/kept\n`,
    )
  })

  test('reads the directory of 0.10.0, but nothing that a member of its group has put there', async () => {
    await using host = await makeBareHost()
    const [id, group] = (await host.shell('id -u nagios; id -g nagios')).trim().split('\n')
    await host.shell(`install -d -m 2775 -g nagios ${common}; cd ${common}; mkdir user-${id}
      for each in own root planted open user-${id}/look; do printf old > $each; done
      chown nagios own open; chmod 666 open; ln -s own link; mkfifo fifo; chown -h nagios link fifo; chown -R nobody planted user-${id}`)
    const code = `[await Promise.all(['own', 'root', 'planted', 'open', 'link', 'fifo', 'look'].map(text)), await read('look'),
      (await store.write('look', 'new')).value]`
    expect(await call(host, 'nagios', code, Number(group))).toEqual([
      ['old', 'old', null, null, null, null, null],
      null,
      `/var/tmp/lvs-checks-${id}/look`,
    ])
    expect(await call(host, 'root', "[await text('planted'), (await remember('a', 'b')).ok]")).toEqual([
      null,
      true,
    ])
    expect(await host.shell(`stat -c %a ${common}`)).toBe('3775\n')
  })

  test('names a fix that works if another user has taken the directory, and loses nothing on a full disk', async () => {
    await using host = await makeBareHost()
    await host.shell('install -d -o nobody -m 777 /var/tmp/lvs-checks-$(id -u nagios)')
    const refused = await call(host, 'nagios', "await store.write('look', 'first')")
    expect(refused.text).toMatch(
      /user-\d+: no such directory; \/var\/tmp\/lvs-checks-\d+: another user controls it$/,
    )
    await host.shell(`umask 077; ${refused.hint[0].command}`)
    const code = `[(await store.write('look', 'first')).ok, (await store.write('look', 'x'.repeat(100_000))).text, await read('look')]`
    expect(await call(host, 'nagios', code)).toEqual([
      true,
      expect.stringContaining('the file system is full'),
      'first',
    ])
    expect(await host.shell(`ls -A ${common}/*`)).toBe('look\n')
  })
})
