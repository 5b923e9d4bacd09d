import { expect, test } from 'vitest'
import { describeMail } from './compare.ts'
import { evening, predict } from './model.ts'
import { script } from './script.ts'
import { shuffle } from './shuffle.ts'

test('the model expects the mails that the script lists', () => {
  const steps = predict(script.map(([event]) => event))
  expect(steps.map(({ event, mails }) => [event, ...mails.map(describeMail)])).toEqual(script)
})

test('the script leaves nothing broken, so the random events start from a quiet cluster', () => {
  expect(predict(script.map(([event]) => event)).at(-1)?.world).toEqual(evening)
})

test('a seed repeats its events, and a longer night starts with them', () => {
  expect(shuffle(30, 1).slice(0, 10)).toEqual(shuffle(10, 1))
  expect(shuffle(10, 2)).not.toEqual(shuffle(10, 1))
})
