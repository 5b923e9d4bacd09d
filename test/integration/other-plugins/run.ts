import { runCheck } from '../../../lib/cluster/registry.ts'
import { type Run, runBinary, runProgram } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { type Case, ourCommand, type Peer, splitWords } from './case.ts'
import { openStage } from './scenes.ts'

const folder = '/usr/lib/nagios/plugins'

/** Runs the cases, all with the same servers. */
export interface Runner extends AsyncDisposable {
  runPeer(peer: Peer, each: Case): Promise<Run>
  /** Our check can replace two peers: then it runs once for both. */
  runOurs(peer: Peer, each: Case): Promise<Run>
}

export function openRunner(): Runner {
  const stage = openStage()
  const fill = ({ scene, words }: Case) => Promise.all(splitWords(words).map(word => stage.fill(scene, word)))
  let isolated: Promise<Host> | undefined
  const optionsOf = async ({ words }: Case) => {
    if (!words.includes('.invalid')) return { env: stage.env }
    isolated ??= makeHostWithoutDns()
    return { env: stage.env, inside: (await isolated).enter }
  }
  const known = new Map<string, Promise<Run>>()
  return {
    runPeer: async (peer, each) =>
      runProgram([`${folder}/${peer}`, ...(await fill(each))], await optionsOf(each)),
    runOurs: (peer, each) => {
      const [name, ...choice] = ourCommand(peer)
      const key = [name, ...choice, each.scene, each.words].join(' ')
      const asked =
        known.get(key) ??
        fill(each).then(async argv =>
          isPlain(each)
            ? runHere([name, ...choice, ...argv])
            : runBinary(name, [...choice, ...argv], await optionsOf(each)),
        )
      known.set(key, asked)
      return asked
    },
    [Symbol.asyncDispose]: async () => {
      await stage[Symbol.asyncDispose]()
      await (await isolated)?.[Symbol.asyncDispose]()
    },
  }
}

/**
 * Such a case needs no process of its own, which costs ten times as much as the check. It has no certificate to trust,
 * no name to resolve, and no time limit or threshold that other cases in this process could disturb.
 */
function isPlain({ scene, words }: Case): boolean {
  return (scene === 'web' || scene === 'mail') && !/(?:^| )--?[twc]|\.invalid/.test(words)
}

async function runHere(words: readonly string[]): Promise<Run> {
  const { exitCode, stdout, stderr = '' } = await runCheck(words, new AbortController().signal)
  return { exitCode, signal: null, stdout, stderr }
}

/** Its resolver reads only /etc/hosts: an unknown name has no address, and no query is sent. */
async function makeHostWithoutDns(): Promise<Host> {
  const host = await makeHost('peers')
  await host.shell(
    "echo 'hosts: files' >/run/nsswitch.conf; mount --bind /run/nsswitch.conf /etc/nsswitch.conf",
  )
  return host
}
