import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { compareModels } from '../../../lib/checks/keepalived-config/pair/gather/compare.ts'
import { findDifference } from '../../../lib/cluster/load/file/compare-copy.ts'
import { undescribed } from '../../../lib/cluster/load/file/directors.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import { descriptionSchema } from '../../../lib/cluster/wire/description/description.ts'
import { makeOutline } from '../../../lib/cluster/wire/description/make-outline.ts'
import { unpackOutline } from '../../../lib/cluster/wire/description/outline.ts'
import { pack, unpack as unpackText } from '../../../lib/cluster/wire/description/pack.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { withoutSecrets } from '../../../lib/cluster/wire/description/without-secrets.ts'
import { writeDescription } from '../../../lib/cluster/wire/description/write.ts'
import { checksumOfSecret } from '../../../lib/host/data/checksum.ts'
import { fix, orElse } from '../../../lib/host/findings/action.ts'
import { configurationSchema, type DescribedModel } from '../../../lib/host/keepalived-conf/configuration.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { directorConfig } from '../../lab/topologies/lvs/config.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { describeConfig, instance, irregularConfig, modelOf, repack, unpack } from './support.ts'

const fixtures = join(import.meta.dirname, '../../fixtures')
const configs = [
  directorConfig('d1'),
  directorConfig('d2'),
  ...globSync('{keepalived,drift}/**/*.conf', { cwd: fixtures }).map(path =>
    readFileSync(join(fixtures, path), 'latin1'),
  ),
]

function receive(answer: string) {
  const read = readDescription(answer)
  return read?.ok ? read.value : expect.fail(`not accepted: ${read?.text ?? unpack(answer)}`)
}

describe('the monitoring host learns from a description what it learns from the file', () => {
  const pairs = configs.map(config => [modelOf(config), receive(describeConfig(config)).model] as const)

  test('the plan and the layout', () => {
    const plan = (model: DescribedModel) => {
      const sources = [{ given: { name: 'd1' }, model }]
      const made = makeClusterPlan(sources, emptySite)
      // The blocks differ in the length of their marks, which the next test does not need either.
      const services = made.services.map(({ tested, ...service }) => ({ ...service, key: tested?.key }))
      return [{ ...made, services, directors: [], balanced: [] }, describeCluster(made, sources, emptySite)]
    }
    expect(pairs.length).toBeGreaterThan(8)
    for (const [original, received] of pairs) expect(plan(received)).toEqual(plan(original))
  })

  test('the differences between two directors, with their lines', () => {
    const compare = (own: DescribedModel, peer: DescribedModel) =>
      compareModels(own, peer).map(({ rule, text, mark }) => [
        rule,
        text,
        mark?.file,
        mark?.line,
        mark?.column,
      ])
    for (const [at, [original, received]] of pairs.entries()) {
      const [peer, receivedPeer] = pairs.at(at - 1) ?? expect.fail()
      expect(compare(received, receivedPeer)).toEqual(compare(original, peer))
    }
  })

  test('all that predictions need', () => {
    const extract = ({ instances, virtualServers }: DescribedModel) =>
      JSON.stringify(
        [instances.map(each => each.candidate?.trackers), virtualServers],
        [
          ...[
            'kind',
            'name',
            'weight',
            'alpha',
            'sorryServer',
            'inhibit',
            'realServers',
            'inhibitOnFailure',
            'dynamicWeight',
          ],
          ...['upper', 'lower', 'checkers', 'timeout', 'delayLoop', 'retry', 'delayBeforeRetry', 'warmup'],
        ],
      )
    for (const [original, received] of pairs) expect(extract(received)).toBe(extract(original))
  })

  test('each line of the file, as an outline', () => {
    for (const config of configs) {
      const { trees } = readConfig(sourcesOf(config), { configId: 'd1', version: '2.2.7' }).parsed
      expect(unpackOutline(receive(describeConfig(config)).outline ?? '')).toEqual({
        entries: makeOutline(trees),
      })
    }
  })

  test('each declared key', () => {
    const toJson = (model: DescribedModel): unknown =>
      JSON.parse(JSON.stringify(model, (key, each) => (key === 'length' ? 0 : each)))
    for (const [original, received] of pairs)
      expect(toJson(received)).toEqual(toJson(withoutSecrets(original)))
  })

  test('that a copy is the same', () => {
    for (const [original, received] of pairs) expect(findDifference(original, received)).toBeUndefined()
  })
})

describe('as plain JSON', () => {
  const save = (value: object): unknown => JSON.parse(JSON.stringify(value))

  test('a description, a copy without its secrets and the empty model are valid, and lose nothing', () => {
    const descriptions = configs.map(config => receive(describeConfig(config)))
    for (const each of descriptions.map((own, at) => ({ ...own, edited: descriptions[at + 1] })))
      expect(descriptionSchema.parse(save(each))).toEqual(each)
    for (const model of [undescribed({ name: 'd1' }).model, ...configs.map(config => modelOf(config))])
      expect(configurationSchema.parse(save(withoutSecrets(model)))).toStrictEqual(withoutSecrets(model))
  })

  test.each([
    ['"last":"192.0.2.10"', '"last":"192.9.2.10"', 'virtualServers'],
    ['"last":"192.0.2.10"', '"last":"x"', 'virtualServers.0.targets.0.last'],
    ['"vips":[', '"vips":[1,2,', 'instances.0.vips.0'],
    ['"instances":', '"x":', 'instances'],
  ])('damage is one issue with its place, not an exception: %s %s', (from, to, place) => {
    const text = JSON.stringify(withoutSecrets(modelOf(directorConfig('d1')))).replace(from, to)
    const { error } = configurationSchema.safeParse(JSON.parse(text))
    expect(error?.issues.map(({ path }) => path.join('.'))).toEqual([place])
  })
})

describe('secrets', () => {
  const config = (secret: string) => `
vrrp_script alive {
  script "/usr/bin/mysqladmin -p${secret} ping"
}
${instance({ more: `authentication {\nauth_type PASS\nauth_pass ${secret}\n}\ntrack_script {\nalive\n}\nnotify_master "/bin/tell ${secret}"` })}
${instance({ name: 'SIGNED', id: 52, vips: ['192.0.2.11'], more: `auth_hmac {\nkey 1 ${secret.repeat(8)}\nactive_key 1\n}` })}
virtual_server 192.0.2.10 80 {
  lb_kind DR
  protocol TCP
  real_server 192.0.2.21 80 {
    HTTP_GET {
      virtualhost user:${secret}@www.example.com
      url {
        path /health?token=${secret}
      }
    }
    SSL_GET {
      url {
        path "/health HTTP/1.1\\r\\nAuthorization: Basic ${secret}"
      }
    }
    HTTP_GET {
      url {
        path /health&key=${secret}
      }
    }
    MISC_CHECK {
      misc_path "/bin/ask --password ${secret}"
    }
  }
}`
  const describeWith = (secret: string) => describeConfig(config(secret), {}, '2.4.3')

  test('a description depends on them only by their checksums', () => {
    expect(JSON.stringify(modelOf(config('Tr0ub4d0'), '2.4.3')).match(/Tr0ub4d0/g)?.length).toBeGreaterThan(8)
    const strip = (secret: string) =>
      unpack(describeWith(secret)).replace(/"(password|bytes)":"\d{1,3}"/g, '$1')
    expect(strip('Tr0ub4d0')).toContain('password')
    expect(strip('Tr0ub4d0')).toBe(strip('hunter2'))
  })

  test.each(['Tr0ub4d0', '48151623', '10.1.2.3'])('no other part of a description contains %s', secret => {
    const more = `SSL {\npassword ${secret}\n}\nvrrp_track_process p {\nprocess proxy ${secret}\n}\nauth_pas ${secret}`
    const misplaced = instance({
      name: 'X',
      id: 53,
      vips: [`auth_pass ${secret}`],
      more: `authentication {\nauth_type PASS auth_pass ${secret}\n}`,
    })
    const sent = JSON.parse(describeConfig(`${config(secret)}\n${more}\n${misplaced}`, {}, '2.4.3'))
    const packed = ['outline', 'balancing', 'candidates'].map(key => unpackText(sent[key]))
    expect(packed[0]).toContain('/bin/ask')
    expect(`${packed} ${JSON.stringify(sent.mistakes)}`).not.toContain(secret)
  })

  test('a copy loses them too', () => {
    expect(JSON.stringify(withoutSecrets(modelOf(config('Tr0ub4d0'), '2.4.3')))).not.toMatch(/Tr0ub4d0|words/)
  })

  test('a key that the parser gains later stays on the director, even if another block has a key of that name', () => {
    const model = withoutSecrets(modelOf(config('x'), '2.4.3'))
    const later = JSON.parse(
      JSON.stringify(model).replaceAll('{"', '{"later":"hunter2","engine":"hunter2","'),
    )
    const sent = JSON.parse(describeConfig('', { model: later }))
    expect(`${['model', 'candidates', 'balancing'].map(key => unpackText(sent[key]))}`).not.toContain(
      'hunter2',
    )
  })

  test('two directors with different ones are told apart', () => {
    const [one, other] = ['secret1', 'secret2'].map(each => receive(describeWith(each)).model) as [
      DescribedModel,
      DescribedModel,
    ]
    const rules = (peer: DescribedModel) => compareModels(one, peer).map(({ rule }) => rule)
    expect(rules(other).filter(rule => !rules(one).includes(rule))).toEqual([
      'pair-authentication',
      'pair-hmac',
    ])
  })

  test('only eight characters of a password count, as in an advert', () => {
    const read = (password: string) =>
      unpack(describeConfig(instance({ more: `authentication {\nauth_type PASS\nauth_pass ${password}\n}` })))
    expect(read('12345678a')).toBe(read('12345678b'))
  })

  test('a checksum does not confirm a guess, even among four digits', () => {
    const all = Array.from({ length: 10_000 }, (_, at) => `${at}`.padStart(4, '0'))
    const alike = [...Map.groupBy(all, checksumOfSecret).values()]
    expect(Math.min(...alike.map(({ length }) => length))).toBeGreaterThan(20)
  })

  test('each single typing mistake changes it', () => {
    const password = 'k33pAl!v'
    const printable = Array.from({ length: 94 }, (_, at) => String.fromCharCode(33 + at))
    const mistakes = [...password].flatMap((own, at) => [
      ...printable.map(each => password.slice(0, at) + each + password.slice(at + 1)),
      password.slice(0, at) + (password[at + 1] ?? '') + own + password.slice(at + 2),
    ])
    expect(new Set(mistakes.filter(each => checksumOfSecret(each) === checksumOfSecret(password)))).toEqual(
      new Set([password]),
    )
  })
})

test('the hint of a director that cannot describe itself keeps its alternative', () => {
  const hint = [fix('Start the container'), orElse(fix('Name the file'))]
  const answer = writeDescription(failure('missing', 'the container is stopped', hint))
  expect(readDescription(answer)).toMatchObject({ hint: [{}, { isAlternative: true }] })
})

test('500 virtual and 2,000 real servers fit into an answer of NRPE', () => {
  const answer = describeConfig(irregularConfig())
  expect(answer.length).toBeLessThan(65_000)
  expect(receive(answer).model.isAbridged).toBeUndefined()
  expect(receive(answer).model.instances[0]?.candidate).toBeDefined()
  expect(unpackOutline(receive(answer).outline ?? '')?.lacksServers).toBe(true)
  expect(receive(answer).model.virtualServers.flatMap(each => each.realServers)).toHaveLength(2_000)
})

describe('a hostile answer', () => {
  const answer = describeConfig(directorConfig('d1'))
  const change = (from: string | RegExp, to: string) => {
    expect(unpack(answer)).toMatch(from)
    return repack(answer, unpack(answer).replace(from, to))
  }
  const withKeys = (keys: object) => JSON.stringify({ ...JSON.parse(answer), ...keys })

  test.each<[string, () => string]>([
    ['nothing', () => ''],
    ['null', () => 'null'],
    ['half an answer', () => answer.slice(0, 500)],
    ['a model that is not compressed', () => withKeys({ model: 'AAAA' })],
    ['a command as an address', () => change('"address":"192.0.2.10"', '"address":"$(reboot)"')],
    ['an option as an address', () => change('"first":"192.0.2.10"', '"first":"-oProxyCommand=x"')],
    ['a port that does not exist', () => change('"port":80', '"port":80000')],
    ['a mark without a file', () => change(/"mark":\[0/, '"mark":[7')],
    ['a second line in its path', () => withKeys({ file: '/a\ncommand[x]=/bin/sh' })],
    ['a relative path, which could be an option', () => withKeys({ file: '--help' })],
    ['settings for fewer blocks', () => withKeys({ balancing: pack('[[{}],[0]]') })],
    ['deep nesting', () => repack(answer, `[]\n${'['.repeat(100_000)}${']'.repeat(100_000)}`)],
  ])('%s is refused', (_, make) => {
    expect(readDescription(make())).toBeUndefined()
  })

  test.each<[string, () => string]>([
    ['100 MB', () => repack(answer, ' '.repeat(100_000_000))],
    ['millions of objects', () => repack(answer, `[]\n[${'{},'.repeat(2_000_000)}{}]`)],
  ])('%s is refused with the limit', (_, make) => {
    expect(readDescription(make())).toMatchObject({
      ok: false,
      text: expect.stringContaining('limit of 8 MB'),
    })
  })

  test.each([
    ['addresses', '192.1.2.10'],
    ['real servers', '192.0.70.0'],
  ])('a range with too many %s spoils only this description', (_, last) => {
    const servers = Array.from({ length: 6 }, (_, at) => `real_server 10.0.0.${at + 1} 80 {\n}\n`).join('')
    const small = describeConfig(`virtual_server 192.0.2.10 80 {\n${servers}}\n`)
    const large = repack(small, unpack(small).replace('"last":"192.0.2.10"', `"last":"${last}"`))
    expect(readDescription(large)).toMatchObject({
      ok: false,
      text: expect.stringContaining('more than 20000 services'),
    })
  })

  test('a damaged outline only costs itself', () => {
    for (const text of [
      '',
      '{"entries":[[1]]}',
      `{"entries":${'[["a","","",'.repeat(50)}[]${']]'.repeat(50)}}`,
    ])
      expect(unpackOutline(receive(withKeys({ outline: pack(text) })).outline ?? '')).toBeUndefined()
  })

  test('a later agent may send more keys', () => {
    const later = JSON.stringify({ ...JSON.parse(change('"name":', '"later":1,"name":')), later: 1 })
    expect(receive(`Welcome!\n${later}\n`)).toEqual(receive(answer))
  })

  test('a later format, and an answer that NRPE has cut, have a way out', () => {
    expect(readDescription(withKeys({ format: 2 }))).toMatchObject({
      text: expect.stringContaining('format 2'),
      hint: [{}],
    })
    const cut = withKeys({ model: 'A'.repeat(70_000) }).slice(0, 65_535)
    expect(readDescription(cut)).toMatchObject({
      text: 'its description is too long for NRPE, whose limit is 64 KiB',
      hint: [{}],
    })
  })
})
