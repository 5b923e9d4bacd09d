/** Records what the checks of a host read, so that the agent can collect the settings without reading anything twice. */

import type { FirewallSnapshot } from '@lvs/host/firewall'
import type { CommandOutcome, Outcome, Probes } from '@lvs/host/probes'
import { stateDirectoryGap } from '@lvs/plugin/runner'

/** The commands whose output is reused. */
const reused: RegExp = /(?:^|\/)(ip -j -d address show|ss -Hlntu|tc qdisc show|ipvsadm -L --timeout)$/

export class ProbeRecorder {
  /** The firewall rules. undefined if no check may read them. */
  firewall: Outcome<FirewallSnapshot> | undefined
  readonly outputs = new Map<string, Promise<CommandOutcome>>()
  readonly #shared = new Map<string, Promise<unknown>>()

  /** Returns probes for the checks, which record their results here. */
  record(probes: Probes): Probes {
    return {
      ...probes,
      command: (program, argv, deadline) => {
        const output: Promise<CommandOutcome> = probes.command(program, argv, deadline)
        const [, line] = reused.exec([program, ...argv].join(' ')) ?? []
        if (line !== undefined) this.outputs.set(line, output)
        return output
      },
      share: (name, read) => {
        const value = probes.share?.(name, read) ?? read()
        this.#shared.set(name, value)
        return value
      },
      noteFirewall: reading => {
        // A check may skip the rules of IPv6, so the reading with the most commands (`asked`) wins.
        const count = (outcome?: Outcome<FirewallSnapshot>): number =>
          outcome?.ok ? outcome.value.asked.length : -1
        if (count(reading) >= count(this.firewall)) this.firewall = reading
      },
    }
  }

  /** Returns probes for collecting the settings. They only run what no check has run. */
  replay(probes: Probes): Probes {
    return {
      ...probes,
      command: (program, argv, deadline) =>
        this.outputs.get([program, ...argv].join(' ')) ?? probes.command(program, argv, deadline),
      share: (name, read) => this.#shared.getOrInsertComputed(name, read) as ReturnType<typeof read>,
      // A section reports its own unreadable source. Only a problem of the state directory may reach the result of a check.
      noteGap: gap => gap.kind === stateDirectoryGap.kind && probes.noteGap?.(gap),
    }
  }
}
