import { expect, test } from 'vitest'
import * as z from 'zod'
import { describeExcess } from '../../../lib/cluster/wire/excess.ts'
import { list } from '../../../lib/host/data/schema.ts'

const makeSchema = () => list(z.object({ ports: list(z.int().max(9), 2) }), 2_000)

test.each([0, 1_000])('a list reads an item after %i others in the same way', count => {
  const read = (last: object) => makeSchema().safeParse([...Array(count).fill({ ports: [1] }), last])
  expect(read({ ports: [2], secret: 'sesame' }).data?.at(-1)).toStrictEqual({ ports: [2] })
  expect(read({ ports: [2, 10] }).error?.issues[0]?.path).toEqual([count, 'ports', 1])
  expect(describeExcess(read({ ports: [1, 2, 3] }).error)).toBe('ports is above the limit of 2 items')
})
