import { advance } from '../../../src-main/logic/edits/advance.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { Log } from '../../logic/replicated/commands.ts'

const linesOfNote = 2_000
/** A device that was away gets what it missed by the hundred and applies it so: raft hands out whole messages. */
const entriesOfRun = 100

/**
 * One device types for days without the others, who write on too, both all over a long note. What is timed is everything from the moment they meet:
 * the others' commands are taken in run by run, what is pending is mapped over them, sent, and applied.
 */
export function measureMerge(edits: number): { ms: number; typingMs: number; foreign: number } {
  const log = new Log()
  const lines = Array.from({ length: linesOfNote }, (_, at) => `line ${at}.\n`).join('')
  const away = Desk.create(log, '1001', lines).settle()
  const here = Desk.open(log, '1002')
  const began = performance.now()
  for (let n = 0; n < edits; n++) away.type(`line ${(n * 619) % linesOfNote}.`, ` a${n};`)
  const typed = performance.now()
  const foreign = 1_000
  const received = []
  for (let n = 0; n < foreign; n++) {
    here.type(`line ${(n * 389) % linesOfNote}.`, ` b${n};`)
    for (const command of here.send(1)) {
      const { note, change } = log.apply(command)
      if (note !== null && change !== null) {
        here.document = advance(here.document, note, [change])
        received.push({ note, change })
      }
    }
  }
  const connectedAt = performance.now()
  for (let from = 0; from < received.length; from += entriesOfRun) {
    const run = received.slice(from, from + entriesOfRun)
    const changes = run.map(({ change }) => change)
    away.document = advance(away.document, run.at(-1)?.note ?? log.note, changes)
  }
  away.settle()
  const ms = Math.round(performance.now() - connectedAt)
  here.catchUp()
  const text = log.note.body
  if (here.text !== text || away.text !== text) throw new Error('the devices do not agree')
  for (let n = 0; n < edits; n++) if (!text.includes(`a${n};`)) throw new Error(`a${n} is lost`)
  for (let n = 0; n < foreign; n++) if (!text.includes(`b${n};`)) throw new Error(`b${n} is lost`)
  return { ms, typingMs: Math.round(typed - began), foreign }
}
