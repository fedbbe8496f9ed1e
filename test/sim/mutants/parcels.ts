import type { Mutant } from './mutant.ts'

const parcels = 'src-main/logic/edits/parcels'
const carrying = 'src-main/core/notes/carrying'
const tests = ['test/core/notes/carrying/meetings.test.ts']
const worlds = ['test/sim/carrying.test.ts']

/** Pending edits that pass between devices. */
export const parcelsMutants: readonly Mutant[] = [
  {
    name: '[G4] a device adopts the parcels that it receives as its own edits',
    file: `${parcels}/carrying.ts`,
    from: '  const list = combineParcels(own.list, added)\n',
    to: `  const adopted = added.parcels.map((each, at) => {
    return { ...each, command: { ...each.command, client: document.client, seq: own.lastSeq + 1 + at } }
  })
  const list = combineParcels(own.list, { ...added, parcels: adopted.slice(0, 50 - own.list.parcels.length) })
`,
    tests,
  },
  {
    name: '[G4] the last parcel is composed with what is typed after it',
    file: 'src-main/logic/edits/queue.ts',
    from: 'if (mayJoin && pending.commands.length > pending.sentCount) {',
    to: 'if (mayJoin && (pending.carried || pending.commands.length > pending.sentCount)) {',
    tests: worlds,
  },
  {
    name: '[G5] a device passes on only its own parcels',
    file: `${carrying}/parcel-sender.ts`,
    from: '({ command }) => !this.#confirmed.has(command)',
    to: '({ command }) => !this.#confirmed.has(command) && command.client === open.document.client',
    tests: worlds,
  },
  {
    name: '[G5] parcels are taken by a device that lacks committed edits',
    file: `${carrying}/carried-notes.ts`,
    from: 'if (purged.has(id) || appliedIndexOf(notes.get(id) ?? null) !== index) return null',
    to: 'if (purged.has(id)) return null',
    tests,
  },
  {
    name: '[G6] typing on top of parcels is not sealed before the text under it changes',
    file: `${parcels}/carrying.ts`,
    from: 'return replayStack(document, note, sealStack(stack, document))',
    to: 'return replayStack(document, note, stack)',
    tests: worlds,
  },
  {
    name: '[G6] the commands behind the first parcel are proposed with it',
    file: 'src-main/logic/edits/sending.ts',
    from: 'commands: [command] }',
    to: 'commands: [command, ...document.pending.commands.slice(document.pending.sentCount)] }',
    tests: ['test/logic/edits/document.test.ts'],
  },
  {
    name: '[G7] a parcel is dropped as soon as the group has any command of its author',
    file: `${parcels}/slots.ts`,
    from: '(note.seqs[client]?.seq ?? 0) >= seq',
    to: '(note.seqs[client]?.seq ?? 0) >= Math.min(seq, 1)',
    tests: worlds,
  },
  {
    name: '[G7] a parcel counts as applied although another command took its seq',
    file: `${parcels}/slots.ts`,
    from: "return at === undefined ? 'assumed' : 'displaced'",
    to: "return 'applied'",
    tests,
  },
  {
    name: '[G7] the outbox forgets parcels at a restart',
    file: 'src-main/storage/outbox/update.ts',
    from: 'carried = update.carried && carriedAfter(carried, update.carried)',
    to: 'carried = undefined',
    tests: worlds,
  },
  {
    name: '[G8] parcels are taken from a removed device',
    file: `${carrying}/carrier.ts`,
    from: 'return this.#ports.mayWrite() && !this.#ports.isRemoved(id)',
    to: 'return this.#ports.mayWrite()',
    tests,
  },
  {
    name: '[G8] the parcels of a removed author keep its id',
    file: `${parcels}/slots.ts`,
    from: 'return isRemoved && seq > last ?',
    to: 'return false ?',
    tests,
  },
  {
    name: '[G9] parcels are confirmed before they are durable',
    file: `${carrying}/carried-notes.ts`,
    from: 'return open.saving.then(',
    to: 'return Promise.resolve().then(',
    tests,
  },
  {
    name: '[G6] a parcel that changes nothing makes no revision',
    file: `${parcels}/proposal.ts`,
    from: '  const reportedRev = reports',
    to: '  if (text === note.body) return { parcel, command: emptyCommand(command), run: null }\n  const reportedRev = reports',
    tests,
  },
  {
    name: '[G11] an edit that was typed on a merge goes on with the run of one side',
    file: `${parcels}/runs.ts`,
    from: 'return next.clock === last.clock + 1 && next.clock % mergeClockStep !== 0',
    to: 'return true',
    tests: worlds,
  },
  {
    name: '[G11] a screen that was kept during a commit is never replayed',
    file: `${carrying}/carrier.ts`,
    from: 'if (open.document.replay?.isKept)',
    to: 'if (false)',
    tests: ['test/core/notes/carrying/seen-edits.test.ts'],
  },
]
