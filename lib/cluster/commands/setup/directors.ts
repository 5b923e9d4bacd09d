import { formatEndpoint } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import { resolve } from '@lvs/host/requests'
import { parseTypedHost, UserError } from '@lvs/objects/site'
import { withinSeconds } from '@lvs/plugin'
import { hidePassword, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { readSshConfig } from '../init/ssh-config.ts'
import type { AdminLogin } from './machines.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession } from './session.ts'

/** A director that is named on the command line. The setup never logs in to another one. */
export interface NamedDirector {
  /** The director as an argument for `lvs-checks init`. It needs no user, because the setup logs in itself. */
  readonly word: string
  readonly login: AdminLogin
  readonly machine: Machine
  /** The names and addresses that a site file may have for it, in lower case. */
  readonly aliases: readonly string[]
}

/**
 * Parses the directors on the command line and resolves their names.
 * Throws `UserError` if none is given, or if a word is not a host.
 */
export function readDirectors(session: SetupSession, words: readonly string[]): Promise<NamedDirector[]> {
  const all: string[] = uniq(words.flatMap(word => word.split(',')).filter(word => word !== ''))
  if (all.length === 0) throw new UserError('no director is given: lvs-checks setup lvs1 lvs2')
  return session.ask(
    () => undefined,
    ({ probes, deadline }) =>
      Promise.all(
        all.map(async word => {
          const login = /\.(?:deb|rpm|ya?ml)$/.test(word) ? undefined : parseTypedHost(word)
          if (login === undefined)
            throw new UserError(`${quote(hidePassword(word))} is not a host`, [
              fix('Write each director as HOST, USER@HOST or HOST:PORT. --package takes one file each time'),
            ])
          const target: string =
            (await readSshConfig(login.host, probes, deadline)).get('hostname') ?? login.host
          const found = await resolve(target, undefined, withinSeconds(5, deadline))
          const aliases: string[] = [login.host, target, ...(found.ok ? found.value : [])]
          return {
            // ssh:// marks the word as a host, because a file in the current directory may have the same name.
            word: `ssh://${formatEndpoint(login.host, login.port)}`,
            login,
            machine: session.connections.open(login),
            aliases: aliases.map(alias => alias.toLowerCase()),
          }
        }),
      ),
  )
}

/**
 * Returns the director that has one of these names.
 * A match with its name on the command line has priority over its other names and addresses.
 */
export function findDirector(
  directors: readonly NamedDirector[],
  ...names: readonly (string | undefined)[]
): NamedDirector | undefined {
  const lower: string[] = names.flatMap(name => name?.toLowerCase() ?? [])
  return (
    directors.find(({ aliases: [typed = ''] }) => lower.includes(typed)) ??
    directors.find(({ aliases }) => aliases.some(alias => lower.includes(alias)))
  )
}
