import { type Browser, launch } from 'puppeteer-core'
import { makeStatus } from '../../../../lib/cluster/commands/status/output/status.ts'
import {
  addRuns,
  type ChartSamples,
  type ClusterDashboard,
  makeClusterDashboard,
} from '../../../../lib/cluster/commands/status/page/board.ts'
import { renderPage } from '../../../../lib/cluster/commands/status/page/page.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { findProgram } from '../../../../lib/host/probes/programs/command.ts'
import { openSnapshot, readTexts } from '../../../lab/runner/snapshot-files.ts'

/** Two directors with HAProxy and one VIP each. The certificate of the shop has 40 days left, and the default one 90. */
export function readTwoVips(name: 'healthy' | 'shop-down'): Snapshot {
  return openSnapshot(
    readTexts(new URL('../../../fixtures/proxy/two-vips.txt.zst', import.meta.url)).get(name) ?? '',
  )
}

export function boardOf(facts: Snapshot): ClusterDashboard {
  return makeClusterDashboard(makeStatus(facts))
}

/** The page of one run. */
export function renderClusters(first: Snapshot, ...others: readonly Snapshot[]): string {
  return renderPage([boardOf(first), ...others.map(each => boardOf(each))])
}

/** The page of one run with --html-details. */
export function renderDetails(facts: Snapshot): string {
  return renderPage([makeClusterDashboard(makeStatus(facts), undefined, true)])
}

/** The page that --every writes after these runs of one cluster. */
export function renderRuns(earlier: readonly Snapshot[], last: Snapshot): string {
  const runs = [...earlier, last].reduce<ChartSamples>(
    (all, each) => addRuns(all, [boardOf(each)]),
    new Map(),
  )
  return renderPage([boardOf(last)], { every: 30, staleAfter: 120, runs })
}

/** No name has an address, so the browser cannot call home. Text without coloured edges makes a smaller picture. */
export function startBrowser(): Promise<Browser> {
  const args = ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND', '--disable-lcd-text']
  return launch({ executablePath: findProgram('chromium'), args, pipe: true })
}

/** A script that sets the clock of a page. */
export function setClock(time: number): string {
  return `Date.now = () => ${time}`
}
