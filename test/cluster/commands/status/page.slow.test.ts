import type { Browser, Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { renderPage } from '../../../../lib/cluster/commands/status/page/page.ts'
import { readWallScene } from '../../../lab/wall/wall.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { explainAll } from '../../diagnose.ts'
import { healthy, recorded, reportOf, withReports } from '../../support.ts'
import {
  boardOf,
  readTwoVips,
  renderClusters,
  renderDetails,
  renderRuns,
  setClock,
  startBrowser,
} from './pages.ts'
import { addDomain, addThirdDirector, makeLarge, rename } from './variants.ts'

const wall = readWallScene()
const broken = recorded('no-master+service-stopped')

/** The contrast of each text with its background, as WCAG defines it. The lowest one counts. */
const lowestContrast = `(() => {
  const light = colour => colour.match(/[\\d.]+/g).slice(0, 3).map(each => each / 255)
    .map(each => each <= 0.04045 ? each / 12.92 : ((each + 0.055) / 1.055) ** 2.4)
    .reduce((sum, each, at) => sum + each * [0.2126, 0.7152, 0.0722][at], 0.05)
  const behind = node => getComputedStyle(node).backgroundColor.endsWith(', 0)') ? behind(node.parentElement) : getComputedStyle(node).backgroundColor
  const ratios = [...document.querySelectorAll('body *')].filter(node => node.textContent).map(node => light(getComputedStyle(node).color) / light(behind(node)))
  return Math.min(...ratios.map(each => Math.max(each, 1 / each)))
})()`
const background = 'getComputedStyle(document.body).backgroundColor'

const places = `[...document.querySelectorAll('[data-director]')].map(node => {
  const { x, y } = node.getBoundingClientRect()
  return { name: node.dataset.director, x, y, isFilled: !getComputedStyle(node).backgroundColor.endsWith(', 0)') }
})`
const isGreen = `(([red, green, blue]) => green > red + 30 && green > blue + 30)(
  getComputedStyle(document.querySelector('.verdict')).color.match(/\\d+/g).map(Number))`

interface Place {
  readonly name: string
  readonly x: number
  readonly y: number
  readonly isFilled: boolean
}

const phone = { width: 390, height: 844 }
const screen = { width: 1920, height: 1080 }

need('chromium')('the page of --html, in a browser', () => {
  const folder = makeDirectory()
  let browser: Browser
  beforeAll(async () => {
    browser = await startBrowser()
  })
  afterAll(async () => {
    await browser.close()
    folder[Symbol.dispose]()
  })

  /** The clock of the page shows the time of its run. */
  async function open(text: string): Promise<Page & { requests: string[] }> {
    const page = Object.assign(await browser.newPage(), { requests: [] as string[] })
    page.on('request', request => page.requests.push(request.url()))
    await page.setViewport(screen)
    await page.evaluateOnNewDocument(setClock(Number(/data-written="(\d+)/.exec(text)?.[1])))
    await page.goto(`file://${folder.write('lvs.html', text)}`)
    return page
  }

  test('shows the verdicts, the cause, the fix and the way of the traffic, and loads nothing else', async () => {
    await using page = await open(renderDetails(broken))
    const text = await page.evaluate('document.body.innerText')
    for (const { sentence } of explainAll(broken)) expect(text).toContain(sentence)
    expect(text).toMatch(
      /Clients are not served.*No redundancy.*was stopped.*systemctl start keepalived.*on no director.*d1\nno keepalived/s,
    )
    expect(page.requests.filter(url => !url.startsWith('data:'))).toEqual([page.url()])
  })

  test.each([
    ['a healthy cluster', () => renderRuns([wall.healthy, wall.failedOver], wall.back)],
    ['long names', () => renderClusters(addDomain(wall.failedOver))],
    ['an outage', () => renderClusters(broken)],
    ['three directors', () => renderClusters(addThirdDirector(recorded('host-gone')))],
    ['2,000 real servers in 500 services', () => renderClusters(makeLarge(500))],
    ['2,000 real servers in one service', () => renderClusters(makeLarge(1))],
    [
      'eight clusters',
      () => renderClusters(broken, ...[...'abcdefg'].map(name => rename(recorded('host-gone'), name))),
    ],
    [
      'several clusters',
      () => renderClusters(broken, rename(wall.failedOver, 'mail'), rename(healthy, 'dns')),
    ],
  ])('%s: the page fills a wall screen, and never scrolls sideways', async (_, render) => {
    await using page = await open(render())
    expect(await page.evaluate('document.querySelector(".screen").offsetHeight')).toBe(screen.height)
    expect(
      await page.evaluate('parseFloat(getComputedStyle(document.body).fontSize)'),
    ).toBeGreaterThanOrEqual(14)
    for (const size of [screen, { width: 1100, height: 1400 }, { width: 768, height: 1024 }, phone]) {
      await page.setViewport(size)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width)
    }
  })

  test('websites on two VIPs use the whole width, from a wall screen to a phone', async () => {
    await using page = await open(renderClusters(readTwoVips('shop-down')))
    for (const size of [screen, { width: 1300, height: 900 }, phone]) {
      await page.setViewport(size)
      const [pool, card] = await page.$$eval('.pool, .trees > :last-child', all =>
        all.map(each => Math.round(each.getBoundingClientRect().right)),
      )
      expect(card).toBe(pool)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width)
    }
  })

  test('on a phone, the headline of an outage has one line, and the fix is on the first screen', async () => {
    await using page = await open(renderClusters(broken))
    await page.setViewport(phone)
    const boxOf = async (selector: string) => (await page.$(selector))?.boundingBox()
    expect((await boxOf('.verdict h2'))?.height).toBeLessThan(30)
    expect((await boxOf('.trouble code'))?.y).toBeLessThan(phone.height / 2)
  })

  test('directors keep their places in a failover, and only the MASTER is filled', async () => {
    await using first = await open(renderClusters(addThirdDirector(wall.healthy, wall.healthy)))
    const before = (await first.evaluate(places)) as Place[]
    await using second = await open(renderClusters(addThirdDirector(wall.failedOver, wall.healthy)))
    expect(before.map(({ isFilled }) => isFilled)).toEqual([true, false, false])
    expect(new Set(before.map(({ y }) => y)).size).toBe(1)
    expect(await second.evaluate(places)).toEqual(
      before.map(each => ({ ...each, isFilled: each.name === 'lvs2' })),
    )
  })

  test('is readable in light and in dark, and prints in black on white', async () => {
    const all = [wall.serverDown, wall.back, recorded('config-unreadable'), recorded('no-master')]
    await using page = await open(renderClusters(broken, ...all))
    const seen: unknown[] = []
    for (const value of ['light', 'dark']) {
      await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value }])
      expect(await page.evaluate(lowestContrast)).toBeGreaterThanOrEqual(4.5)
      seen.push(await page.evaluate(background))
    }
    expect(seen[0]).not.toBe(seen[1])
    await page.emulateMediaType('print')
    expect(await page.evaluate(background)).toBe('rgb(255, 255, 255)')
    expect(await page.evaluate(lowestContrast)).toBeGreaterThanOrEqual(4.5)
  })

  test('shows markup of an agent as text', async () => {
    const attack = '"></h1><img src=x onerror="document.title=1"><script>document.title=1</script>'
    const report = reportOf({ host: 'r1', check: 'check_lvs_realserver' }, 'load', attack, {
      actions: [{ kind: 'fix', text: attack }],
    })
    const directors = [...healthy.layout.directors, { name: attack, addresses: [] }]
    await using page = await open(
      renderDetails(withReports({ ...healthy, layout: { ...healthy.layout, directors } }, report)),
    )
    expect(await page.title()).toBe('shop is CRITICAL')
    expect(await page.evaluate('document.querySelectorAll("img, script").length')).toBe(1)
    expect(await page.evaluate('document.body.innerText')).toContain(attack)
  })

  test('an open page that nobody writes any more shows its age, and loses its green', async () => {
    await using page = await open(renderClusters(healthy))
    expect(await page.evaluate(isGreen)).toBe(true)
    await page.evaluate(setClock(healthy.ended + 3 * 3_600_000))
    await page.waitForFunction('document.body.innerText.startsWith("This page is out of date: 3 h old")')
    expect(await page.evaluate(isGreen)).toBe(false)
  })

  test('with --every it reloads itself', async () => {
    const refresh = { every: 1, staleAfter: 60, runs: new Map() }
    await using page = await open(renderPage([boardOf(healthy)], refresh))
    folder.write('lvs.html', renderClusters(broken))
    await page.waitForFunction('document.body?.innerText.includes("Clients are not served")')
  })

  test('a screen whose clock is behind counts the age from its first sight of the page', async () => {
    const body = renderRuns([], healthy)
    await using page = await open(body)
    // A page from a file sometimes loses its storage in a quick reload.
    await page.setRequestInterception(true)
    page.on('request', request => void request.respond({ contentType: 'text/html', body }))
    await page.goto('http://wall.example/')
    const dayBefore = healthy.ended - 86_400_000
    for (const [time, isCurrent] of [
      [dayBefore, true],
      [dayBefore + 600_000, false],
    ] as const) {
      await page.evaluateOnNewDocument(setClock(time))
      await page.reload()
      expect(await page.evaluate(isGreen)).toBe(isCurrent)
    }
  })
})
