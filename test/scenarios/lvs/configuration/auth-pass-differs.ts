import { authentication, differing } from '../../../lab/topologies/lvs/difference.ts'

export const scenario = differing({
  title: 'auth_pass differs between the directors, and both become MASTER',
  lines: { d1: authentication('winter'), d2: authentication('summer') },
  names: ['auth_pass'],
  pair: 'pair-authentication',
})
