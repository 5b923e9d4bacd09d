/** Gives a host its key, in the same steps as the script of `lvs-checks ssh-setup`. */

import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { locateHostKeys, setupUser } from '#site/file/ssh-login.ts'
import { Refusal } from '#site/options/refusal.ts'
import { oldKeySteps } from '../ssh/authorized-keys.ts'
import { newKeyFunctions, ownKeyFunctions } from '../ssh/own-keys.ts'
import type { Target } from '../ssh/script.ts'
import type { Machine } from './root-shell.ts'
import type { Session } from './session.ts'

export class Keys {
  readonly #session: Session
  readonly #owner: string

  /** @param owner the user of the monitoring system */
  constructor(session: Session, owner: string) {
    this.#session = session
    this.#owner = owner
  }

  /** Runs a script on this host, with the functions for keys. */
  run(script: string): Promise<string> {
    return this.#session.runHere(
      `owner=${quoteWord(this.#owner)}\n${ownKeyFunctions}\n${newKeyFunctions}\n${script}`,
    )
  }

  /**
   * The host sends its host keys through the connection of the administrator, which ssh has verified.
   * @param steps add the key there, and end with `report_keys`
   * @throws Refusal
   */
  async give(
    machine: Machine,
    { address, trialSite }: Pick<Target, 'address' | 'trialSite'>,
    steps: string,
  ): Promise<void> {
    const session: Session = this.#session
    const keys: string = await this.run(`print_keys ${quoteWord(address)}`)
    const { stdout, stderr } = await session.runScript(machine, `user=${setupUser} ${keys}\n${steps}`)
    // These comments of `lvs-checks permissions` name what the agent does not see.
    const remarks: string[] = stderr.match(/(?<=^# ).*/gm) ?? []
    if (!remarks[0]?.includes(' OK - ')) session.report(...remarks)
    session.notes.push(...(stderr.match(/(?<=^Note: ).*/gm) ?? []).map(each => `On ${machine.name}: ${each}`))
    if (!/^host key: /m.test(stdout)) throw new Refusal(`${machine.name} has sent no host key`)
    const hasOldKey: boolean = /^old key$/m.test(stdout)
    const key: string = await this.run(`output=${quoteWord(stdout)}
try_login ${quoteWords([address, trialSite])}
write ${quoteWord(locateHostKeys(address))} "$host_keys"
${hasOldKey ? 'cat $key.pub' : `settle_host ${quoteWord(address)}`}`)
    if (hasOldKey) await this.removeOld(machine, address, key)
  }

  /** @param kept public keys, one a line */
  async removeOld(machine: Machine, address: string, kept: string): Promise<void> {
    const ours: string = await this.run('list_our_keys')
    await this.#session.runScript(
      machine,
      `user=${setupUser} ours=${quoteWord(ours)} kept=${quoteWord(kept)}\n${oldKeySteps}`,
    )
    await this.run(`settle_host ${quoteWord(address)}`)
  }
}
