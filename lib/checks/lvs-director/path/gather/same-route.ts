/**
 * The check asks the kernel about a few real servers only. Each of the others goes to the first one with the same route.
 * @param routeOf returns the same value for addresses with the same route
 */
export function addAlike<Asked extends { readonly address: string }>(
  asked: readonly Asked[],
  others: readonly string[],
  routeOf: (address: string) => unknown,
): (Asked & { readonly alike?: readonly string[] })[] {
  const byRoute = Map.groupBy(asked.length === 0 ? [] : others, address => routeOf(address))
  return asked.map(each => {
    const route = routeOf(each.address)
    const alike = byRoute.get(route)
    byRoute.delete(route)
    return alike === undefined ? each : { ...each, alike }
  })
}
