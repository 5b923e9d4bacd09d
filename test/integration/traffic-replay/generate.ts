/** Seeded traffic with the habits of public logs: bursts, pauses, nights, pollers, scanners and crawlers. */
import { makeRandom, type Random } from '../../oracle/predictions/random.ts'

export interface Request {
  /** Of its end, in milliseconds since the replay began. */
  readonly time: number
  readonly visitor: number
  readonly path: string
  readonly status: number
  readonly ms: number
  /** 0 or 1. */
  readonly server: number
}

export interface Habits {
  readonly seed: number
  readonly hours: number
  /** At noon, when the traffic begins. Midnight has a tenth of them. */
  readonly visitsPerHour: number
  /** Uptime monitors. Each asks for its own page once a minute. */
  readonly pollers?: number
}

export const minute: number = 60_000
export const hour: number = 60 * minute

const files: readonly string[] = ['app.js', 'app.css', ...Array.from({ length: 12 }, (_, at) => `${at}.png`)]

export function sortRequests(all: readonly Request[]): Request[] {
  return all.toSorted((one, other) => one.time - other.time)
}

function ask(random: Random, time: number, visitor: number, path: string, status = 200): Request {
  return { time: Math.round(time), visitor, path, status, ms: 5 + random.below(60), server: random.below(2) }
}

function drawPause(random: Random, meanMs: number): number {
  return -meanMs * Math.log((1 + random.below(1_000_000)) / 1_000_001)
}

export function generate({ seed, hours, visitsPerHour, pollers = 0 }: Habits): Request[] {
  const random = makeRandom(seed)
  const all: Request[] = []
  let visitor = 100
  for (let time = 0; time < hours * hour; time += drawPause(random, hour / visitsPerHour)) {
    const daylight = 0.55 + 0.45 * Math.cos((time / (12 * hour)) * Math.PI)
    if (random.chance(daylight)) all.push(...visit(random, time, visitor++))
  }
  for (let poller = 0; poller < pollers; poller++)
    for (let time = random.below(minute); time < hours * hour; time += minute)
      all.push(ask(random, time, poller, '/health'))
  return sortRequests(all.filter(({ time }) => time < hours * hour))
}

/** A scanner gets no page, a robot gets one, and a browser gets a page and its files at once. */
function visit(random: Random, begin: number, visitor: number): Request[] {
  if (random.chance(0.15))
    return ['/.env', '/wp-login.php'].map((path, at) => ask(random, begin + 300 * at, visitor, path, 404))
  const askPage = (time: number) =>
    ask(random, time, visitor, `/article-${random.below(1 + random.below(30))}`)
  const all = [askPage(begin)]
  if (random.chance(0.4)) return all
  for (const name of files.slice(0, 3 + random.below(files.length)))
    all.push(ask(random, begin + 100 + random.below(900), visitor, `/static/${name}`))
  for (let time = begin; random.chance(0.5); all.push(askPage(time))) time += drawPause(random, 40_000)
  return all
}

/** A crawler gets good pages too, and its forms break a page that works for others. It changes its address every ten minutes. */
export function crawl(seed: number, from: number, until: number): Request[] {
  const random = makeRandom(seed)
  const all: Request[] = []
  for (let time = from; time < until; time += drawPause(random, 1_000)) {
    const visitor = 50 + Math.floor((time - from) / (10 * minute))
    const isForm = random.chance(0.2)
    all.push(
      ask(random, time, visitor, isForm ? '/article-0' : `/archive/p${all.length}`, isForm ? 500 : 200),
    )
  }
  return all
}

/** Returns what differs for a request, or false if the fault spares it. */
export type Fault = (request: Request, random: Random) => Partial<Request> | false

export const faults = {
  'all fail': () => ({ status: 500 }),
  'half fail': (_, random) => random.chance(0.5) && { status: 500 },
  'one server fails': ({ server }) => server === 1 && { status: 500 },
  'all are slow': () => ({ ms: 5_000 }),
} satisfies Record<string, Fault>

/** A request that the fault spares stays the same object. */
export function inject(all: readonly Request[], fault: Fault, from: number, until: number): Request[] {
  const random = makeRandom(from)
  return all.map(each => {
    const change = each.time >= from && each.time < until && fault(each, random)
    return change ? { ...each, ...change } : each
  })
}
