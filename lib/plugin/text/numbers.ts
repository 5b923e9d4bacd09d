const MB = 1_000_000

/** Formats a size: `16 MB`, `4 MiB`, `300 bytes`. */
export function formatSize(bytes: number): string {
  if (bytes % MB === 0) return `${bytes / MB} MB`
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`
  return bytes % 1024 === 0 ? `${bytes / 1024} KiB` : `${formatCount(bytes)} bytes`
}

/** Formats a number with thousands separators: `20,000`. Intl would load its data first, which takes several milliseconds. */
export function formatCount(number: number): string {
  return String(number).replace(/\B(?=(?:\d{3})+$)/g, ',')
}
