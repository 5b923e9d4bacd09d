import type { Case } from './case.ts'
import { httpCases } from './http-cases.ts'
import { httpTroubleCases } from './http-trouble-cases.ts'
import { httpsCases } from './https-cases.ts'
import { pingCases } from './ping-cases.ts'
import { spellingCases } from './spelling-cases.ts'
import { tcpCases } from './tcp-cases.ts'

/** Every call that is compared with the peers. */
export const cases: readonly Case[] = [
  ...httpCases,
  ...httpTroubleCases,
  ...httpsCases,
  ...tcpCases,
  ...pingCases,
  ...spellingCases,
]
