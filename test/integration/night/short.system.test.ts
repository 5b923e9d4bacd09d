import { shortScript } from './script.ts'
import { testNight } from './test-night.ts'

testNight(shortScript.map(([event]) => event))
