import { differing, signed } from '../../../lab/topologies/lvs/difference.ts'

export const scenario = differing({
  title: 'only one director signs its adverts with auth_hmac, and both become MASTER',
  since: '2.4.0',
  lines: { d1: signed('00'), d2: [] },
  names: ['auth_hmac'],
  pair: 'pair-hmac',
})
