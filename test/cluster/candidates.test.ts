import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { expect, test } from 'vitest'
import { addCandidates, packCandidates } from '../../lib/cluster/wire/description/candidates.ts'
import type { Model } from '../../lib/parsers/keepalived/model.ts'
import { instance, read, script, tracking } from '../simulation/vrrp/pairs.ts'

const model = read(`global_defs { vrrp_startup_delay 5; vrrp_skip_check_adv_addr }
${script('weight -20; rise 3; init_fail')} track_file f { file /run/f }
${instance(150, `${tracking} preempt_delay 30; notify_master "/bin/up --token hunter2"`)}
${instance(100, 'strict_mode; nopreempt; track_file { f weight 0 reverse } track_interface { eth1 weight 5 }', 2)}`)
const bare: Model = {
  ...model,
  global: { ...model.global, delays: undefined },
  instances: model.instances.map(({ candidate, ...rest }) => ({ ...rest, strict: false, drops: undefined })),
}
const text = brotliDecompressSync(Buffer.from(packCandidates(model), 'base64')).toString()

test('a description regains all that decides elections', () => {
  const withoutLengths = (value: Model) =>
    JSON.parse(JSON.stringify(value, (key, each) => (key === 'length' ? 0 : each)))
  expect(withoutLengths(addCandidates(bare, packCandidates(model)))).toEqual(withoutLengths(model))
})

test('the arguments of scripts stay on the director', () => {
  expect(text).toContain('/bin/check')
  expect(text).not.toContain('hunter2')
})

test.each([
  ['another number of instances', '[]\n{"instances":[]}'],
  ['a program with arguments', text.replace('/bin/check', '/bin/check x')],
  ['a mark in an unknown file', text.replace(/^.*/, '[]')],
  ['a delay that keepalived refuses', text.replace('"preemptDelay":30', '"preemptDelay":1e99')],
  ['a million objects', `[]\n[${'{},'.repeat(1_000_000)}{}]`],
])('refuses %s', (_, damaged) => {
  expect(() =>
    addCandidates(
      bare,
      brotliCompressSync(damaged, { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } }).toString('base64'),
    ),
  ).toThrow()
})
