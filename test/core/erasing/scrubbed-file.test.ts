import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scrubbedFile } from '../../../src-main/core/erasing/log-scrubber.ts'
import { decodeJsonFile } from '../../../src-main/storage/disk/json-file.ts'

test.for([
  ['scrubbed-1.json', 0],
  ['scrubbed-2.json', 41],
] as const)('%s opens with its counts', ([name, upTo]) => {
  const bytes = readFileSync(new URL(name, import.meta.url))
  expect(decodeJsonFile(scrubbedFile(name), bytes)).toEqual({
    ok: true,
    value: { notes: 2, versions: 5, upTo },
  })
})
