import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { type Action, fix, thisHost } from '@lvs/host/findings'
import type { Model, NamedInterface } from '@lvs/host/keepalived-conf'
import type { Outcome } from '@lvs/host/probes'
import { listSome, quote, say } from '@lvs/plugin/text'
import { restoreOr } from '#advice/kernel.ts'
import type { HostDiagnostic } from '../rules.ts'

type Names = ReadonlySet<string> | ReadonlyMap<string, unknown>

/** The hint for a file that may be right, but belongs to another director. */
export const useCopy = fix('For a file of another host, use --copy')

/**
 * Reports interfaces that keepalived does not find when it reads its configuration.
 * Its VRRP process then ends (if_get_by_ifname() of vrrp_if.c), unless dynamic_interfaces lets it wait.
 * If the instance is in a sync group, that of 2.2.7 crashes again and again, and leaves its VIPs behind.
 * @param here the interfaces of this host; undefined if the configuration is that of another host
 */
export function lintInterfaces(model: Model, here: Outcome<Names> | undefined): HostDiagnostic[] {
  const { global, interfaces } = model
  // keepalived looks for them in its own namespace.
  if (global.netNamespace !== undefined) return []
  if (here?.ok === false) {
    return [{ rule: 'interface-unseen', text: say`the interfaces of ${thisHost} are unknown: ${here.text}` }]
  }
  const present = here?.value
  const uses = global.dynamicInterfaces ? [] : groupAlike(interfaces, ({ name }) => name)
  const created = new Set(model.instances.flatMap(({ ownInterface }) => ownInterface ?? []))
  return [...uses.flatMap(use => lintUse(use, present, created)), ...lintSyncInterface(model, present)]
}

/** Checks one interface. It is reported once, with the other places that name it. */
function lintUse(
  [{ name, by, mark }, ...others]: NonEmpty<NamedInterface>,
  present: Names | undefined,
  created: ReadonlySet<string>,
): HostDiagnostic[] {
  const isMissing = present?.has(name) === false
  const subject = `interface ${quote(name)} (${by})`
  const related = others.slice(0, 5).map(other => ({ mark: other.mark, text: 'the same interface' }))
  const facts = { mark, related, about: { interfaces: [name] } }
  if (created.has(name)) {
    const rule = isMissing ? 'interface-missing' : 'interface-made-later'
    const effect = isMissing ? 'does not start' : 'ends at its next start, for example after a reboot'
    const text = `${subject} does not exist yet when keepalived reads this line: keepalived ${effect}`
    const hint = [fix(`Remove ${name} from this line: use_vmac puts the VIPs on it anyway`)]
    return [{ rule, text, hint, ...facts }]
  }
  if (!isMissing) return []
  const text = say`${subject} does not exist on ${thisHost}: VRRP ends or crashes at the next start or reload`
  return [{ rule: 'interface-missing', text, hint: hintFor(name, present), ...facts }]
}

function hintFor(missing: string, present: Names): Action[] {
  const others = [...present.keys()].filter(name => name !== 'lo').sort()
  const names = others.length === 0 ? 'there is only lo' : listSome(others, 6)
  return [restoreOr(`the interface ${missing}`, `write an existing one (${names})`), useCopy]
}

/** Reports a missing interface of lvs_sync_daemon. Without it keepalived runs, but connections are not synchronised. */
function lintSyncInterface({ global: { syncDaemon } }: Model, present: Names | undefined): HostDiagnostic[] {
  if (syncDaemon === undefined || present === undefined || present.has(syncDaemon.value.interface)) return []
  const name = quote(syncDaemon.value.interface)
  const text = say`interface ${name} of lvs_sync_daemon does not exist on ${thisHost}: a failover breaks all connections`
  const about = { interfaces: [syncDaemon.value.interface] }
  return [
    {
      rule: 'sync-interface-missing',
      text,
      about,
      mark: syncDaemon.mark,
      hint: hintFor(syncDaemon.value.interface, present),
    },
  ]
}
