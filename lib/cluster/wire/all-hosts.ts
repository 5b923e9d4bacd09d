/** Returns the directors of a cluster, and then its real servers. */
export function listAllHosts<Director, Server>(cluster: {
  readonly directors: readonly Director[]
  readonly realServers: readonly Server[]
}): (Director | Server)[] {
  return [...cluster.directors, ...cluster.realServers]
}
