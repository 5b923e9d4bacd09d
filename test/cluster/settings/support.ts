import { listFilterSettings } from '../../../lib/cluster/agent/settings/parse/filter.ts'
import { listKeepalivedSettings } from '../../../lib/cluster/agent/settings/parse/keepalived.ts'
import { makeSection } from '../../../lib/cluster/agent/settings/section.ts'
import { readSavedSnapshot, writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { SettingsSection } from '../../../lib/cluster/wire/settings/schema.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { SettingKind } from '../../../lib/host/data/setting.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { deafProbes, makeTimedStateDirectory } from '../../support/probes.ts'
import { playRun } from '../next-run.ts'
import { recorded } from '../support.ts'

export function readKeepalived(text: string) {
  const sources = sourcesOf(text)
  return listKeepalivedSettings(readConfig(sources, { configId: 'lvs1' }), sources)
}

export function readFilter(text: string) {
  return listFilterSettings(parseIptablesSave(`${text}\nCOMMIT\n`, 4) ?? [], ['192.0.2.0/24'])
}

export function section(kind: SettingKind, values: Record<string, string>): SettingsSection {
  return makeSection(
    kind,
    kind,
    Object.entries(values).map(([name, value]) => ({ name, value })),
  )
}

export const usual = [
  section('sysctl', { 'net.a': '1' }),
  section('route', { 'route default': 'via 192.0.2.1' }),
]

/** A monitoring host that sees recorded scenes of the lab, one in each minute from 03:10 on. */
export class Monitor {
  readonly files = new Map<string, { text: string; time: number }>()
  now = new Date(2026, 11, 31, 3, 9).getTime()

  /** @param own for some hosts, the sections that replace or extend the usual ones */
  async look(scene: string, own: Record<string, SettingsSection[] | 'silent'> = {}): Promise<Snapshot> {
    this.now += 60_000
    const probes: Probes = {
      ...deafProbes,
      store: makeTimedStateDirectory(this.files, () => this.now + 2_000),
    }
    const snapshot = recorded(scene)
    const views = snapshot.views.flatMap(view => {
      const sections = own[view.host] ?? []
      if (sections === 'silent') return []
      return {
        ...view,
        settings: [...new Map([...usual, ...sections].map(each => [each.name, each])).values()],
      }
    })
    const taken = { ...snapshot, views, began: this.now, ended: this.now + 2_000 }
    const saved = readSavedSnapshot(
      writeSavedSnapshot({
        snapshot: await playRun(taken, probes),
      }),
    )
    if (!saved.ok) throw new Error(saved.text)
    return saved.value.snapshot
  }
}
