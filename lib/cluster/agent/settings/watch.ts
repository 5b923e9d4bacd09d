/**
 * Collects the settings of this host (configuration, sysctls, routes) beside its checks, and saves those that the agent sends.
 */
import { waitAtMost } from '@lvs/host/probes'
import { openStored, type StateFileProbes, type StoredFile } from '@lvs/host/state'
import type { HostSettingsHistory, SettingsSection } from '#wire/settings/schema.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { type CheckRun, type Context, secondsLeft } from '../run-check.ts'
import { gatherSettings } from './gather.ts'
import { ProbeRecorder } from './probe-recorder.ts'

/** Collects the settings of this host as soon as its checks have ended. The checks must run with `probes` and `onChecked`. */
export interface SettingsWatch extends Required<Pick<Context, 'probes' | 'onChecked'>> {
  /** Returns the settings. The list is empty if collecting them has failed or is late: the results of the checks matter more. */
  finish(): Promise<SettingsSection[]>
}

export function watchSettings(context: Context): SettingsWatch {
  const { probes, deadline } = context
  const readings = new ProbeRecorder()
  let sections: Promise<SettingsSection[] | undefined> | undefined
  return {
    probes: readings.record(probes),
    onChecked(host, checked) {
      if (!checked.some(isMainCheckOfHost)) return
      const gathering = gatherSettings(checked, readings, {
        ...context,
        host,
        probes: readings.replay(probes),
      })
      sections = waitAtMost(secondsLeft(deadline) * 1000 + 100, gathering).catch(() => undefined)
    },
    finish: async () => (await sections) ?? [],
  }
}

/** True for the main check of a director or a real server. The other calls of a run only examine services. */
function isMainCheckOfHost({ report: { check }, options }: CheckRun): boolean {
  return (
    check === 'check_lvs_director' ||
    (check === 'check_lvs_realserver' && `${options?.['local-service']}` === '')
  )
}

/**
 * Opens the files with the settings that the agent has last sent, and with those before their last change: a response may
 * get lost.
 */
export function openSentSettings(
  probes: StateFileProbes,
): [last: StoredFile<string>, before: StoredFile<string>] {
  return [
    openStored(clusterFiles.ownSettings, 'sent', probes),
    openStored(clusterFiles.ownSettings, 'sent-before', probes),
  ]
}

/**
 * Saves the settings that the agent sends.
 * If a change cuts this host off, `lvs-checks status` on its console compares the current settings with them.
 */
export async function saveSentSettings(
  host: string,
  since: number,
  sections: readonly SettingsSection[],
  { probes }: Context,
): Promise<void> {
  const past: HostSettingsHistory = {
    host,
    since,
    sections: sections.map(({ name, kind, used }) => ({ name, kind, used })),
  }
  if (sections.length === 0) return
  const [last, before] = openSentSettings(probes)
  const stored: string | undefined = await last.load()
  if (stored !== undefined && !stored.includes(JSON.stringify(past.sections))) await before.save(stored)
  await last.save(JSON.stringify(past))
}
