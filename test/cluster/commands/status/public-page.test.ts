/** The default page may lie in a web root, so it quotes no finding, setting or log of any recording. */
import { expect, test } from 'vitest'
import { makeStatus } from '../../../../lib/cluster/commands/status/output/status.ts'
import { makeClusterDashboard } from '../../../../lib/cluster/commands/status/page/board.ts'
import { html } from '../../../../lib/cluster/commands/status/page/markup.ts'
import { renderPage } from '../../../../lib/cluster/commands/status/page/page.ts'
import type { Cluster } from '../../../../lib/cluster/model/cluster.ts'
import { listAllChanges } from '../../../../lib/cluster/model/group/changes/recent-changes.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { logNotes } from '../../../../lib/cluster/wire/write-answer.ts'
import { findRecordings, readSnapshot, recorded } from '../../../lab/runner/recorded.ts'
import { openSnapshot } from '../../../lab/runner/snapshot-files.ts'
import { bySweep } from '../../../support/sweep.ts'

const marker: string = 'zq7marker'

/** The keys under which a snapshot has free text. */
const freeText =
  /\.(?:text|hint|command|symptom|summary|comparison|change|numbers|error|logged|detail|problem|gap|parts|(?:unchecked|collectionErrors|sources)\.reason|events\.subject)$/

/** Appends the marker to each sentence and each command. */
function plant(value: unknown, path: string = ''): unknown {
  if (typeof value === 'string') {
    const isFree: boolean = freeText.test(path) && value.includes(' ')
    return isFree && !Object.values<string>(logNotes).includes(value) ? `${value} ${marker}` : value
  }
  if (Array.isArray(value)) return value.map(each => plant(each, path))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, plant(each, `${path}.${key}`)]))
}

/** The changed rules and values. Single words are left out, because names and addresses may stay. */
function listChangedValues(cluster: Cluster): string[] {
  return listAllChanges(0, cluster)
    .flat()
    .flatMap(({ name, before, after }) =>
      [before, after].flatMap(value => (value ? [value, `${name} ${value}`] : [])),
    )
    .filter(text => /\S \S/.test(text) && text.length > 12)
    .map(text => html`${text}`.text)
}

function findLeaks(snapshot: Snapshot, isDetailed: boolean): string[] {
  const status = makeStatus(plant(snapshot) as Snapshot)
  const page: string = renderPage([makeClusterDashboard(status, undefined, isDetailed)])
  return [marker, ...listChangedValues(status.cluster)].flatMap(text => {
    const at: number = page.indexOf(text)
    return at < 0 ? [] : page.slice(Math.max(0, at - 80), at + text.length)
  })
}

const examples: string[] = [
  'random-changes/nat/output-drop',
  'random-changes/nginx/proxy-pass-2',
  'lvs/service/dnat-before-ipvs',
]

test.each(examples)('only --html-details quotes the texts and values of %s', name => {
  const snapshot: Snapshot = openSnapshot(readSnapshot(name))
  expect(findLeaks(snapshot, true)).not.toEqual([])
  expect(findLeaks(snapshot, false)).toEqual([])
})

test('no page of a recording quotes a text or a value', { timeout: 1_800_000 }, () => {
  const names: string[] = findRecordings(bySweep('shapes/tun-gue', '.')).filter(readSnapshot)
  expect(names).not.toEqual([])
  const leaks = names.flatMap(name =>
    findLeaks(openSnapshot(readSnapshot(name)), false).map(leak => `${name}: ${leak}`),
  )
  expect(leaks).toEqual([])
})

test.each([
  [recorded('reload'), /priority \d|weight \d|\b(?:rr|wlc|wrr) DR/g, 3],
  [openSnapshot(readSnapshot('incidents/lost-host-header')), /\/api/g, 1],
])('only --html-details has settings in the diagram: %#', (snapshot, pattern, kinds) => {
  const find = (isDetailed: boolean): Set<string> => {
    const page: string = renderPage([makeClusterDashboard(makeStatus(snapshot), undefined, isDetailed)])
    return new Set(page.match(pattern)?.map(each => each.replace(/\d|^\w+(?= DR)/, '')))
  }
  expect([find(true).size, find(false).size]).toEqual([kinds, 0])
})

test('the default page names the fault, its host, the change and the next step', () => {
  const status = makeStatus(openSnapshot(readSnapshot('random-changes/nat/output-drop')))
  expect(renderPage([makeClusterDashboard(status)])).toMatch(
    /lvs1: a server that is in use fails.*\(web2; 192\.0\.2\.10:80\).*sudo lvs-checks status/s,
  )
})
