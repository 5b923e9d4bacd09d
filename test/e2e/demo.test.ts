import { test } from 'vitest'
import { need } from '../support/need.ts'
import { expectDemo } from './run-demo.ts'

need('binaries')('the demo of npm start', () => {
  test('shows the sentence and the picture of lvs-checks status', () => expectDemo())
})
