/**
 * The kinds of values in a site file. Each may reach a generated file, so each allows only what the writers can escape.
 * `format` tells the reader of the file how to convert a typed value, such as `30s`, and which notes of `doubtText` apply.
 */

import { explainLongName, parseAddress, parseHost } from '@lvs/host/addresses'
import * as z from 'zod'

/** The schema of the name of a host or a cluster. */
export const name = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.:-]{0,63}$/, 'expected a name of at most 64 letters, digits and _ . : -')
  .describe('At most 64 letters, digits and _ . : -')

export const text = z
  .string()
  .min(1)
  .max(1024)
  .regex(/^[^\x00-\x1f\x7f]*$/, 'expected one line without control characters')

/** The name of an object in the user's own configuration. In a list of Nagios, a comma would make two names of it. */
export const reference = text
  .regex(/^[^,]*$/, 'expected one name, without a comma')
  .trim()
  .min(1)
  .meta({ format: 'reference' })

const notHost = 'expected an address or a host name, without a port'

const hostWord = z
  .string()
  .max(254)
  .regex(/^[\w.:%[\]-]{1,254}$/, notHost)
const removeBrackets = (each: string): string => each.replace(/^\[(.*)\]$/, '$1')

export const host = hostWord
  .refine(each => parseHost(each) !== undefined, {
    error: ({ input }) => explainLongName(`${input}`) ?? notHost,
  })
  .overwrite(removeBrackets)
/** The address of an Icinga 2 satellite. It is validated less strictly, because no check connects to it. */
export const satelliteHost = hostWord.overwrite(removeBrackets).meta({ format: 'host' })

const notNetwork = 'expected an address, a network or a host name'

/** An item of allowed_hosts. */
export const network = z
  .string()
  .regex(/^[\w.:-]+(?:\/\d{1,3})?$/, notNetwork)
  .meta({ format: 'network' })

function isNetwork(each: string): boolean {
  const [first = '', prefix] = each.split('/')
  if (prefix === undefined) return parseHost(first) !== undefined
  const family = parseAddress(first)?.family
  return family !== undefined && Number(prefix) <= (family === 4 ? 32 : 128)
}

export const link = text.meta({ format: 'link' })
export const remoteDirectory = text.meta({ format: 'folder' })

/**
 * Returns a note if a text is doubtful for its format. The text is used anyway: it may work, and existing files must stay valid.
 */
export function doubtText(format: string | undefined, each: string): string | undefined {
  switch (format) {
    case 'reference':
      return /[;$"`]|\\$/.test(each) ? 'Nagios may refuse a name with ; $ " ` or a final \\' : undefined
    case 'host':
      return parseHost(each) === undefined ? notHost : undefined
    case 'network':
      return isNetwork(each) ? undefined : `NRPE skips this item: ${notNetwork}`
    case 'link':
      if (/\s/.test(each)) return 'write %20 for a blank in a URL'
      return /^(?:[A-Za-z]+:\/\/|(?![A-Za-z]+:\D))[^"<>\\`]+$/.test(each)
        ? undefined
        : 'expected a URL such as https://wiki.example.com/lvs/rules.md'
    case 'folder':
      return each.startsWith('/') ? undefined : 'write the full path'
    default:
      return undefined
  }
}

/**
 * The path of a file on the monitoring host.
 * It is resolved when the site file is read, because the monitoring system runs in another directory.
 */
export const localPath = text.meta({ format: 'path' })
/** A file of a director or a real server. */
export const remotePath = text.regex(/^\//, 'expected a full path')

export const port = z.number().int().min(1).max(65_535)
/** A time in seconds. The site file may give it with a unit. */
const time = z.number().meta({ format: 'seconds' })
/** A time of at least 0.1 s. Nagios gets minutes with three decimals, and never runs a check whose interval is 0. */
export const seconds = time.min(0.1).max(86_400)
/** A percentage, also written as `5 %`. The agents treat a share below the minimum as normal. */
export const percent = z.number().meta({ format: 'percent' }).min(0.5).max(100)
export const timeout = time.int().min(1).max(600)
