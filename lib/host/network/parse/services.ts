/** Reads /etc/services. Returns the ports by name and protocol, such as `http/tcp`, also for aliases. The first entry counts. */
export function parseServices(text: string): Map<string, number> {
  const ports = new Map<string, number>()
  for (const line of text.split('\n')) {
    const [name, place = '', ...aliases] = line.replace(/#.*/, '').trim().split(/\s+/)
    const [, port, protocol] = /^(\d{1,5})\/(\w+)$/.exec(place) ?? []
    if (port !== undefined)
      for (const each of [name, ...aliases]) ports.getOrInsert(`${each}/${protocol}`, Number(port))
  }
  return ports
}
