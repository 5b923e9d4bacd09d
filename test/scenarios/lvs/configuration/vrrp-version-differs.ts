import { differing } from '../../../lab/topologies/lvs/difference.ts'

export const scenario = differing({
  title: 'the VRRP version differs between the directors, and both become MASTER',
  lines: { d1: ['version 3'], d2: ['version 2'] },
  names: ['version 2', 'version 3'],
  pair: 'pair-version',
})
