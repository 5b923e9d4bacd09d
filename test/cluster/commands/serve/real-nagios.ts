import { join } from 'node:path'
import { expect } from 'vitest'
import { queryNagios } from '../../../../lib/cluster/commands/serve/nagios/query-socket.ts'
import type { BusyNagios } from '../../../integration/monitoring-systems/busy-nagios.ts'
import { until } from '../../../support/until.ts'

export const socketOf = (nagios: BusyNagios) => join(nagios.folder, 'rw/nagios.qh')
export const ask = async (nagios: BusyNagios, question: string) =>
  (await queryNagios(socketOf(nagios), question)) ?? ''

/** Waits until each service has had a new result that matches its pattern, which begins with the state. */
export async function expectResults(nagios: BusyNagios, patterns: readonly RegExp[]): Promise<void> {
  const outputs = patterns.map(() => '')
  const isAsExpected = (at: number) => patterns[at]?.test(outputs[at] ?? '') === true
  nagios.takeResults()
  const collect = () => {
    for (const { service, state, output } of nagios.takeResults())
      if (!isAsExpected(service)) outputs[service] = `${state} ${output}`
    return patterns.keys().every(isAsExpected) ? true : undefined
  }
  await until('the results', collect, 40).catch(() => undefined)
  expect(outputs).toEqual(patterns.map(pattern => expect.stringMatching(pattern)))
}
