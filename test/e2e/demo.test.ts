import { describe, test } from 'vitest'
import { expectDemo } from './run-demo.ts'

describe('the demo of npm start', () => {
  test('shows the sentence and the picture of lvs-checks status', () => expectDemo())
})
