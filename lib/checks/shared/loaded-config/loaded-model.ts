/**
 * Finds the configuration that the running keepalived works with. The checks judge that one, so an edit that waits for its
 * reload is no outage, and hides none.
 */

import { inspect } from '@lvs/host/findings'
import {
  type ConfigLocation,
  findKeepalivedOf,
  findManager,
  listFiles,
  locateConfig,
  type Model,
  readLocated,
  readModel,
} from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { compareEntries, type EntryChanges, readEntries } from './entries.ts'
import { findLoad, findNewest, type LastLoad, type LogChoice } from './last-load.ts'
import { type PendingEdit, reloadSeconds } from './pending-edit.ts'
import {
  completeModel,
  isSameModel,
  openSavedConfig,
  removeSecrets,
  type SavedConfig,
} from './saved-model.ts'

export interface LoadedModel {
  /** The model of the present files, unless an earlier run has saved the one that keepalived still works with. */
  readonly model: Model
  readonly edit?: PendingEdit
  /** Set with an earlier model. It also knows of a change that leaves no new time on any file. */
  readonly load?: LastLoad
}

/** Milliseconds by which the time of a load may be too late: a time in the log is exact to a second. */
const tolerance: number = 2_000

/**
 * Returns the model that an earlier run has saved, while an edit waits for its reload. Otherwise it returns `present`, the
 * model of the files at this location, and saves that for later runs if keepalived seems to have loaded it.
 */
export async function findLoadedModel(
  location: ConfigLocation,
  present: Model,
  options: LogChoice & { readonly 'pid-file'?: string | undefined },
  given: Probes,
  deadline: Deadline,
): Promise<LoadedModel> {
  // `other` is set if keepalived uses another file than this one.
  if (location.running === undefined || location.other !== undefined) return { model: present }
  // Unread sources are not noted here. The caller reports those that its own verdict needs.
  const probes: Probes = { ...given, noteGap: undefined }
  const file = await openSavedConfig(location, present, probes)
  const current: SavedConfig = removeSecrets(present)
  const stored: SavedConfig | undefined = await file.load()
  const saved = stored?.version === current.version ? stored.model : undefined
  const savePresent = async (): Promise<LoadedModel> => {
    // `readAt` is the start of this check, because an edit and its reload may have come since it has read the files.
    await file.save({ ...current, readAt: deadline.today() - deadline.elapsed() })
    return { model: present }
  }
  if (saved !== undefined && isSameModel(saved, current.model)) return savePresent()

  const keepalived = await findKeepalivedOf(location, options['pid-file'], present.global, probes)
  const running = valueIfOk(keepalived)?.running
  const files = valueIfOk(await readLocated(location, probes, deadline))
  const all = files === undefined ? [] : listFiles(files.sources)
  if (running === undefined || all.some(({ status }) => status === 'unreadable')) return { model: present }
  const newest = await findNewest(all, probes)
  if (newest === undefined) return { model: present }
  // A removed include, or a file that `mv` has put there, leaves no new time.
  const savedAt: number = saved === undefined ? 0 : (stored?.readAt ?? file.savedAt ?? 0)
  const modified: number = Math.max(newest.modified, savedAt)
  const manager = findManager(location, present.global, running)
  const load = await findLoad({ ...newest, modified }, keepalived, manager, options, probes, deadline)
  const now: number = deadline.today()
  // No load is later than a time in the future, so the file would seem to wait for ever.
  if (load.loaded === 'yes' || modified > now + tolerance) return savePresent()

  const edit: PendingEdit = {
    path: newest.path,
    seconds: (now - modified) / 1000,
    isCertain: load.loaded === 'no',
  }
  const lastLoad: number = load.loadedAgo === undefined ? 0 : now - load.loadedAgo * 1000
  // The loaded model is unknown if none was saved, or if keepalived has loaded other files since.
  if (saved === undefined || lastLoad > savedAt + tolerance)
    return edit.isCertain || edit.seconds < reloadSeconds ? { model: present, edit } : savePresent()
  const model: Model = completeModel(saved, present)
  const changes: EntryChanges = compareEntries(model, present)
  const isPending =
    edit.isCertain || looksPending(edit, changes, await readEntries(running.parent.pid, probes))
  return isPending ? { model, edit: { ...edit, changes: changes.services }, load } : savePresent()
}

/**
 * Decides by the kernel whether an edit waits for its reload, if no log shows that.
 * A missing new entry proves nothing, and many edits change no entry. These only count as waiting until the reload is due.
 */
function looksPending(
  { seconds }: PendingEdit,
  { added, removed }: EntryChanges,
  kernel: Set<string>,
): boolean {
  if (!added.isDisjointFrom(kernel)) return false
  return removed.size > 0 ? !removed.isDisjointFrom(kernel) : seconds < reloadSeconds
}

/** Like readModel(), but if the keepalived of this host runs with this file, returns the model that it has loaded. */
export async function readLoadedModel(...call: Parameters<typeof readModel>): Promise<Outcome<Model>> {
  const [config, configId, probes, deadline] = call
  const present: Outcome<Model> = await readModel(...call)
  if (!present.ok) return present
  const quiet: Probes = { ...probes, noteGap: undefined }
  const location: Outcome<ConfigLocation> = await locateConfig({ config, configId }, quiet)
  if (!location.ok) return present
  const { model, edit } = await findLoadedModel(location.value, present.value, {}, probes, deadline)
  if (edit?.changes !== undefined) {
    const text = `keepalived has not loaded ${edit.path} since its last change`
    const hint = [
      inspect('Check the change before you load it', `check_keepalived_config ${quoteWord(config)}`),
    ]
    noteGap('a change that keepalived has not loaded', failure('missing', text, hint), probes)
  }
  return success(model)
}
