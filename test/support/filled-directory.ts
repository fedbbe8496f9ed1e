/** Fills one device's data directory as after long use, with the app's own modules. */

import { appVersion } from '../../src-main/app/version.ts'
import type { Log, Transport } from '../../src-main/consensus/replica/ports.ts'
import { Replica } from '../../src-main/consensus/replica/replica.ts'
import { makeRaft } from '../../src-main/core/cluster/timing/raft-settings.ts'
import { type Recovery, recover } from '../../src-main/core/data-dir/recover.ts'
import { StateMachine } from '../../src-main/core/state/machine.ts'
import { encodeCommand } from '../../src-main/logic/replicated/command-codec.ts'
import { encodeMemberContext } from '../../src-main/logic/replicated/members/context.ts'
import { createIdentity, soloIdentity } from '../../src-main/network/identity/identity.ts'
import { fileVault } from '../../src-main/network/identity/vault.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { asLoaded } from '../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../src-shared/notes/replicated/command.ts'
import { seededRandom } from './seeded-random.ts'

export interface Filling {
  readonly notes: number
  /** In all: one for each note, the rest are edits. */
  readonly entries: number
  readonly charsPerNote: number
  /** Leaves all entries in the log, as a device does that has not written their history yet. */
  readonly hasNoSnapshot?: boolean
}

/** Entries on their way at once. */
const batchMax = 500
const words = 'lake ember quiet north paper river stone garden window letter amber field'.split(' ')

/** Resolves when the directory is completely written and cleanly closed. */
export async function fillDirectory(dataDir: string, filling: Filling): Promise<void> {
  const disk = new NodeDisk(dataDir)
  const random = seededRandom(7)
  const identity = await createIdentity(disk, fileVault, soloIdentity(random, 'Filled'))
  const machine = new StateMachine({
    applied: () => undefined,
    settled: () => undefined,
    members: () => undefined,
    restored: () => undefined,
    outdated: () => undefined,
  })
  const recovered = await recover({
    disk,
    clock: systemClock,
    random,
    log: silent,
    machine,
    version: appVersion,
  })
  if (!recovered.ok) throw new Error(recovered.error.message)
  const { journal, storage, outbox, store, confState } = recovered.value
  const { nodeId: id, name, credential } = identity
  const founder = encodeMemberContext({ id, name, addresses: [], pin: credential.pin, by: id })
  const replica = new Replica({
    raw: makeRaft({ id, storage, applied: 0, random, log: silent, founder }),
    storage,
    ports: { journal, transport: nobody, machine, log: silent },
    events: { changed: () => undefined, blocked: () => undefined, halted: fail },
    nonce: random.bytes(8),
    confState,
    applied: 0,
    ...(filling.hasNoSnapshot && { snapshotLimits: { entries: Infinity, bytes: Infinity } }),
  })
  replica.start()
  await reached(replica, 1)
  replica.campaign()
  await reached(replica, 2)
  await propose(replica, commandsOf(id, filling))
  await replica.stop()
  store.reconcile(Array.from(machine.state.notes.values(), asLoaded), machine.index)
  if (!filling.hasNoSnapshot) await machine.db.write()
  await close({ journal, outbox, store })
  await disk.close()
}

async function close({ journal, outbox, store }: Pick<Recovery, 'journal' | 'outbox' | 'store'>) {
  await store.close()
  await outbox.close()
  await journal.close()
}

async function propose(replica: Replica, commands: Iterable<NoteCommand>): Promise<void> {
  let index = replica.applied
  for (const command of commands) {
    const encoded = encodeCommand(command)
    if (!encoded.ok) throw new Error(encoded.error.kind)
    for (const entry of encoded.value) {
      const accepted = replica.propose(entry)
      if (!accepted.ok) throw new Error(accepted.error.kind)
      index += 1
    }
    if (index - replica.applied >= batchMax) await reached(replica, index)
  }
  await reached(replica, index)
}

/** Looks in between: the disk's answers come by the loop. */
async function reached(replica: Replica, index: number): Promise<void> {
  while (replica.applied < index) await new Promise((resume) => setImmediate(resume))
}

export function noteIdAt(number: number): string {
  return number.toString(16).padStart(32, '0')
}

function* commandsOf(client: string, filling: Filling): Generator<NoteCommand> {
  const { notes, entries, charsPerNote } = filling
  const lengths: number[] = []
  for (let number = 0; number < notes; number++) {
    const body = textOf(number, charsPerNote)
    lengths.push(body.length)
    const content = { title: null, body, tags: [], fields: {}, origin: null }
    yield {
      kind: 'note.create',
      noteId: noteIdAt(number),
      client,
      seq: 1,
      at: wall(number),
      ...content,
    }
  }
  for (let edit = 0; edit < entries - notes; edit++) {
    const number = (edit * 7919) % notes
    const round = Math.floor(edit / notes)
    const length = lengths[number] as number
    const inserted = ` edit ${round}`
    lengths[number] = length + inserted.length
    yield {
      kind: 'note.change',
      noteId: noteIdAt(number),
      client,
      seq: 2 + round,
      at: wall(notes + edit),
      base: 1 + round,
      changes: [length, [0, inserted]],
    }
  }
}

function textOf(number: number, length: number): string {
  let text = `# Note ${number}\n`
  for (let word = number; text.length < length; word++) {
    text += words[(word * (number + 3)) % words.length]
    text += word % 11 === 0 ? '\n' : ' '
  }
  return text
}

function wall(step: number): string {
  return new Date(1_780_000_000_000 + step * 1_000).toISOString()
}

function fail(error: Error): never {
  throw error
}

const nobody: Transport = {
  send: () => undefined,
  sendSnapshot: (_message, reader, settled) => {
    void reader.close().then(() => settled(false))
  },
}

const silent: Log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
}
