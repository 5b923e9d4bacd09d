import { expect, test } from 'vitest'
import { pack, unpack } from '../../../lib/cluster/wire/description/pack.ts'
import { packParts, unpackParts } from '../../../lib/cluster/wire/description/parts.ts'
import { withoutSecrets } from '../../../lib/cluster/wire/description/without-secrets.ts'
import type { DescribedModel } from '../../../lib/host/keepalived-conf/configuration.ts'
import { instance, read, script, tracking } from '../../host/simulation/vrrp/pairs.ts'

const model = read(`global_defs { vrrp_startup_delay 5; vrrp_skip_check_adv_addr }
${script('weight -20; rise 3; init_fail')} track_file f { file /run/f }
${instance(150, `${tracking} preempt_delay 30; notify_master "/bin/up --token hunter2"`)}
${instance(100, 'strict_mode; nopreempt; track_file { f weight 0 reverse } track_interface { eth1 weight 5 }', 2)}`)
const parts = packParts(withoutSecrets(model))
const text = unpack(parts.candidates ?? '')

test('a description regains all that decides elections', () => {
  const extract = ({ global, instances }: DescribedModel): unknown =>
    JSON.parse(
      JSON.stringify(
        [global.delays, instances.map(({ strict, drops, candidate }) => [strict, drops, candidate])],
        (key, each) => (key === 'length' ? 0 : each),
      ),
    )
  expect(extract(unpackParts(parts))).toEqual(extract(model))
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
  expect(() => unpackParts({ ...parts, candidates: pack(damaged) })).toThrow()
})
