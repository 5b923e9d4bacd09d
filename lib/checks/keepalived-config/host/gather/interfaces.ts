import { listSome, quote } from '../../../../core/text.ts'
import type { Diagnostic } from '../../../../parsers/keepalived/diagnostic.ts'
import type { Model, NamedInterface } from '../../../../parsers/keepalived/model.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import type { hostRules } from '../../rules.ts'

type Rule = keyof typeof hostRules

/**
 * Interfaces that keepalived does not find when it reads its configuration. Its VRRP process then ends
 * (if_get_by_ifname() of vrrp_if.c), unless dynamic_interfaces lets it wait. If the instance is in a sync group, that of
 * 2.2.7 crashes again and again, and leaves its VIPs behind.
 * @param here the interfaces of this host; undefined if the configuration is that of another host
 */
export function lintInterfaces(model: Model, here: Outcome<ReadonlySet<string>> | undefined): Diagnostic[] {
  const { global, interfaces } = model
  // keepalived looks for them in its own namespace.
  if (global.netNamespace !== undefined) return []
  if (here?.ok === false)
    return [
      {
        rule: 'interface-unseen' satisfies Rule,
        text: `the interfaces of this host are unknown: ${here.text}`,
      },
    ]
  const present = here?.value
  const uses = global.dynamicInterfaces ? [] : [...Map.groupBy(interfaces, ({ name }) => name).values()]
  const created = new Set(model.instances.flatMap(({ ownInterface }) => ownInterface ?? []))
  return [...uses.flatMap(each => lintUse(each, present, created)), ...lintSyncInterface(model, present)]
}

/** Each interface is reported once, with the other places that name it. */
function lintUse(
  [first, ...others]: readonly NamedInterface[],
  present: ReadonlySet<string> | undefined,
  created: ReadonlySet<string>,
): Diagnostic[] {
  if (first === undefined) return []
  const { name, by, mark } = first
  const isMissing = present?.has(name) === false
  const subject = `interface ${quote(name)} (${by})`
  const related = others.slice(0, 5).map(each => ({ mark: each.mark, text: 'the same interface' }))
  if (created.has(name)) {
    const rule: Rule = isMissing ? 'interface-missing' : 'interface-made-later'
    const effect = isMissing ? 'does not start' : 'ends at its next start, for example after a reboot'
    const text = `${subject} does not exist yet when keepalived reads this line: keepalived ${effect}`
    return [
      {
        rule,
        text,
        hint: `Remove ${name} from this line: use_vmac puts the VIPs on it anyway`,
        mark,
        related,
      },
    ]
  }
  if (!isMissing) return []
  const text = `${subject} does not exist on this host: VRRP ends or crashes at the next start or reload`
  return [{ rule: 'interface-missing', text, hint: hintFor(present), mark, related }]
}

function hintFor(present: ReadonlySet<string>): string {
  const others = [...present].filter(name => name !== 'lo').sort()
  const names = others.length === 0 ? 'it has only lo' : listSome(others, 6)
  return `Write an interface of this host (${names}). For a file of another host, use --copy`
}

/** Without this interface keepalived runs, but connections are not synchronised. */
function lintSyncInterface(
  { global: { syncDaemon } }: Model,
  present: ReadonlySet<string> | undefined,
): Diagnostic[] {
  if (syncDaemon === undefined || present === undefined || present.has(syncDaemon.value.interface)) return []
  const name = quote(syncDaemon.value.interface)
  const text = `interface ${name} of lvs_sync_daemon does not exist on this host: a failover breaks all connections`
  const rule: Rule = 'sync-interface-missing'
  return [{ rule, text, mark: syncDaemon.mark, hint: hintFor(present) }]
}
