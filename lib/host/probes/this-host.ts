import { existsSync } from 'node:fs'
import type { UserInfo } from 'node:os'
import { parseFamily } from '#system/parse/os-release.ts'
import { sshVariable } from '#system/ssh-call.ts'
import { locateSudoRules, sudoRulesDirectory } from '#system/sudo-rules.ts'
import { type DistributionFamily, families, systems } from '#system/systems.ts'
import { attempt, readSystemFile } from './attempt.ts'

/** What a hint must know about the host that runs the check. */
export interface ThisHost {
  /** undefined for a distribution of another family. */
  readonly family: DistributionFamily | undefined
  /** The user that runs the checks for the monitoring system. */
  readonly user: string
}

/** Returns the distribution and the agent's user of this host. It reads files, so call it only when a hint needs it. */
export function describeThisHost(): ThisHost {
  const family: DistributionFamily | undefined = findFamily()
  return { family, user: findAgentUser() ?? systems[family ?? 'debian'].nrpe.user }
}

/**
 * Returns the family of the distribution.
 * Some relatives of Red Hat do not name it in os-release, but they have its installer.
 * `root` is the root directory of the host, without the last slash.
 */
export function findFamily(root = ''): DistributionFamily | undefined {
  return (
    parseFamily(
      readSystemFile(`${root}/etc/os-release`) ?? readSystemFile(`${root}/usr/lib/os-release`) ?? '',
    ) ?? families.find(family => existsSync(`${root}/usr/bin/${systems[family].installer}`))
  )
}

/** The user of this process, if the monitoring host has logged in with it. */
export function findSshUser(): string | undefined {
  return process.env[sshVariable] === undefined ? undefined : findAgentUser()
}

/** True if `lvs-checks permissions --no-door` has given the user of this process our rules for sudo. */
export function hasSudoRules(): boolean {
  const user: string | undefined = existsSync(sudoRulesDirectory) ? findUser()?.username : undefined
  return user !== undefined && existsSync(locateSudoRules(user).copy)
}

/** The user of this process, if it is that of a daemon or of ssh. A person who tries a check is not the agent. */
function findAgentUser(): string | undefined {
  const { uid = 0, username } = findUser() ?? {}
  return uid > 0 && (uid < 1000 || process.env[sshVariable] !== undefined) ? username : undefined
}

function findUser(): UserInfo<string> | undefined {
  // An import would cost each check time at its start.
  return attempt(() => process.getBuiltinModule('node:os').userInfo())
}
