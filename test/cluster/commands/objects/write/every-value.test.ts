import { describe, expect, test } from 'vitest'
import * as z from 'zod'
import { describeLongWait } from '../../../../../lib/cluster/commands/objects/advice.ts'
import { validatePlan } from '../../../../../lib/cluster/commands/objects/validate-plan.ts'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import type { DirectorSource } from '../../../../../lib/cluster/load/file/directors.ts'
import { readSite } from '../../../../../lib/cluster/load/file/read-site.ts'
import { makeClusterPlan } from '../../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { readDescription } from '../../../../../lib/cluster/wire/description/read.ts'
import { siteSchema } from '../../../../../lib/objects/site/site.ts'
import type { SiteSchemaNode } from '../../../../../lib/objects/site/site-shape.ts'
import { UserError } from '../../../../../lib/objects/site/user-error.ts'
import { checks, planOf, siteOf, sourceOf } from '../../../../support/plan.ts'
import { describeConfig, instance, repack, unpack } from '../../../description/support.ts'

const config = `${instance()}virtual_server 192.0.2.10 80 {
lb_algo rr
lb_kind DR
protocol TCP
virtualhost shop.example.com
real_server 192.0.2.21 80 {
HTTP_GET {
url {
path /health
}
}
}
}
`
const copy: DirectorSource = sourceOf(config, { name: 'a' })

/** All generated text; undefined if the input is refused. */
function generate(yaml: string, source: DirectorSource = copy): string | undefined {
  try {
    const site = readSite(yaml, '/site.yaml')
    const plan = makeClusterPlan([{ ...source, given: site.directors?.[0] ?? source.given }], site)
    validatePlan(plan, site, checks)
    const formats = ['nagios', 'icinga2', 'nrpe', 'sudoers'] as const
    return formats
      .flatMap(format => renderFiles(format, plan, site, checks))
      .map(({ path, text }) => `${path}\n${text}`)
      .join('\n')
  } catch (error) {
    if (error instanceof UserError || error instanceof RangeError) return undefined
    throw error
  }
}

interface Limited extends SiteSchemaNode {
  readonly minimum?: number
  readonly maximum?: number
  readonly maxItems?: number
}

/** A place of the schema, and a function that makes a site file with a value there. */
type Place = readonly [path: string, shape: Limited, write: (value: unknown) => string]

const neighbours: Readonly<Record<string, object>> = {
  'directors[]': { name: 'a' },
  icinga2: { zone: 'a' },
  'icinga2.satellites[]': { name: 'a' },
  'vips.*': { floating: true },
}
const keys: Readonly<Record<string, string>> = { vips: '192.0.2.99', services: '192.0.2.10:80' }

function listPlaces(shape: SiteSchemaNode, path: string, write: Place[2]): Place[] {
  const { properties = {}, additionalProperties: rest, items } = shape
  const below = (key: string, each: SiteSchemaNode, name: string): Place[] =>
    listPlaces(each, path === '' ? name : `${path}.${name}`, value =>
      write({ ...neighbours[path], [key]: value }),
    )
  return [
    [path, shape, write],
    ...Object.entries(properties).flatMap(([key, each]) => below(key, each, key)),
    ...(rest ? below(keys[path] ?? 'a', rest, '*') : []),
    ...(items ? listPlaces(items, `${path}[]`, value => write([value])) : []),
  ]
}

const places = listPlaces(
  JSON.parse(JSON.stringify(z.toJSONSchema(siteSchema, { io: 'input' }))),
  '',
  JSON.stringify,
)
const accepts = (yaml: string): boolean => siteSchema.safeParse(JSON.parse(yaml)).success
const isDoubted = (yaml: string): boolean => siteOf(yaml).notes !== undefined

describe('each text of the site file', () => {
  const texts = places.filter(([, { type }]) => type === 'string')
  /** Quoted paths, and names that must match those of other programs. Every other text needs a narrower kind in the schema. */
  const free = [
    'directors[].file',
    'directors[].config',
    'directors[].copy',
    'vips.*.instance',
    'unused-pools[]',
    'nrpe.plugins',
    'notes-url',
  ]

  test('has a kind that refuses a second word or item', () => {
    const open = texts.filter(([, , write]) =>
      ['a", b;$(c)', '/a", b;$(c)'].some(text => accepts(write(text))),
    )
    expect(open.map(([path]) => path)).toEqual(free)
    expect(texts.length).toBeGreaterThan(40)
  })
  test('refuses a second line', () => {
    for (const [path, , write] of texts)
      for (const text of ['a\nb', '/a\nb', 'a=\nb', 'a\n']) expect(accepts(write(text)), path).toBe(false)
  })
  test('is refused or escaped in all files', () => {
    const outputs = texts.flatMap(([, , write]) =>
      ['/x;$EVIL$', 'x;$EVIL$'].flatMap(text => generate(write(text)) ?? []),
    )
    expect(outputs.filter(text => text.includes('$$EVIL$$')).length).toBeGreaterThan(1)
    // Neither Nagios nor Icinga 2 replaces macros in the name of an object.
    const names =
      /^ +(?:use|contacts|contact_groups|\w+_period) .*x\\;\$EVIL\$.*|^ +(?:import|users =|groups =) .*"\/?x;\$EVIL\$".*/gm
    for (const text of outputs) expect(text.replace(names, '')).not.toMatch(/;\$EVIL/)
  })
})

test('each text of a description is refused or escaped in all files', () => {
  const answer: string = describeConfig(config)
  const model: string = unpack(answer)
  const outputs = [...model.matchAll(/(?<=:")[^"]*(?=")/g)].flatMap(({ index, 0: old }) =>
    ['/x;$EVIL$', '/x\\nEVIL'].flatMap(text => {
      const read = readDescription(
        repack(answer, model.slice(0, index) + text + model.slice(index + old.length)),
      )
      return (
        (read?.ok &&
          generate('', { given: { name: 'a' }, model: read.value.model, description: read.value })) ||
        []
      )
    }),
  )
  expect(outputs.length).toBeGreaterThan(4)
  for (const text of outputs) expect(text).not.toMatch(/;\$EVIL|^EVIL/m)
})

describe('limits', () => {
  test('each number and each list of the schema ends where it says', () => {
    const numbers = places.filter(([, { maximum }]) => maximum !== undefined)
    expect(numbers.length).toBeGreaterThan(10)
    for (const [path, { type, minimum = 0, maximum = 0 }, write] of numbers) {
      const step: number = type === 'integer' ? 1 : 0.01
      expect(() => [minimum, maximum].map(each => siteOf(write(each))), path).not.toThrow()
      expect(() => siteOf(write(minimum - step)), path).toThrow(`at least ${minimum}`)
      expect(() => siteOf(write(maximum + step)), path).toThrow(`at most ${maximum}`)
    }
    for (const [path, { maxItems, items }, write] of places) {
      if (maxItems === undefined) continue
      const list = (length: number) =>
        write(Array(length).fill(items?.type === 'object' ? { name: 'a' } : 'a'))
      expect([accepts(list(maxItems)), accepts(list(maxItems + 1))], path).toEqual([true, false])
    }
  })

  test.each<[string, number, (amount: number) => string]>([
    ['the name of a cluster', 40, length => `cluster: ${'a'.repeat(length)}`],
    ['the name of a host', 64, length => `directors: [{ name: ${'a'.repeat(length)}, address: 192.0.2.2 }]`],
    ['a text', 1_024, length => `period: ${'a'.repeat(length)}`],
    ['anchors and aliases', 2_000, amount => `templates: { host: [${'&a a,'.repeat(amount)}] }`],
    [
      'the line allowed_hosts',
      2_046,
      bytes => `monitoring: [${'192.0.2.1,'.repeat(200)}${'a'.repeat(bytes - 2_014)}]`,
    ],
  ])('%s: %i', (_, max, write) => {
    expect([max, max + 1].map(amount => generate(write(amount)) !== undefined)).toEqual([true, false])
  })

  test.each([
    ['192.0.2.0', 32],
    ['2001:db8::', 128],
  ])('the prefix of %s: %i', (network, max) => {
    expect([max, max + 1].map(bits => isDoubted(`monitoring: ${network}/${bits}`))).toEqual([false, true])
  })

  test.each([
    ['nrpe', 'nrpe: { timeout: N }', 'command_timeout'],
    ['nagios', 'nrpe: { timeout: N }', 'service_check_timeout'],
    ['icinga2', 'transport: ssh\nssh: { timeout: N }', 'check_timeout'],
    ['nagios', 'options: { check_vip_service: { timeout: N } }', 'service_check_timeout'],
  ] as const)('%s waits a minute, so %j names %s', (format, yaml, setting) => {
    const [below, above] = ['60', '61']
      .map(seconds => yaml.replace('N', seconds))
      .map(each => describeLongWait(format, planOf([copy], each), siteOf(each)))
    expect(below).toBe('')
    expect(above).toContain(`Set ${setting}`)
  })
})
