import { expect, test } from 'vitest'
import { Dot } from '../../../src-renderer/ui/dot.tsx'

test.each([
  [true, false, 'dot is-syncing'],
  [null, true, 'dot is-syncing'],
  [false, false, 'dot is-offline'],
  [null, false, 'dot is-unknown'],
])(
  'a device that lacks notes (online: %s, this one: %s) has the class “%s”',
  (online, isSelf, name) => {
    expect(Dot({ isCatchingUp: true, online, isSelf }).props.className).toBe(name)
  },
)
