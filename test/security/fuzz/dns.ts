import { compareRecords } from '../../../lib/checks/shared/requests/dns/gather.ts'
import { identifyResponse, readResponse } from '../../../lib/host/requests/dns-message.ts'
import { question, records, writePointerChains, writeResponse } from '../../support/dns-answers.ts'
import type { Target } from './target.ts'

const answers = records.map(([answer]) => answer)

export const dnsAnswer: Target = {
  name: 'answer of a name server',
  group: 'dns',
  seeds: [...answers.map(each => writeResponse([each])), writeResponse(answers), writePointerChains()].map(
    each => each.toString('latin1'),
  ),
  run(input) {
    const message: Buffer = Buffer.from(input, 'latin1').subarray(0, 65_535)
    identifyResponse(message, question)
    const response = readResponse(message, question)
    if (response === undefined) return
    const answer = compareRecords(response, question, ['192.0.2.0/24', 'mail.example.com.'])
    if (JSON.stringify(answer).length > 3_000) throw new Error('the facts keep too much of the answer')
  },
}
