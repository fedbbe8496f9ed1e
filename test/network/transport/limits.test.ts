import { expect, test } from 'vitest'
import { queueBytesMax } from '../../../src-main/network/transport/limits.ts'
import { commandBytesMax } from '../../../src-shared/notes/replicated/limits.ts'

test('a member’s send queue holds twice the longest command', () => {
  expect(queueBytesMax).toBeGreaterThan(commandBytesMax + 4 * 1024 * 1024)
})
