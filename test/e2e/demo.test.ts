import { test } from 'vitest'
import { expectDemo } from './run-demo.ts'

test('the demo of npm start shows the sentence and the picture of lvs-checks status', () => expectDemo())
