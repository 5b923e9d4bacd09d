import { expect, test } from 'vitest'
import { foldService } from '../../lib/cluster/commands/status/picture/fold.ts'
import type { ServiceRow } from '../../lib/cluster/commands/status/picture/services.ts'
import { renderText } from '../../lib/cluster/commands/what-if/output/text.ts'
import { predictServerStop } from '../../lib/cluster/predict/services/stop/predict.ts'
import { findVerdicts } from '../../lib/cluster/report/notifications/verdicts.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { diagnose } from './diagnose.ts'
import { findHost, makePair, virtualServer, web1, web2 } from './predict/services/pair.ts'

test('two directors that both hold a VIP do not stand by', () => {
  const { reserve } = findVerdicts(diagnose(openSnapshot(readSnapshot('shapes/dr-crosswise/healthy'))))
  expect(reserve.text).toMatch(/^\S+ and \S+ back each other up/)
})

test('a stop that breaks UDP flows does not say that nothing breaks', () => {
  const config: string = virtualServer('protocol UDP', { [web1]: 'weight 0', [web2]: '' })
  const cluster = makePair(config, { ended: { [web1]: 6 } })
  const predictions = [predictServerStop(cluster, findHost(cluster, 'web1'))]
  const text: string = renderText({ cluster, predictions } as never, { colour: false } as never)
  expect(text).toContain('6 UDP flows break')
  expect(text).not.toContain('no open connections')
})

test('the picture keeps the only server that works', () => {
  const down = { state: 'missing', mark: { state: 'WARNING', fault: 1, isCause: true } }
  const servers = ['a', 'b', 'c', 'd'].map(name => ({ name, ...(name === 'd' ? { state: 'up' } : down) }))
  const service = { servers, websites: [], noun: 'real server' } as unknown as ServiceRow
  const folded = foldService(service, 0, { servers: 3, websites: 3, besideProblem: 1 })
  expect(folded.servers.map(({ name }) => name)).toEqual(['a', 'd'])
})
