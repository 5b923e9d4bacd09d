/**
 * Installs and removes the ssh key of the monitoring host on other hosts, in the same steps as the script of
 * `lvs-checks ssh-setup`.
 */

import { locateHostKeys, setupUser, UserError } from '@lvs/objects/site'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { oldKeySteps } from '../ssh/authorized-keys.ts'
import { newKeyFunctions, ownKeyFunctions } from '../ssh/own-keys.ts'
import type { SshSetupTarget } from '../ssh/script.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession } from './session.ts'

/** The shell function `settle_host` removes a host from the list of those that still have an old key. */
export class SshKeyInstaller {
  readonly #session: SetupSession
  readonly #owner: string

  /** @param owner the user of the monitoring system */
  constructor(session: SetupSession, owner: string) {
    this.#session = session
    this.#owner = owner
  }

  /** Runs a script on this host, with the shell functions for keys defined. */
  run(script: string): Promise<string> {
    return this.#session.runHere(
      `owner=${quoteWord(this.#owner)}\n${ownKeyFunctions}\n${newKeyFunctions}\n${script}`,
    )
  }

  /**
   * Installs the key on a host, tests the login and saves the host keys.
   * The host sends those through the connection of the administrator, which ssh has verified.
   * `steps` is a script that adds the key there. It ends with `report_keys`, which prints `host key: …`, and `old key` if
   * the host still has one. `trialSite` is a site file for the test login. Throws `UserError` on failure.
   */
  async give(
    machine: Machine,
    { address, trialSite }: Pick<SshSetupTarget, 'address' | 'trialSite'>,
    steps: string,
  ): Promise<void> {
    const session: SetupSession = this.#session
    const keys: string = await this.run(`print_keys ${quoteWord(address)}`)
    const { stdout, stderr } = await session.runScript(machine, `user=${setupUser} ${keys}\n${steps}`)
    // These comments of `lvs-checks permissions` name what the agent does not see.
    const remarks: string[] = stderr.match(/(?<=^# ).*/gm) ?? []
    if (!remarks[0]?.includes(' OK - ')) session.report(...remarks)
    session.notes.push(...(stderr.match(/(?<=^Note: ).*/gm) ?? []).map(each => `On ${machine.name}: ${each}`))
    if (!/^host key: /m.test(stdout)) throw new UserError(`${machine.name} has sent no host key`)
    const hasOldKey: boolean = /^old key$/m.test(stdout)
    const key: string = await this.run(`output=${quoteWord(stdout)}
try_login ${quoteWords([address, trialSite])}
write ${quoteWord(locateHostKeys(address))} "$host_keys"
${hasOldKey ? 'cat $key.pub' : `settle_host ${quoteWord(address)}`}`)
    if (hasOldKey) await this.removeOld(machine, address, key)
  }

  /** Removes our old keys from a host. `kept` are the public keys that stay, one per line. */
  async removeOld(machine: Machine, address: string, kept: string): Promise<void> {
    const ours: string = await this.run('list_our_keys')
    await this.#session.runScript(
      machine,
      `user=${setupUser} ours=${quoteWord(ours)} kept=${quoteWord(kept)}\n${oldKeySteps}`,
    )
    await this.run(`settle_host ${quoteWord(address)}`)
  }
}
