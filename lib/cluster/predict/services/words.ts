import type { About } from '../../../core/finding.ts'
import { shortenKey } from '../../../core/service.ts'
import { joinWords } from '../../../core/text.ts'
import type { ServiceCourse } from '../../../simulation/ipvs/course.ts'

/** `192.0.2.10:80, 192.0.2.10:53/udp and fwmark 1` */
export function nameServices(services: readonly { readonly key: string }[]): string {
  const names = services.map(({ key }) => shortenKey(key).replace(/^FWM /, 'fwmark '))
  return joinWords([...new Set(names)], 3)
}

export function aboutServices(
  services: readonly Pick<ServiceCourse, 'key' | 'vip'>[],
  host?: string,
  realServers?: readonly string[],
): About {
  return {
    host,
    vips: [...new Set(services.flatMap(({ vip }) => vip ?? []))],
    services: [...new Set(services.map(({ key }) => key))],
    realServers,
  }
}

export function addUp<Item>(items: readonly Item[], countOf: (item: Item) => number | undefined): number {
  return items.reduce((sum, each) => sum + (countOf(each) ?? 0), 0)
}

/** Groups that are not empty, in the order of their first items. */
export function groupCourses(
  courses: readonly ServiceCourse[],
  keyOf: (course: ServiceCourse) => string | undefined,
): [ServiceCourse, ...ServiceCourse[]][] {
  const groups = Map.groupBy(courses, course => {
    const key = keyOf(course)
    return key && `${course.director} ${key} ${course.mayStay}`
  })
  groups.delete(undefined)
  return [...groups.values()] as [ServiceCourse, ...ServiceCourse[]][]
}
