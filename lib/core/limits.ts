const MB = 1_000_000

/** The most bytes that a check reads of the output of a program. */
export const outputLimits = {
  /** A rule has 300 to 450 bytes. */
  nft: 32 * MB,
  /** A rule has 80 to 200 bytes. */
  iptables: 16 * MB,
  /** An interface has 800 to 1,500 bytes. */
  network: 16 * MB,
  other: MB,
} as const

/** @param command the program with its arguments, also behind sudo */
export function findOutputLimit(command: string): number {
  const direct = command.replace(/^sudo .*\/(?=\S+)/, '')
  if (direct.startsWith('nft ')) return outputLimits.nft
  if (/^ip6?tables\S*-save$/.test(direct)) return outputLimits.iptables
  return /^(?:ip (?:-\w )*-j|tc) /.test(direct) ? outputLimits.network : outputLimits.other
}

/** `16 MB`, `4 MiB`, `300 bytes` */
export function formatSize(bytes: number): string {
  if (bytes % MB === 0) return `${bytes / MB} MB`
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`
  return bytes % 1024 === 0 ? `${bytes / 1024} KiB` : `${formatCount(bytes)} bytes`
}

/** `20,000`. Intl would load its data first, which takes several milliseconds. */
export function formatCount(number: number): string {
  return String(number).replace(/\B(?=(?:\d{3})+$)/g, ',')
}
