/** The program of a worker thread. It starts from this module's URL, so the build keeps the module in a separate file. */

import { isMainThread, parentPort, workerData } from 'node:worker_threads'
import { writeJson } from '../../../src-shared/base/json.ts'
import { mentionsIn } from '../../../src-shared/links/mentions.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { advance } from '../../../src-shared/notes/editing/advance.ts'
import { receive, replayAll } from '../../../src-shared/notes/editing/parcels/carrying.ts'
import { rebased, rebasedFile } from '../../../src-shared/notes/editing/rebase.ts'
import { assemble } from '../../../src-shared/notes/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-shared/notes/replicated/command-codec.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { encodeNote } from '../../../src-shared/notes/replicated/snapshot-codec.ts'
import { deriveText } from '../../core/derived/derive-text.ts'
import { encodeRecord } from '../../storage/store/record-file.ts'
import { decodedMarkdown } from '../export/markdown-file.ts'
import { reinsertion } from '../history/deleted/reinsertion.ts'
import { remerged } from '../history/remerge.ts'
import { reverted } from '../history/reverted.ts'
import { encodeFrames } from '../history/storage/frames.ts'
import { walked } from '../history/storage/walk.ts'
import { type Parcel, packed, unpacked } from './parcel.ts'

export const program = import.meta.url
export const purpose = 'quire: long texts'

/** The functions that a thread can run. A job names one by its position. */
export const works: readonly ((...args: never) => unknown)[] = [
  advance,
  receive,
  assemble,
  decodedMarkdown,
  deriveText,
  encodeCommand,
  encodeFrames,
  encodeNote,
  encodeRecord,
  linksOf,
  mentionsIn,
  rebased,
  rebasedFile,
  reinsertion,
  remerged,
  replayAll,
  reverted,
  textHash,
  walked,
  writeJson,
]

export interface Job {
  readonly work: number
  readonly args: Parcel<readonly unknown[]>
}

if (!isMainThread && workerData === purpose) {
  parentPort?.on('message', ({ work, args }: Job) => {
    parentPort?.postMessage(packed(works[work]?.(...(unpacked(args) as never))))
  })
}
