import { differing } from '../../../lab/topologies/lvs/difference.ts'

/** With VRRP version 2 a director rejects adverts with another interval. */
export const scenario = differing({
  title: 'advert_int differs between the directors with VRRP version 2, and both become MASTER',
  lines: { d1: ['version 2'], d2: ['version 2', 'advert_int 2'] },
  names: ['advert_int'],
  pair: 'pair-advert-interval',
})
