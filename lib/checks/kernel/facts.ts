import type { Shaper } from '../../probe/host/traffic-control.ts'

/** `halfDuplex` is the speed in Mbit/s. */
export type SlowLink = Shaper | { readonly name: string; readonly halfDuplex: number }
