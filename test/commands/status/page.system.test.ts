import { type Browser, launch, type Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { ClusterFacts } from '../../../lib/cluster/facts.ts'
import { type Refresh, renderPage } from '../../../lib/commands/status/output/page.ts'
import { makeStatus } from '../../../lib/commands/status/output/status.ts'
import { findProgram } from '../../../lib/probe/programs/command.ts'
import { healthy, recorded, reportOf, withReports } from '../../cluster/support.ts'
import { need } from '../../support/need.ts'
import { makeFolder } from '../../support/temporary.ts'

const broken = recorded('no-master+service-stopped')

/** The contrast of each text with its background, as WCAG defines it. The lowest one counts. */
const lowestContrast = `(() => {
  const light = colour => colour.match(/[\\d.]+/g).slice(0, 3).map(each => each / 255)
    .map(each => each <= 0.04045 ? each / 12.92 : ((each + 0.055) / 1.055) ** 2.4)
    .reduce((sum, each, at) => sum + each * [0.2126, 0.7152, 0.0722][at], 0.05)
  const behind = node => getComputedStyle(node).backgroundColor.endsWith(', 0)') ? behind(node.parentElement) : getComputedStyle(node).backgroundColor
  const ratios = [...document.querySelectorAll('body *')].map(node => light(getComputedStyle(node).color) / light(behind(node)))
  return Math.min(...ratios.map(each => Math.max(each, 1 / each)))
})()`
const background = 'getComputedStyle(document.body).backgroundColor'

need('chromium')('the page of --html, in a browser', () => {
  const folder = makeFolder()
  let browser: Browser
  beforeAll(async () => {
    // No name has an address, so the browser cannot call home.
    const args = ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND']
    browser = await launch({ executablePath: findProgram('chromium'), args, pipe: true })
  })
  afterAll(async () => {
    await browser.close()
    folder[Symbol.dispose]()
  })

  const write = (facts: ClusterFacts, refresh?: Refresh) =>
    folder.write('lvs.html', renderPage(makeStatus(facts), refresh))
  async function open(facts: ClusterFacts, refresh?: Refresh): Promise<Page & { requests: string[] }> {
    const page = Object.assign(await browser.newPage(), { requests: [] as string[] })
    page.on('request', request => page.requests.push(request.url()))
    await page.goto(`file://${write(facts, refresh)}`)
    return page
  }

  test('shows the causes and the picture, and loads nothing else', async () => {
    const page = await open(broken)
    const text = await page.evaluate('document.body.innerText')
    for (const { sentence } of makeStatus(broken).causes) expect(text).toContain(sentence)
    expect(text).toMatch(/clients[\s\S]*on no director[\s\S]*d1 no keepalived\nCRITICAL, fault 1/)
    expect(page.requests.filter(url => !url.startsWith('data:'))).toEqual([page.url()])
  })

  test.each([
    ['a phone', 320, 640],
    ['a wall screen', 1920, 1080],
  ])('%s does not scroll sideways', async (_, width, height) => {
    const page = await open(broken)
    await page.setViewport({ width, height, isMobile: width < 500 })
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width)
  })

  test('is readable in light and in dark, and prints in black on white', async () => {
    const page = await open(broken)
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
    const attack = '</h1><img src=x onerror="document.title=1"><script>document.title=1</script>'
    const page = await open(
      withReports(
        healthy,
        reportOf({ host: 'r1', check: 'check_lvs_realserver' }, 'load', attack, { hint: attack }),
      ),
    )
    expect(await page.title()).toBe('shop is CRITICAL')
    expect(await page.evaluate('document.querySelectorAll("img, script").length')).toBe(0)
    expect(await page.evaluate('document.body.innerText')).toContain(attack)
  })

  test('with --every it reloads itself, and warns if nobody writes it any more', async () => {
    const refresh = { every: 1, staleAfter: 60 }
    const page = await open({ ...healthy, ended: Date.now() }, refresh)
    expect(await page.evaluate('document.body.innerText')).toMatch(/^shop is OK/)
    write({ ...healthy, ended: Date.now() - 61_000 }, refresh)
    await page.waitForFunction('document.body?.innerText.startsWith("This page is out of date")')
  })
})
