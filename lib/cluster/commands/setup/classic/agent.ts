/** Surveys, sets up and removes NRPE and the permissions of the six checks on a director or real server. */

import type { DistributionFamily } from '@lvs/checks/core'
import { UserError } from '@lvs/objects/site'
import type { Machine } from '../root-shell.ts'
import type { SetupSession } from '../session.ts'

export interface AgentState {
  readonly family: DistributionFamily
  /** The server_port of NRPE, if it is not 5666. */
  readonly port?: number | undefined
  /** The text of our NRPE file of this cluster, with allowed_hosts as it was generated. */
  readonly installed?: string | undefined
  /** Where that file is, or will be. */
  readonly path: string
  /** Lines for the plan: what `setUpClassicAgent` would change apart from that file. */
  readonly changes: readonly string[]
}

/** Lines for the plan of a host that cannot be surveyed yet. */
export const agentChanges: readonly string[] = []

/** Reads the state of a host, and changes nothing. Throws `UserError` on failure. */
export async function surveyAgent(
  _session: SetupSession,
  machine: Machine,
  _cluster: string,
): Promise<AgentState> {
  throw new UserError(`cannot survey ${machine.name}`)
}

/**
 * Sets up NRPE on a host that has our package. Throws `UserError` on failure.
 * @param text the generated NRPE file; undefined keeps the installed one
 */
export async function setUpClassicAgent(
  _session: SetupSession,
  machine: Machine,
  _cluster: string,
  _text: string | undefined,
): Promise<void> {
  throw new UserError(`cannot set up ${machine.name}`)
}

/** Removes all that the setup of this cluster has added to a host. Throws `UserError` on failure. */
export async function undoClassicAgent(
  _session: SetupSession,
  machine: Machine,
  _cluster: string,
): Promise<void> {
  throw new UserError(`cannot undo the setup of ${machine.name}`)
}
