/** The result of a test request to a real server, bypassing the director. */
export interface DirectResult {
  readonly address: string
  readonly port?: number
  readonly answers: boolean
  readonly seconds?: number
}
