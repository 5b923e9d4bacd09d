import { expect, test } from 'vitest'
import { version } from '../../../../lib/checks/version.ts'
import {
  choosePackage,
  explainUnsigned,
  type InstallationFacts,
  readPackage,
} from '../../../../lib/cluster/commands/setup/package.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const files = (['x_amd64.deb', 'x_arm64.deb', 'x.x86_64.rpm'] as const).map(path => ({
  path,
  format: path.endsWith('deb') ? ('deb' as const) : ('rpm' as const),
  content: Buffer.alloc(0),
}))
const choose = (facts: Partial<InstallationFacts>) =>
  choosePackage(
    'lvs1',
    { version: undefined, format: 'deb', processor: 'x86_64', table: '', ...facts },
    files,
  )?.path

test('each host gets the file for its system and its processor', () => {
  expect([choose({}), choose({ processor: 'aarch64' }), choose({ format: 'rpm' })]).toEqual(
    files.map(({ path }) => path),
  )
  expect(() => choose({ format: 'rpm', processor: 'aarch64' })).toThrow('lvs1 lacks nagios-plugins-lvs')
})

test('only an older version is replaced', () => {
  expect(['0.2.0', version, '0.100.0'].map(each => choose({ version: each }))).toEqual([
    'x_amd64.deb',
    undefined,
    undefined,
  ])
})

test('another file is refused before it is copied', () => {
  using folder = makeDirectory()
  expect(() => readPackage(folder.write('x.deb', '<html>'))).toThrow('is neither a .deb nor an .rpm')
})

test('only the signature of our own file is blamed on it', () => {
  const explain = (file: string) =>
    explainUnsigned('lvs1', '/root/x.rpm', [`Package ${file} is not signed`, 'Error: GPG check FAILED'])
      ?.message
  expect(explain('lvs.rpm')).toContain('lvs1 refuses x.rpm, because it is not signed')
  expect(explain('ndisc6.rpm')).toBeUndefined()
})
