import { password, vrrp } from '../config.ts'
import { type Scenes, type Stage, seconds } from '../scene.ts'

const first = (word: string) => vrrp({ authentication: password(word) })
const second = (word: string) => vrrp({ priority: 100, authentication: password(word) })
const wrong = { d1: first('one'), d2: second('two') }
const drop = `nft 'add table ip wall; add chain ip wall in { type filter hook input priority 0; }; add rule ip wall in ip protocol 112 drop'`

/** Nothing must be reported at the end: the fault is over. */
export const repairs: Scenes = {
  'repaired-on-first': {
    configs: wrong,
    steps: async ({ d1 }) => {
      await seconds(7)
      await d1.reload(first('two'))
      await seconds(6)
    },
  },
  'repaired-on-second': {
    configs: wrong,
    steps: async ({ d2 }) => {
      await seconds(7)
      await d2.reload(second('one'))
      await seconds(6)
    },
  },
  'repaired-on-both': {
    configs: wrong,
    steps: async ({ d1, d2 }) => {
      await seconds(7)
      await Promise.all([d1.reload(first('three')), d2.reload(second('three'))])
      await seconds(6)
    },
  },
  // As an administrator does it: one director after the other.
  'password-renewed': {
    configs: { d1: first('one'), d2: second('one') },
    steps: async ({ d1, d2 }) => {
      await seconds(5)
      await d2.reload(second('two'))
      await seconds(5)
      await d1.reload(first('two'))
      await seconds(6)
    },
  },
  'split-brain-healed': { configs: { d1: vrrp(), d2: vrrp({ priority: 100 }) }, steps: healSplit },
}

/** The directors do not hear each other for some seconds, so that both are MASTER. */
export async function healSplit({ d1, d2 }: Stage): Promise<void> {
  await Promise.all([d1, d2].map(({ host }) => host.shell(drop)))
  await seconds(6)
  await Promise.all([d1, d2].map(({ host }) => host.shell('nft delete table ip wall')))
  await seconds(5)
}
