import { readText } from '../../objects/publish/read-output.ts'
import { locateRecords, type RecordedAgent, readSetupRecord, renderRecordSaving } from '../record.ts'
import type { SetupSession } from '../session.ts'
import { findRecorded } from './discover.ts'

/** The hosts that have the six checks of a cluster, as the record of its setup lists them. */
export class AgentRecord {
  readonly cluster: string
  agents: readonly RecordedAgent[]
  readonly #session: SetupSession

  constructor(session: SetupSession, cluster: string) {
    // A line `classic ADDRESS` in this file marks a host whose checks need no removal, for example because it is gone.
    const gone: string[] = readText(locateRecords(cluster).undone).split('\n')
    const all: RecordedAgent[] = readSetupRecord(cluster)?.classicAgents ?? []
    this.agents = all.filter(({ addresses: [address = ''] }) => !gone.includes(`classic ${address}`))
    this.cluster = cluster
    this.#session = session
  }

  save(agent: RecordedAgent): Promise<void> {
    const old: RecordedAgent | undefined = findRecorded(this.agents, agent.addresses)
    return this.#write(old ? this.agents.map(each => (each === old ? agent : each)) : [...this.agents, agent])
  }

  forget(agent: RecordedAgent): Promise<void> {
    return this.#write(this.agents.filter(each => each !== agent))
  }

  async #write(agents: RecordedAgent[]): Promise<void> {
    const record = readSetupRecord(this.cluster)
    if (record !== undefined)
      await this.#session.runHere(renderRecordSaving(this.cluster, { ...record, classicAgents: agents }))
    this.agents = agents
  }
}
