/** UDP has no handshake that fails. A client that keeps its port also keeps its entry, and so its dead real server. */

import { elsewhere, fix } from '../../../core/action.ts'
import type { ServiceCourse } from '../../../simulation/ipvs/course.ts'
import { isForNames } from '../../../simulation/ipvs/pool.ts'
import type { Problem } from '../../model/problem.ts'
import { aboutServices, nameServices, setOnDirectors } from '../words.ts'
import { judgeGroups } from './outcomes.ts'

export function judgeFlows(courses: readonly ServiceCourse[], server: string): Problem[] {
  const keyOf = ({ flows, key }: ServiceCourse) => flows && `${flows} ${isForNames(key)}`
  return judgeGroups(courses, keyOf, group => {
    const [{ director, flows, key }] = group
    const clients = `UDP clients of ${nameServices(group)} that keep their port`
    const expire = setOnDirectors([['net.ipv4.vs.expire_nodest_conn', 1]])
    const remove = elsewhere(fix('Remove inhibit_on_failure on all directors'))
    const words =
      flows === 'stay'
        ? {
            text: `${clients} stay on ${server}, and get no answer`,
            because:
              'inhibit_on_failure keeps it in the table, and each datagram renews the entry of its client',
            actions: [remove, ...expire],
          }
        : {
            text: `${clients} ${flows === 'wait' ? 'get' : 'may get'} no answer for up to 5 min`,
            because: `${director} drops their datagrams until their entries expire, unless net.ipv4.vs.expire_nodest_conn is 1`,
            actions: expire,
          }
    return {
      rule: 'clients-would-stay',
      state: flows === 'may wait' || isForNames(key) ? 'OK' : 'CRITICAL',
      ...words,
      about: aboutServices(group, director),
      values: { cause: `flows ${flows}` },
    }
  })
}
