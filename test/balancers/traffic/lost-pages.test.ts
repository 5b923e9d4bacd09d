/** nginx has two websites. A reload or a deployment changes what the clients of the shop get. */
import { describe, expect, test } from 'vitest'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { addTraffic } from '../../../lib/balancers/nginx/logs/traffic.ts'
import type { RunningProxy } from '../../../lib/balancers/proxy/proxy.ts'
import { sumPresent, type TimeBucket } from '../../../lib/balancers/traffic/traffic.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { makeStateDirectory, probesThatAnswer } from '../../support/probes.ts'

const [wwwServer, shopServer] = ['192.0.2.21:80', '192.0.2.22:80']
const www = `upstream www { server ${wwwServer}; } upstream shop { server ${shopServer}; }
  server { server_name www.example.com; location / { proxy_pass http://www; } }`
const both = `${www} server { server_name shop.example.com; location / { root /srv; } location /shop/ { proxy_pass http://shop; } }`
const wrongName: string = both.replace('shop.example', 'shop.exmaple')
const misrouted = { status: 404, upstream: wwwServer }

interface Line {
  readonly path: string
  readonly status?: number
  readonly client?: number
  readonly host?: string
  readonly upstream?: string
}

/** Returns the requests of the visit with this number. */
type Visit = (number: number) => Line | Line[]

class Nginx {
  /** All clients have this address. */
  cdn: number | undefined
  readonly #store = makeStateDirectory(new Map())
  readonly #hasHost: boolean
  #now: number = Date.UTC(2027, 0, 2)
  #loaded: number = this.#now
  #file: string = both
  #lines: string[] = []
  #visits: number = 0

  constructor(hasHost = true) {
    this.#hasHost = hasHost
  }

  reload(file: string): void {
    this.#file = file
    this.#loaded = this.#now
  }

  /** Returns the last minute of the shop at each look, or else that of the whole log. */
  async play(looks: number, visit: Visit, { visits = 30, pause = 2 } = {}): Promise<TimeBucket[]> {
    const all: TimeBucket[] = []
    while (all.length < looks) {
      for (let left = visits; left > 0; left--) {
        const number: number = this.#visits++
        const other = {
          path: '/news',
          host: 'www',
          upstream: wwwServer,
          client: this.cdn ?? 100 + (number % 9),
        }
        this.#now += pause * 1000
        for (const line of [other, visit(number)].flat())
          this.#log({ client: this.cdn ?? number % 11, ...line })
      }
      this.#now += 1_000
      all.push(await this.#look())
    }
    return all
  }

  #log({ path, status = 200, client, host = 'shop', upstream = shopServer }: Line): void {
    const more: string = this.#hasHost ? ` ${host}.example.com ${upstream}` : ''
    const line = `198.51.100.${client} ${this.#now / 1000}.001 "GET ${path} HTTP/1.1" ${status} "Firefox"${more}\n`
    this.#lines = [...this.#lines.slice(-1_000), line]
  }

  async #look(): Promise<TimeBucket> {
    const format = `$remote_addr $msec "$request" $status "$http_user_agent"${this.#hasHost ? ' $host $upstream_addr' : ''}`
    const config = readNginxConfig(
      parseNginxFile(`http { log_format own '${format}'; access_log /a.log own; ${this.#file} }`) ?? [],
    )
    const missing = failure('missing', 'no file')
    const log: Buffer = Buffer.from(this.#lines.join(''))
    const probes: Probes = {
      ...probesThatAnswer(missing),
      store: this.#store,
      describeFile: async () => success({ inode: 1 } as never),
      readFileEnd: async (path, bytes) => {
        const offset: number = Math.max(0, log.length - bytes)
        return path === '/a.log'
          ? success({ bytes: log.subarray(offset), offset, modified: this.#now })
          : missing
      },
    }
    const proxy = { name: 'nginx', loaded: this.#loaded } as RunningProxy
    const request = { ...config, proxy, config, services: [], isEdited: false }
    const deadline = { ...makeManualDeadline(), today: () => this.#now }
    const { pools, traffic = [] } = await addTraffic(request, ({ address }) => address, [], probes, deadline)
    const [shop, whole] = [pools.find(({ name }) => name === 'shop')?.traffic, traffic].map(each =>
      sumPresent(each?.[0] ?? { buckets: [] }),
    ) as [TimeBucket, TimeBucket]
    return shop.failed > 0 ? shop : whole
  }
}

const spell = (looks: readonly TimeBucket[]): string =>
  looks.map(({ failed }) => (failed > 0 ? 'x' : '.')).join('')

describe.each<[string, (number: number) => string]>([
  ['one page', () => '/shop/cart'],
  ['many rare pages', number => `/shop/item-${number % 40}`],
])('a shop with %s', (_, pathOf) => {
  const visit =
    (change: Partial<Line> = {}): Visit =>
    number => ({ path: pathOf(number), ...change })

  test.each([
    ['server_name', wrongName, misrouted],
    ['location', both.replace('/shop/', '/shpo/'), { status: 404, upstream: '-' }],
  ])('fails from a typo in %s to its repair, also through a reload and a night', async (_, file, change) => {
    const nginx = new Nginx()
    await nginx.play(2, visit())
    nginx.reload(file)
    const day: TimeBucket[] = await nginx.play(7, visit(change))
    nginx.reload(file)
    const night: TimeBucket[] = await nginx.play(20, visit(change), { visits: 1, pause: 900 })
    nginx.reload(both)
    expect(spell([...day, ...night, ...(await nginx.play(2, visit()))])).toBe(`${'x'.repeat(27)}..`)
    expect(day.at(-1)).toMatchObject({ requests: 30, failed: 30, failure: { isMisrouted: true } })
  })

  test.each([true, false])('may be removed (the log has the host: %s)', async hasHost => {
    const nginx = new Nginx(hasHost)
    await nginx.play(2, visit())
    nginx.reload(www)
    expect(spell(await nginx.play(7, visit(misrouted)))).toBe('.......')
  })

  test('may be idle while a scanner asks the wrong website for it', async () => {
    const nginx = new Nginx()
    await nginx.play(2, visit())
    expect(spell(await nginx.play(7, visit({ ...misrouted, host: 'www', client: 66 })))).toBe('.......')
  })
})

test.each<[string, boolean, (number: number) => Line, number?]>([
  ['without the host, for numbered pages', false, number => ({ path: `/shop/cart/${number % 4}` })],
  ['without the host, for many rare pages', false, number => ({ path: `/shop/item-${number % 20}` })],
  ['behind a CDN', true, () => ({ path: '/shop/cart' }), 7],
])('a log shows a typo %s', async (_, hasHost, visit, cdn = undefined) => {
  const nginx = Object.assign(new Nginx(hasHost), { cdn })
  await nginx.play(2, visit)
  nginx.reload(wrongName)
  expect(spell(await nginx.play(7, number => ({ ...visit(number), ...misrouted })))).toBe('xxxxxxx')
})

test.each<[string, string, (number: number) => Partial<Line>, string]>([
  ['a script is missing', '/shop/app.js', () => ({ status: 404 }), 'x'],
  [
    'a script has a new name',
    '/shop/app.js',
    number => (number % 3 ? { path: '/shop/app2.js' } : { status: 404 }),
    '.',
  ],
  ['a page is removed', '/shop/sale', () => ({ status: 404 }), '.'],
  [
    'three open tabs have lost their session',
    '/shop/inbox',
    number => ({ status: 401, client: number % 3 }),
    '.',
  ],
  ['a main page denies everybody', '/shop/pay', () => ({ status: 403 }), 'x'],
])('after a deployment, %s', async (_, path, change, expected) => {
  const nginx = new Nginx()
  const others: Line[] = [{ path: '/shop/' }, { path: '/shop/theme.css' }]
  await nginx.play(2, () => [...others, { path }])
  expect(spell(await nginx.play(7, number => [...others, { path, ...change(number) }]))).toBe(
    expected.repeat(7),
  )
})
