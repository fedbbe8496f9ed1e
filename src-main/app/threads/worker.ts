/** The program of a worker thread. It starts from this module's URL, so the build keeps the module in a separate file. */

import { isMainThread, parentPort, workerData } from 'node:worker_threads'
import { writeJson } from '../../../src-shared/basics/json.ts'
import { firstLinksOf } from '../../../src-shared/markdown/links.ts'
import { quotesIn } from '../../../src-shared/markdown/pdf-quotes.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { deriveText } from '../../core/derived/derive-text.ts'
import { deriveUncommented } from '../../core/derived/derive-uncommented.ts'
import { revertByMerge, revertInPlace, revertInTurn } from '../../core/undoing/reverted-texts.ts'
import { groupConflicts } from '../../features/history/choices/grouping.ts'
import { retraceTheirs } from '../../features/history/choices/retracing.ts'
import { remergeData } from '../../features/history/data-notes/remerge-data.ts'
import { reinsertInCanvas } from '../../features/history/deleted/canvas-reinsertion.ts'
import { reinsertPassage } from '../../features/history/deleted/reinsertion.ts'
import { mergeVersion, remerge } from '../../features/history/remerge.ts'
import { revertChange } from '../../features/history/revert-change.ts'
import { findHits, remainingHits } from '../../features/replace/hits.ts'
import { advance } from '../../logic/edits/advance.ts'
import { encodeContents } from '../../logic/edits/bundles.ts'
import { receive, replayAll } from '../../logic/edits/parcels/carrying.ts'
import { rebaseEdit, rebaseFile } from '../../logic/edits/rebase.ts'
import { returnedPassages } from '../../logic/edits/removal.ts'
import { assemble } from '../../logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../logic/replicated/command-codec.ts'
import { encodeNote } from '../../logic/replicated/snapshot-codec.ts'
import { mentionsIn } from '../../logic/text/mentions.ts'
import { encodeFrames } from '../../storage/history-files/frames.ts'
import { salvageFrames } from '../../storage/history-files/salvage.ts'
import { walkFrames } from '../../storage/history-files/walk.ts'
import { encodeRecord } from '../../storage/store/record-file.ts'
import { type Packed, pack, unpack } from './packing.ts'

export const program = import.meta.url
export const purpose = 'quire: long texts'

/** The functions that a thread can run. A job names one by its position. */
export const works: readonly ((...args: never) => unknown)[] = [
  advance,
  receive,
  assemble,
  deriveText,
  deriveUncommented,
  encodeCommand,
  encodeContents,
  encodeFrames,
  encodeNote,
  encodeRecord,
  findHits,
  firstLinksOf,
  mentionsIn,
  quotesIn,
  mergeVersion,
  rebaseEdit,
  rebaseFile,
  reinsertPassage,
  remainingHits,
  remerge,
  remergeData,
  groupConflicts,
  retraceTheirs,
  reinsertInCanvas,
  replayAll,
  returnedPassages,
  revertChange,
  revertByMerge,
  revertInPlace,
  revertInTurn,
  textHash,
  walkFrames,
  salvageFrames,
  writeJson,
]

export interface Job {
  readonly work: number
  readonly args: Packed<readonly unknown[]>
}

if (!isMainThread && workerData === purpose) {
  parentPort?.on('message', ({ work, args }: Job) => {
    parentPort?.postMessage(pack(works[work]?.(...(unpack(args) as never))))
  })
}
