/**
 * Icinga 2 code for the services that notify, if the two nodes of a zone run them in turns.
 * Such nodes share no state directory.
 */

import type { Site } from '@lvs/objects/site'
import { literal } from '@lvs/objects/write'
import type { ClusterService } from '#load/plan/cluster-plan.ts'
import { memoryLabel } from '#wire/alarm-state.ts'
import { handoverLabel } from '#wire/handover.ts'

const hasTwoNodes: string =
  'get_objects(Zone).any(each => len(each.endpoints) > 1 && NodeName in each.endpoints)'

/**
 * Renders the variable for `--memory`, which makes the check save its alarm state in the state directory instead of printing it.
 * With two nodes, or with `notify.memory: output`, that state stays in the output.
 * The second variable gives Icinga's own e-mail command the output without such lines.
 */
export function renderMemory({ notify, cluster }: Site): string[] {
  const ofZones: string[] = [
    'vars.lvs_cluster_memory = {{',
    `  if (!${hasTwoNodes}) { return ${literal(cluster)} }`,
    '}}',
  ]
  const isForPrograms: string = `regex(${literal(`^(${memoryLabel}|${handoverLabel})`)}, line)`
  return [
    ...(notify.memory === 'output' ? [] : ofZones),
    `vars.notification_serviceoutput = {{ macro("$service.output$").split("\\n").filter(line => !${isForPrograms}).join("\\n") }}`,
  ]
}

/** Renders the variable for `--handover`: the line of the last output with which the other node continues the alarms. */
export function renderHandover({ host, name }: ClusterService): string[] {
  return [
    'vars.lvs_cluster_handover = {{',
    `  if (${hasTwoNodes}) {`,
    `    var last = get_service(${literal(host)}, ${literal(name)}).last_check_result`,
    '    var lines = if (last) { last.output.split("\\n") } else { [] }',
    `    return lines.filter(line => match(${literal(`${handoverLabel}*`)}, line)).join("") || "none"`,
    '  }',
    '}}',
  ]
}

/**
 * The source of an Icinga function that is true if a service must wait for results of the other node.
 * `loaded` is the start of this node.
 */
export const isBehindFunction: string = `function(service, loaded) {
      var last = service.last_check_result
      if (!service.vars.lvs_cluster_previous || !last || last.execution_start > loaded) { return false }
      if (get_time() < loaded || get_time() > loaded + 10m) { return false }
      for (zone in get_objects(Zone)) {
        if (!(NodeName in zone.endpoints)) { continue }
        for (name in zone.endpoints) {
          var node = get_object(Endpoint, name)
          if (node.connected && node.remote_log_position < loaded) { return true }
        }
      }
      return false
    }`

/** Defines `skipIfBehind` in a template of a CheckCommand. It takes the arguments of `execute`, and returns true if it has skipped. */
export const catchUpLines: string = `// A node that returns starts its checks before the other node has sent all the results that it has missed.
    // A service that notifies would then continue an old alarm. So it skips its checks meanwhile, for ten minutes at most.
    var isBehind = ${isBehindFunction}
    var loaded = get_time()
    import "null-check-command"
    var report = execute
    var skipIfBehind = function(args) use(isBehind, loaded, report) {
      if (!isBehind(args[0], loaded)) { return false }
      // Icinga drops a result that is older than the last one.
      var result = args[1]
      result.execution_start = 1
      report.callv(null, args)
      return true
    }`
