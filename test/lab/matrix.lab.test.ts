import { provePredictions } from './predictions.ts'
import { shortMatrix } from './short-matrix.ts'
import { testMatrix } from './test-matrix.ts'

testMatrix(name => shortMatrix.includes(name), { 'what-if predicts failovers': provePredictions })
