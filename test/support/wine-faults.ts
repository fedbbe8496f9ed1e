/** Tests that Wine fails by a fault of its own. The suite `wine` loads this file first, and Windows itself runs them. */
import { beforeEach } from 'vitest'

const faults = [
  {
    title: 'another path to the same directory does not get around the lock',
    fault: 'cannot make a junction',
  },
  {
    title: 'the copy keeps its files while the original is edited and installed anew',
    fault: 'cannot make a junction',
  },
]

beforeEach(({ task, skip }) => {
  const found = faults.find(({ title }) => task.name === title)
  if (found !== undefined) skip(`Wine ${found.fault}`)
})
