import { script } from './script.ts'
import { shuffle } from './shuffle.ts'
import { testNight } from './test-night.ts'

/** NIGHT_EVENTS=100 plays so many random events after the script, and prints each mail. */
const { NIGHT_EVENTS, TEST_SEED = '1' } = process.env
const random = shuffle(Number(NIGHT_EVENTS ?? 0), Number(TEST_SEED))

testNight([...script.map(([event]) => event), ...random], NIGHT_EVENTS !== undefined)
