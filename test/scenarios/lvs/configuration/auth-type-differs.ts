import { authentication, differing } from '../../../lab/topologies/lvs/difference.ts'

export const scenario = differing({
  title: 'only one director has authentication, and both become MASTER',
  lines: { d1: authentication('winter'), d2: ['version 2'] },
  names: ['auth_type'],
  pair: 'pair-authentication',
})
