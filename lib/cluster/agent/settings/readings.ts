/** The checks of a host read most of its settings. The agent keeps that, so that it reads nothing twice. */

import type { CommandOutcome, FirewallReading, Outcome, Probes } from '@lvs/checks/probe'
import { storeGap } from '@lvs/plugin/runner'

const reused: RegExp = /(?:^|\/)(ip -j -d address show|ss -Hlntu|tc qdisc show|ipvsadm -L --timeout)$/

export class Readings {
  /** undefined if no check may read it. */
  firewall: Outcome<FirewallReading> | undefined
  readonly outputs = new Map<string, Promise<CommandOutcome>>()
  readonly #shared = new Map<string, Promise<unknown>>()

  /** The probes for the checks. */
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
        // A check may skip the rules of IPv6.
        const count = (each?: Outcome<FirewallReading>): number => (each?.ok ? each.value.asked.length : -1)
        if (count(reading) >= count(this.firewall)) this.firewall = reading
      },
    }
  }

  /** The probes for the settings. They only ask what no check has asked. */
  replay(probes: Probes): Probes {
    return {
      ...probes,
      command: (program, argv, deadline) =>
        this.outputs.get([program, ...argv].join(' ')) ?? probes.command(program, argv, deadline),
      share: (name, read) => this.#shared.getOrInsertComputed(name, read) as ReturnType<typeof read>,
      // A section has its own gap, which changes no result.
      noteGap: gap => gap.kind === storeGap.kind && probes.noteGap?.(gap),
    }
  }
}
