import { walk, withRealServer, withService } from './operations.ts'
import { shortMatrix } from './short-matrix.ts'
import { testMatrix } from './test-matrix.ts'

// The mistakes of docs/reference/operations.md run only for that page: the faults contain the same ones.
testMatrix(name => !shortMatrix.includes(name), {
  'a service is added and removed: each check and what-if report what is declared, and no request fails':
    cluster => walk(cluster, withService),
  'a real server is removed and added: each check and what-if report what is declared, and no request fails':
    cluster => walk(cluster, withRealServer),
})
