import { differing, signed } from '../../../lab/topologies/lvs/difference.ts'

export const scenario = differing({
  title: 'the key of auth_hmac differs between the directors, and both become MASTER',
  since: '2.4.0',
  lines: { d1: signed('00'), d2: signed('11') },
  names: ['auth_hmac'],
  pair: 'pair-hmac',
})
