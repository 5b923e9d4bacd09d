import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { addBackends, startBackends } from '../../../support/backends.ts'
import { makeCertificates } from '../../../support/certificates.ts'
import { makeHost } from '../../../support/hosts/namespaces.ts'
import { need } from '../../../support/need.ts'

need(
  'netns',
  'binaries',
  'nginx',
  'backEnds',
)('the passwords of real databases', () => {
  test('a login by challenge works by default, and the others with the option', async () => {
    await using host = await makeHost('db')
    const certificates = makeCertificates()
    await addBackends(host)
    await startBackends(host, certificates.valid).finally(certificates.remove)
    await host.shell(`redis-cli config set requirepass x
      sed -i -e '1i host all clear all password' -e '1i host all old all md5' -e '1i host all app all scram-sha-256' /run/pg/pg_hba.conf
      /usr/lib/postgresql/15/bin/psql -h /run/pg -U nobody postgres -c "create user clear password 'x'" \\
        -c 'set password_encryption = md5' -c "create user old password 'x'" -c 'select pg_reload_conf(), pg_sleep(1)'`)
    for (const [protocol, port, user, state] of [
      ['postgresql', 5432, 'app', 'OK'],
      ['postgresql', 5432, 'old', 'OK'],
      ['postgresql', 5432, 'clear', 'UNKNOWN .* is not verified'],
      ['mysql', 3306, 'app', 'OK'],
      ['redis', 6379, '', 'UNKNOWN .* is not verified'],
    ] as const) {
      writeFileSync(host.path('/run/login'), `${user}:x\n`)
      const argv: string[] = [
        '--tcp',
        `127.0.0.1:${port}`,
        '--protocol',
        protocol,
        '--auth-file',
        '/run/login',
      ]
      const run = async (...more: readonly string[]): Promise<string> =>
        (await host.check('check_vip_service', [...argv, '-t', '60', ...more])).stdout
      expect.soft(await run()).toMatch(new RegExp(`^VIP SERVICE ${state}`))
      expect.soft(await run('--cleartext-password')).toMatch(/^VIP SERVICE OK /)
    }
  }, 200_000)
})
