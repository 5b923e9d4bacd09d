/** The requests to websites, against a real server on the loopback. Its tree comes from a haproxy.cfg. */

import { readFileSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { createSecureContext } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { observeNginx } from '../../lib/balancers/nginx/observe.ts'
import type { OwnProgram } from '../../lib/balancers/pools/program.ts'
import type { ProxyObservationRequest } from '../../lib/balancers/proxy/proxy.ts'
import { askWebsites } from '../../lib/cluster/collect/websites/request-websites.ts'
import { handoverLine } from '../../lib/cluster/wire/handover.ts'
import { readSavedSnapshot, writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import type { Target } from '../../lib/host/requests/target.ts'
import { nameError } from '../../lib/host/secrets/errors.ts'
import { siteSchema } from '../../lib/objects/site/site.ts'
import { startDeadline } from '../../lib/plugin/run/clock.ts'
import { dead, makePool } from '../balancers/trees.ts'
import { type CertificateRequest, makeIdentity } from '../support/certificate.ts'
import { within } from '../support/deadline.ts'
import { explainAll } from './diagnose.ts'
import { ask, findHandover } from './pager/support.ts'
import { reportOf, withReports } from './support.ts'

const recorded: Snapshot = JSON.parse(
  readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'),
).snapshot
const [vip, standby, service] = ['192.0.2.10', '192.0.2.3', 'TCP 192.0.2.10:443']
const [shop, blog] = ['shop.example.com', 'blog.example.com']
const minuteMs = 60_000

type Life = Pick<CertificateRequest, 'from' | 'until' | 'names' | 'issuer'>
const usual: Life = { from: -30, until: 60 }
const expired: Life = { from: -92.5, until: -2.5 }

const issuer = makeIdentity({ name: 'issuer', from: -999, until: 999, isAuthority: true })

/** Each name has its own pool. */
function writeRules(names: readonly string[]): string {
  return names.map(name => ` use_backend ${name} if { hdr(host) -i ${name} }\n`).join('')
}

/** The world of one test. Change its keys between two looks. */
async function start(names: readonly string[] = [shop, blog]) {
  const own = {
    rules: writeRules(names),
    /** Status 0 closes the connection. */
    statuses: {} as Record<string, number>,
    headers: {} as Record<string, string>,
    atVip: {} as Record<string, Life>,
    onStandby: {} as Record<string, Life>,
    /** The MASTER lacks this website. */
    lacking: '',
    deadPools: [] as string[],
    site: {},
    socket: 'open',
    isEdited: undefined as true | undefined,
    hasProxy: true,
    program: {} as Partial<OwnProgram>,
    minutes: 0,
    confirmed: 0,
    reloads: 0,
    refusesTls: false,
    handover: '',
    /** Those of the last look. */
    requests: [] as string[],
    targets: new Set<string>(),
    look,
  }
  const keyOf = makeIdentity({ name: 'key', ...usual })
  const listen = async (lives: () => Record<string, Life>): Promise<number> => {
    const contexts = new Map<Life, ReturnType<typeof createSecureContext>>()
    const makeContext = (life: Life) =>
      createSecureContext(makeIdentity({ name: 'test', names: ['*.example.com'], keyOf, issuer, ...life }))
    const server = createServer(
      {
        SNICallback: (name, done) =>
          done(
            own.refusesTls ? new Error() : null,
            contexts.getOrInsertComputed(lives()[name] ?? usual, makeContext),
          ),
      },
      ({ headers, url, socket }, answer) => {
        own.requests.push(`${headers.host}${url}`)
        const status: number = own.statuses[`${headers.host}${url}`] ?? 200
        if (status === 0) socket.destroy()
        else answer.writeHead(status, own.headers).end()
      },
    )
    await new Promise<void>(done => server.listen(0, '127.0.0.1', done))
    onTestFinished(() => void server.close())
    return (server.address() as AddressInfo).port
  }
  const ports: Record<string, number> = {
    [vip]: await listen(() => own.atVip),
    [standby]: await listen(() => own.onStandby),
  }
  const redirect = <Request extends { target: Target }>({ target, ...request }: Request) => {
    own.targets.add(target.host)
    const tls = target.tls && { ...target.tls, usesAllRoots: undefined, ca: issuer.cert }
    return { ...request, target: { ...target, tls, host: '127.0.0.1', port: ports[target.host] ?? 1 } }
  }
  let stored: string | undefined
  const probes: Probes = {
    ...realProbes,
    tcp: (request, deadline) => realProbes.tcp(redirect(request), deadline),
    http: (request, deadline) => realProbes.http(redirect(request), deadline),
    store: {
      ...realProbes.store,
      remove: async () => undefined,
      read: async () => (stored === undefined ? failure('missing', '') : success({ text: stored, time: 0 })),
      async write(_, text) {
        stored = text
        return success('')
      },
    },
  }

  async function look(isService = false): Promise<Snapshot> {
    const backends: string = names.map(name => `backend ${name}\n server s 192.0.2.21:80\n`).join('')
    const [entrance] = parseHaproxyConfig(
      `frontend in\n mode http\n bind :443 ssl crt /a\n${own.rules}${backends}`,
    ).entrances
    const services: string[] = [service]
    const websites = entrance?.websites.map(each => ({
      ...each,
      services,
      access: [{ ...each.access, service }],
    }))
    const pools = names.map(name =>
      makePool(name, services, [own.deadPools.includes(name) ? dead() : {}], { hadClient: true }),
    )
    const views = recorded.views.map(view => ({
      ...view,
      services: view.services?.map(each => (each.isHeld ? each : { ...each, socket: own.socket })),
      programs: own.hasProxy
        ? [
            {
              name: 'HAProxy',
              services,
              websites: websites?.filter(each => view.host !== 'd1' || each.names[0] !== own.lacking),
              pools,
              isEdited: own.isEdited,
              load: { id: own.reloads, seconds: 1 },
              ...own.program,
            },
          ]
        : [],
    })) as Snapshot['views']
    const plan = {
      hosts: [
        { kind: 'director', name: 'd2', address: standby },
        { name: vip, address: vip },
      ],
      services: [{ host: vip, call: { check: 'check_vip_service', options: { port: '443', ssl: true } } }],
    }
    using running = startDeadline(60, new AbortController().signal)
    const deadline = { ...running, today: () => Date.now() + own.minutes * minuteMs }
    const began: number = deadline.today()
    own.requests = []
    const asking = {
      probes,
      deadline,
      site: siteSchema.parse(own.site),
      options: { shared: isService || undefined, handover: handoverLine.parse(own.handover) },
    }
    const asked = await askWebsites(
      { ...recorded, views, occurrences: { list: [], confirmed: own.confirmed } },
      plan as never,
      asking as never,
    )
    return { ...recorded, views, websites: asked, began, ended: deadline.today() }
  }
  return own
}

const statesOf = (snapshot: Snapshot, ...words: string[]): string =>
  ['clients', 'redundancy'].map(about => ask(snapshot, '--about', about, ...words).state).join()

test('each website is asked at the VIP, and the standby only shows its certificates', async () => {
  const own = await start()
  const snapshot: Snapshot = await own.look()
  expect(own.requests.toSorted()).toEqual([`${blog}/`, `${shop}/`])
  expect(own.targets).toEqual(new Set([vip, standby]))
  expect(ask(snapshot).line).toContain('2 websites answer')
  expect(readSavedSnapshot(writeSavedSnapshot({ snapshot }))).toMatchObject({ ok: true })
})

test('a node that takes over asks a failing website at once, although its own last answer was good', async () => {
  const [first, second] = [await start(), await start()]
  await second.look(true)
  first.statuses = second.statuses = { [`${shop}/`]: 500 }
  expect(statesOf(await second.look(true))).toBe('OK,OK')
  const snapshot: Snapshot = { ...(await first.look(true)), occurrences: { list: [], terms: { clients: 1 } } }
  const { output } = ask(
    snapshot,
    '--about',
    'clients',
    '--previous',
    'HARD,0,OK,OK,OK,',
    '--handover',
    'none',
  )
  second.handover = findHandover(output)
  expect(statesOf(await second.look(true))).toBe('CRITICAL,OK')
  expect(second.requests).toContain(`${shop}/`)
})

test('a failing website is CRITICAL, unless it has a downtime, and ends with its next answer', async () => {
  const own = await start()
  own.statuses = { [`${shop}/`]: 500 }
  const snapshot: Snapshot = await own.look(true)
  expect(ask(snapshot, '--about', 'clients').line).toMatch(
    /^Clients get errors from shop.example.com\. .*status 500/,
  )
  expect([
    statesOf(snapshot),
    statesOf(snapshot, '--planned', shop),
    statesOf(snapshot, '--planned', blog),
  ]).toEqual(['CRITICAL,OK', 'OK,OK', 'CRITICAL,OK'])
  own.statuses = {}
  expect(statesOf(await own.look(true))).toBe('OK,OK')
  expect(own.requests).toEqual([`${shop}/`])
})

test.each([
  [{ location: `https://${shop}/` }, 'CRITICAL,OK'],
  [{ location: '/login' }, 'OK,OK'],
  [{ location: '/', 'set-cookie': 'test=1' }, 'OK,OK'],
])('a redirect with %j is %s', async (headers, states) => {
  const own = await start()
  await own.look()
  Object.assign(own, { statuses: { [`${shop}/`]: 301 }, headers })
  expect(statesOf(await own.look())).toBe(states)
})

test('a website with more headers than the check reads is not checked, and hides no other one', async () => {
  const own = await start()
  await own.look()
  own.headers = { padding: 'x'.repeat(70_000) }
  const snapshot: Snapshot = await own.look()
  expect(statesOf(snapshot)).toBe('OK,OK')
  expect(ask(snapshot).line).toContain('2 websites are not checked')
  expect(snapshot.websites?.unreached).toMatchObject([{ reason: expect.stringContaining('limit of 64 KiB') }])
  own.headers = {}
  await own.look()
  Object.assign(own, { headers: { padding: 'x'.repeat(70_000) }, statuses: { [`${shop}/`]: 0 } })
  expect(statesOf(await own.look())).toBe('CRITICAL,OK')
})

test('a website that has failed is one problem with its dead pool', async () => {
  const own = await start()
  own.statuses = { [`${shop}/`]: 503 }
  await own.look()
  own.deadPools = [shop]
  const { line, mail } = ask(await own.look())
  expect(line).toContain(shop)
  expect(mail).not.toMatch(/more fault|503/)
  expect(own.requests).toEqual([`${blog}/`])
})

test.each<[string, Life | undefined, Life | undefined, string]>([
  ['has expired', expired, expired, 'CRITICAL,OK'],
  ['has expired on the standby', undefined, expired, 'OK,WARNING'],
  ['is missing on the standby', undefined, { ...usual, names: [blog] }, 'OK,WARNING'],
  ['expires in ten of its 90 days', { from: -80, until: 10 }, undefined, 'OK,WARNING'],
  ['expires in two of its six days', { from: -4, until: 2 }, { from: -4, until: 2 }, 'OK,OK'],
  [
    'is an expired one for another name',
    { ...expired, names: ['localhost'] },
    { ...expired, names: ['localhost'] },
    'OK,OK',
  ],
])('a certificate that %s', async (_, atVip = usual, onStandby = usual, states) => {
  const own = await start()
  Object.assign(own, { atVip: { [shop]: atVip }, onStandby: { [shop]: onStandby } })
  const snapshot: Snapshot = await own.look()
  expect(statesOf(snapshot)).toBe(states)
  expect(ask(snapshot).line.includes(shop)).toBe(states !== 'OK,OK')
})

test.each<[string, Life, string]>([
  ['for its name', { ...usual, names: [blog] }, 'CRITICAL,OK'],
  ['from a trusted issuer', { ...usual, issuer: undefined }, 'WARNING,OK'],
])(
  'a website that loses its certificate %s alarms until the repair, or until the user accepts it',
  async (_, life, states) => {
    const own = await start()
    await own.look()
    const lookWith = async (atVip: object, minutes: number) =>
      statesOf(await Object.assign(own, { atVip, minutes }).look(true))
    expect(await lookWith({ [shop]: life }, 6)).toBe(states)
    expect(await lookWith({}, 7)).toBe('OK,OK')
    expect(await lookWith({ [shop]: life }, 1_400)).toBe(states)
    expect(await lookWith({ [shop]: life }, 1_500)).toBe(states)
    // The saved responses of working websites have expired by then.
    expect(await lookWith({ [shop]: life }, 10_000)).toBe(states)
    own.confirmed = Date.now() + 10_001 * minuteMs
    expect(await lookWith({ [shop]: life }, 10_002)).toBe('OK,OK')
    expect(await lookWith({}, 10_010)).toBe('OK,OK')
    expect(await lookWith({ [shop]: life }, 10_020)).toBe(states)
  },
)

test('a website that only the standby has is asked if it has worked before', async () => {
  const own = Object.assign(await start(), { lacking: blog })
  expect([statesOf(await own.look()), own.requests]).toEqual(['OK,OK', [`${shop}/`]])
  await Object.assign(own, { lacking: '' }).look()
  Object.assign(own, { lacking: blog, statuses: { [`${blog}/`]: 503 } })
  expect(statesOf(await own.look())).toBe('CRITICAL,OK')
  own.rules = writeRules([shop])
  expect(statesOf(await own.look())).toBe('OK,OK')
})

test('the service Certificates takes over the warning about a website', async () => {
  const own = await start()
  own.atVip = { [shop]: { from: -80, until: 10 } }
  const snapshot: Snapshot = await own.look()
  expect(statesOf(snapshot, '--certificates', 'ignore')).toBe('OK,OK')
  expect(ask(snapshot, '--certificates', 'only')).toMatchObject({
    state: 'WARNING',
    line: expect.stringContaining(shop),
  })
})

test('a standby that only listens on the VIP is named, and not asked', async () => {
  const own = await start()
  own.socket = 'VIP only'
  const { websites } = await own.look()
  expect(own.targets).toEqual(new Set([vip]))
  expect(websites?.unreached).toEqual([
    { service, standby: 'd2', reason: 'its proxy listens only on the VIP' },
  ])
})

test('after a 4xx the request rests for an hour, but a renewed certificate is seen at once', async () => {
  const own = await start([shop])
  Object.assign(own, { statuses: { [`${shop}/`]: 403 }, atVip: { [shop]: expired } })
  expect(statesOf(await own.look())).toBe('CRITICAL,OK')
  Object.assign(own, { minutes: 59, atVip: {} })
  expect([statesOf(await own.look()), own.requests]).toEqual(['OK,OK', []])
  own.minutes = 61
  await own.look()
  expect(own.requests).toEqual([`${shop}/`])
})

test.each<[number, string, object, boolean]>([
  [401, 'by hand', {}, false],
  [403, 'after a reload', { reloads: 1 }, true],
  [429, 'after five minutes', { minutes: 5 }, true],
])('after %i, only the handshake is repeated %s', async (status, _, change, isService) => {
  const own = Object.assign(await start([shop]), { statuses: { [`${shop}/`]: status } })
  await own.look(isService)
  Object.assign(own, change, { atVip: { [shop]: expired } })
  expect([statesOf(await own.look(isService)), own.requests]).toEqual(['CRITICAL,OK', []])
})

test('a handshake that fails after a 4xx alarms until it works again', async () => {
  const own = Object.assign(await start([shop]), { statuses: { [`${shop}/`]: 404 } })
  await own.look()
  own.refusesTls = true
  expect(statesOf(await own.look())).toBe('CRITICAL,OK')
  own.refusesTls = false
  expect([statesOf(await own.look(true)), own.requests]).toEqual(['OK,OK', []])
})

test.each<object>([{ reloads: 1 }, { minutes: 11 }])(
  'with %j, a 4xx has expired, but is not repeated',
  async change => {
    const own = Object.assign(await start(), { statuses: { [`${shop}/`]: 401 } })
    expect(ask(await own.look(true)).line).toContain('2 websites answer')
    const snapshot: Snapshot = await Object.assign(own, change).look(true)
    expect([statesOf(snapshot), own.requests]).toEqual(['OK,OK', [`${blog}/`]])
    expect(ask(snapshot).line).toContain('1 website answers (1 is not checked)')
    expect(ask(snapshot, '--about', 'clients').line).toContain(`(not checked: ${shop})`)
  },
)

test('after a reload, the websites beyond the budget are not checked until their turn', async () => {
  const own = await start(Array.from({ length: 20 }, (_, at) => `w${at}.example.com`))
  await own.look(true)
  await own.look(true)
  own.reloads = 1
  expect(ask(await own.look(true)).line).toContain('16 websites answer (4 are not checked)')
  expect(ask(await own.look(true)).line).toContain('20 websites answer')
})

test.each<[string, object, string, number]>([
  ['a closed connection', {}, `${shop}/`, 0],
  ['a name in files that the proxy has not loaded', { isEdited: true }, `${shop}/`, 503],
  [
    'the beginning of a path',
    { rules: ` use_backend ${shop} if { hdr(host) ${shop} } { path_beg /api/ }\n` },
    `${shop}/api/`,
    502,
  ],
])('%s only counts after the request has worked', async (_, settings, page, status) => {
  const own = Object.assign(await start([shop]), settings, { statuses: { [page]: status } })
  expect([statesOf(await own.look()), own.requests]).toEqual(['OK,OK', [page]])
  await own.look()
  expect(own.requests).toEqual([])
  Object.assign(own, { minutes: 61, statuses: {} })
  await own.look()
  own.statuses = { [page]: status }
  expect(statesOf(await own.look())).toBe('CRITICAL,OK')
})

test('many websites are spread over several looks, and the bad ones come first', async () => {
  const names: string[] = Array.from({ length: 36 }, (_, at) => `w${at}.example.com`)
  const own = await start(names)
  own.statuses = Object.fromEntries(names.slice(16).map(name => [`${name}/`, 500]))
  expect(ask(await own.look(true)).line).toContain('16 websites answer (20 are not checked)')
  expect(own.requests).toHaveLength(16)
  for (own.minutes = 1; own.minutes < 3; own.minutes++) await own.look(true)
  expect(statesOf(await own.look(true))).toBe('CRITICAL,OK')
  Object.assign(own, { minutes: 4, statuses: {} })
  expect(ask(await own.look(true)).line).toMatch(/36 websites answer \(the oldest answer is \d min old\)/)
  expect(own.requests).toHaveLength(20)
})

test('the site file gives one website a URL, and excludes another', async () => {
  const own = await start()
  own.site = { websites: { [shop]: { url: '/health?token=s3cret' }, [blog]: { check: 'none' } } }
  own.statuses = { [`${shop}/health?token=s3cret`]: 404 }
  const snapshot: Snapshot = await own.look()
  expect(own.requests).toEqual([`${shop}/health?token=s3cret`])
  expect(ask(snapshot)).toMatchObject({ state: 'WARNING', line: expect.stringContaining('404') })
  expect(snapshot.websites?.skipped).toEqual([{ name: blog, reason: 'excluded' }])
  expect(JSON.stringify(snapshot)).not.toContain('s3cret')
})

test('a website of the site file needs no proxy', async () => {
  const own = await start()
  Object.assign(own, { hasProxy: false, site: { websites: { [shop]: {} } }, statuses: { [`${shop}/`]: 500 } })
  expect(ask(await own.look(), '--about', 'clients').line).toMatch(
    /^Clients get errors from shop.example.com/,
  )
})

test('an agent cannot put anything else than a name into a request', async () => {
  const own = await start()
  const { views } = await own.look()
  const hostile = JSON.parse(
    JSON.stringify(views).replaceAll(`"names":["${shop}"]`, '"names":["a\\r\\nX: y"]'),
  )
  const site = siteSchema.parse({ websites: { [blog]: { check: 'none' } } })
  const asked = await askWebsites(
    { ...recorded, views: hostile },
    { hosts: [], services: [] } as never,
    { site } as never,
  )
  expect(asked?.visits).toEqual([])
})

const findFirstStep = (snapshot: Snapshot): string | undefined => explainAll(snapshot)[0]?.steps[0]?.text

test.each([
  ['/certs/shop.pem', '/certs/blog.pem', /^Reload HAProxy on d1 and d2.*shop.pem/],
  ['/certs/all.pem', '/certs/blog.pem', /^Reload/],
  ['/certs/blog.pem', '/certs/shop.pem', /^Renew/],
  [`/live/${blog}/fullchain.pem`, `/live/${shop}/fullchain.pem`, /^Renew/],
])('the certificate of the shop has expired, and %s is new, but not %s', async (changed, old, step) => {
  const own = await start()
  own.atVip[shop] = expired
  own.onStandby[shop] = expired
  own.program = { certificateFiles: [changed, old].map(path => ({ path, isChanged: path === changed })) }
  expect(findFirstStep(await own.look())).toMatch(step)
})

const tooBig: string = 'upstream sent too big header while reading response header from upstream'

test.each([
  [tooBig, 502, shop, 'proxy_buffer_size'],
  [tooBig, 502, blog, 'Read the log'],
  [tooBig, 500, shop, 'Read the log'],
  ['upstream prematurely closed connection', 502, shop, 'Read the log'],
  [
    'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number)',
    502,
    shop,
    'http://',
  ],
  ['SSL routines::tlsv1 unrecognized name:SSL alert number 112)', 502, shop, 'proxy_ssl_server_name'],
  ['upstream SSL certificate does not match "shop"', 502, shop, 'proxy_ssl_name'],
  ['upstream SSL certificate verify error: (18:self-signed certificate)', 502, shop, 'trusted_certificate'],
  ['upstream SSL certificate verify error: (10:certificate has expired)', 502, shop, 'Read the log'],
  ['no resolver defined to resolve app', 502, shop, 'add a resolver'],
  ['connect() to unix:/run/app.sock failed (13: Permission denied)', 502, shop, 'mode of the socket'],
  ['open() "/var/lib/nginx/body/01" failed (13: Permission denied)', 500, shop, 'user of nginx'],
  ['rewrite or internal redirection cycle while internally redirecting to "/x"', 500, shop, 'try_files'],
])('nginx logs %j, the shop gets %i, and the line is about %s', async (line, status, pool, step) => {
  const own = await start()
  own.statuses = { [`${shop}/`]: status }
  const text: string = nameError(`2027/01/02 21:06:39 [error] 26#26: *1 ${line}`)
  own.program = { name: 'nginx', error: { text, seconds: 1, pools: [pool] } }
  expect(findFirstStep(await own.look())).toContain(step)
})

test('nginx logs that it may not read a page, and its service gets 403', async () => {
  const line: string =
    '[error] 26#26: *1 open() "/var/www/index.html" failed (13: Permission denied), client: ::1'
  const log: Buffer = Buffer.from(
    `${new Date().toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')} ${line}\n`,
  )
  const probes = { ...realProbes, readFileEnd: async () => success({ bytes: log }) } as unknown as Probes
  const request = {
    proxy: { name: 'nginx' },
    services: [],
    config: { errorLogs: ['/error.log'], pools: [], entrances: [] },
    pools: [],
    entrances: [],
  } as unknown as ProxyObservationRequest
  const { error } = await within(30, deadline => observeNginx(request, probes, deadline))
  const own = await start()
  own.program = { name: 'nginx', error }
  const refusal = reportOf({ host: vip, check: 'check_vip_service', port: 443 }, 'status', '403 Forbidden', {
    about: { services: [service] },
    values: { status: 403 },
    clients: 'all fail',
  })
  expect(findFirstStep(withReports(await own.look(), refusal))).toContain('read the files')
})
